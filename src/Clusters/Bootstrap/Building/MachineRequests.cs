using System.Security.Cryptography;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Building;

/// <summary>Judges what machines ask a controller to sign while an administrator works on them over ssh.</summary>
/// <remarks>
/// Guarantee: a worker gets certificates for what it is. An attacker on one could ask for the certificate of an administrator, and the
/// controller signs what this command hands on.
/// </remarks>
internal static class MachineRequests
{
    /// <returns>The requests of a machine, which are for what the spec wants there.</returns>
    /// <exception cref="BootstrapException">One is for something else; nothing was signed.</exception>
    public static SigningRequest[] Check(HostState state, IEnumerable<SigningRequest> asked) =>
    [
        .. asked.Select(request => state.Certificates.FirstOrDefault(certificate => certificate.Path == request.Path) is { } wanted
            && request.Signer == wanted.Signer && IsFor(wanted.Profile, request)
                ? request with { Validity = wanted.Profile.Validity, OnlyJudged = true }
                : throw new BootstrapException(
                    $"{state.Host} asks for another certificate than the one that it should have in {request.Path}. Nothing was signed. Look at the machine before you repeat this: someone else may control it")),
    ];

    /// <summary>Judges a renewal. Control plane machines have the authorities' keys or all data, and get what they had.</summary>
    /// <returns>Why a certificate is not renewed; null when it is.</returns>
    public static string? Objection(ClusterSpec spec, string machine, SigningRequest asked)
    {
        if (spec.Controllers.Concat(spec.Etcd ?? []).Any(controller => controller.Name == machine))
        {
            return null;
        }

        try
        {
            return MachineCertificates.RenewalObjection(Recorded(spec.Machine(machine)), asked, Recorded(spec));
        }
        catch (PkiException e)
        {
            return e.Message;
        }
    }

    private static bool IsFor(CertificateProfile profile, SigningRequest request)
    {
        try
        {
            using var anyKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            return RequestedCertificate.Read(request.Request).IsSame(RequestedCertificate.Read(profile.Request(anyKey)));
        }
        catch (PkiException)
        {
            return false;
        }
    }

    public static RecordedCluster Recorded(ClusterSpec spec) => new()
    {
        Api = spec.Api,
        Balancer = Recorded(spec.Balancer),
        OtherBalancers = spec.OtherBalancers?.Select(Recorded).ToArray(),
        Controllers = [.. spec.Controllers.Select(Recorded)],
        Workers = [.. spec.Workers.Select(Recorded)],
        Etcd = spec.Etcd is { } members ? [.. members.Select(Recorded)] : null,
        Network = new RecordedNetwork(spec.Network.Pods, spec.Network.Services, null),
    };

    private static RecordedMachine Recorded(MachineSpec machine) => new(machine.Name, machine.Address) { Names = machine.Names ?? [] };
}
