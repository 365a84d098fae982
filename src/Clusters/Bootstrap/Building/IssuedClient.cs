using System.Security.Cryptography;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// Clients that are not on a machine of the cluster: their keys are made here, and a controller signs their certificates.
/// </summary>
internal static class IssuedClient
{
    /// <summary>The name by which etcd knows the operator.</summary>
    internal const string Operator = "daytwo-operator";

    /// <summary>A client of etcd.</summary>
    /// <returns>The values of a Secret for TLS: <c>tls.crt</c>, <c>tls.key</c>, <c>ca.crt</c>.</returns>
    /// <exception cref="BootstrapException">Etcd has no certificates.</exception>
    /// <exception cref="HostException">The controller cannot sign for etcd, whose authority's key is elsewhere.</exception>
    public static async Task<IReadOnlyDictionary<string, string>> OfEtcd(HostSession controller, string name, CancellationToken ct)
    {
        var known = await controller.Ask(CheckVerbs.ReadAuthorities, Nothing.Value, ct);
        if (!known.TryGetValue(Authority.Etcd, out var authority))
        {
            throw new BootstrapException($"etcd speaks plain HTTP on {controller.Host}, so it knows no certificates");
        }

        var (certificate, key) = await Issue(controller, Authority.Etcd, new CertificateProfile { CommonName = name, Client = true }, ct);
        return new Dictionary<string, string> { ["tls.crt"] = certificate, ["tls.key"] = key, ["ca.crt"] = authority };
    }

    /// <summary>A client that is in no group, and expires within minutes.</summary>
    internal static Task<(string Certificate, string Key)> ForTrial(
        HostSession controller, Authority signer, string name, CancellationToken ct) =>
        Issue(controller, signer, new CertificateProfile { CommonName = name, Client = true }, ct, TimeSpan.FromMinutes(10));

    /// <returns>Certificate and key, PEM.</returns>
    internal static async Task<(string Certificate, string Key)> Issue(
        HostSession controller, Authority signer, CertificateProfile profile, CancellationToken ct, TimeSpan? validity = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new SigningRequest(profile.CommonName, signer, profile.Request(key));
        var signed = await controller.Ask(Verbs.Sign, [request with { Validity = validity ?? request.Validity }], ct);
        return (signed[profile.CommonName], key.ExportPkcs8PrivateKeyPem());
    }
}
