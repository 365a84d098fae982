using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rescuing;

/// <summary>
/// Why the certificates of a machine would not be signed, each as cause and remedy. It puts what the machine would ask for before the rules
/// that judge its requests.
/// </summary>
internal static class SigningChecks
{
    /// <summary>For a CertRotation. Control plane machines sign their own, and answer that in <see cref="RenewalChecks"/>.</summary>
    /// <param name="found">All machines that answer, by name.</param>
    public static IReadOnlyList<string> OfRenewal(ClusterSpec spec, string machine, IReadOnlyDictionary<string, HostDescription> found)
    {
        if (!found.TryGetValue(machine, out var own))
        {
            return [];
        }

        var authorities = Authorities(spec, found).Where(one => one.Authority == Authority.Cluster).ToArray();
        var asked = own with { Certificates = [.. own.Certificates.Where(one => !NextCertificate.IsSignedHere(own, one))] };
        return Obstacles(machine, asked, authorities, (certificate, _) =>
            MachineCertificates.RotationObjection(machine, NextCertificate.Of(own, certificate), MachineRequests.Recorded(spec)));
    }

    /// <summary>For a rescue on the day when all of them have expired.</summary>
    /// <inheritdoc cref="OfRenewal"/>
    public static IReadOnlyList<string> OfRescue(
        ClusterSpec spec, string machine, IReadOnlyDictionary<string, HostDescription> found, DateTimeOffset now)
    {
        if (!found.TryGetValue(machine, out var own))
        {
            return [];
        }

        var cluster = MachineRequests.Recorded(spec);
        var expired = machine == spec.Controllers[0].Name ? ExpiredAuthorities(own, now) : [];
        return [.. expired, .. Obstacles(machine, own, Authorities(spec, found), Objection)];

        string? Objection(FoundCertificate certificate, Authority signer) => IsControlPlane(spec, machine)
            ? null
            : MachineCertificates.RenewalObjection(cluster.Machine(machine)!, signer, NextCertificate.Of(own, certificate), cluster);
    }

    /// <summary>The API comes back without the front proxy, so a CA of it that signs nothing here does not count.</summary>
    public static IEnumerable<string> ExpiredAuthorities(HostDescription controller, DateTimeOffset now) => controller.AuthorityKeys
        .Where(one => one is not { Authority: Authority.FrontProxy, Key: null })
        .Select(one => one.Expiry(now))
        .OfType<string>();

    /// <summary>The CAs of all machines that sign. That of etcd may be on machines of its own.</summary>
    public static FoundAuthorityKey[] Authorities(ClusterSpec spec, IReadOnlyDictionary<string, HostDescription> found)
    {
        return [.. spec.Controllers.SelectMany(Of), .. (spec.Etcd ?? []).SelectMany(Of).Where(one => one.Authority == Authority.Etcd)];

        IEnumerable<FoundAuthorityKey> Of(MachineSpec machine) => found.GetValueOrDefault(machine.Name)?.AuthorityKeys ?? [];
    }

    private static string[] Obstacles(
        string machine, HostDescription own, FoundAuthorityKey[] authorities, Func<FoundCertificate, Authority, string?> judge)
    {
        return [.. own.Certificates.Where(certificate => certificate.Key is not null).Select(Of).OfType<string>().Distinct()];

        string? Of(FoundCertificate certificate) => NextCertificate.SignerOf(own, certificate, authorities) switch
        {
            null when NextCertificate.IsForOtherNames(own, certificate) => null,
            null => NextCertificate.ForeignIssuer(certificate),
            { Key: null } signer => $"no control plane machine has the key of the CA '{signer.Subject}': put it next to "
                + $"{signer.Certificate} there, such as {KeyPaths.KeyOf(signer.Certificate)}",
            var signer when judge(certificate, signer.Authority) is { } objection =>
                $"{certificate.Path} would not be signed, because {objection}: {Remedy(machine, certificate)}",
            _ => null,
        };
    }

    private static string Remedy(string machine, FoundCertificate certificate) => certificate.Programs.Contains("kubelet")
        ? $"give the kubelet a certificate for CN={MachineCertificates.NodeUser}{machine}, O={MachineCertificates.NodeGroup} that has only "
            + $"this machine's names and addresses, and list these under 'names' of {machine} in cluster.yaml"
        : $"give kube-proxy a client certificate for CN={MachineCertificates.ProxyUser}, and run other programs on control plane machines";

    private static bool IsControlPlane(ClusterSpec spec, string machine) =>
        spec.Controllers.Concat(spec.Etcd ?? []).Any(one => one.Name == machine);
}
