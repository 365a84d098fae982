using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Members;
using Daytwo.Pki;

namespace Daytwo.Agent.Machines.Members;

/// <summary>The certificate of a member that others set up may not name the loopback, or may be for servers only.</summary>
/// <param name="etcd">The member's flags.</param>
internal sealed class MemberCertificates(MachineFiles files, IReadOnlyDictionary<string, string> etcd)
{
    /// <summary>How the flags begin that name the certificates with which the member itself is a client.</summary>
    private static readonly string[] ClientFlags = ["client-", "peer-client-", "peer-"];

    /// <summary>Takes another address or certificate of the member where a handshake would fail.</summary>
    public EtcdAccess Fit(EtcdAccess access) => WithClientCertificate(WithNamedAddress(access));

    private EtcdAccess WithNamedAddress(EtcdAccess access)
    {
        using var served = Read(etcd.GetValueOrDefault("cert-file", ""));
        if (served is null || ClientAddresses.Parse(access.Address) is not { Scheme: "https" } present)
        {
            return access;
        }

        Uri[] candidates = [present, .. ClientAddresses.Listening(etcd), .. ClientAddresses.Advertised(etcd)];
        var named = candidates.FirstOrDefault(address => address.Scheme == present.Scheme
            && Uri.CheckHostName(address.IdnHost) != UriHostNameType.Unknown
            && served.MatchesHostname(address.IdnHost));
        return named is null ? access : access with { Address = named.GetLeftPart(UriPartial.Authority) };
    }

    private EtcdAccess WithClientCertificate(EtcdAccess access)
    {
        if (access.Certificate != etcd.GetValueOrDefault("cert-file"))
        {
            return access;
        }

        var others = ClientFlags.Select(start => access with
        {
            Certificate = etcd.GetValueOrDefault(start + "cert-file", ""),
            Key = etcd.GetValueOrDefault(start + "key-file", ""),
        });
        return others.Prepend(access).FirstOrDefault(IsForClients, access);
    }

    private bool IsForClients(EtcdAccess access)
    {
        using var certificate = Read(access.Certificate);
        return certificate is not null && certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>()
            .All(uses => uses.EnhancedKeyUsages.Cast<Oid>().Any(use => use.Value == KeyUses.Client));
    }

    /// <returns>Null when the file is missing or damaged, which the connection then reports.</returns>
    private X509Certificate2? Read(string path)
    {
        try
        {
            return path.StartsWith('/') && files.Read(path) is { } pem ? X509Certificate2.CreateFromPem(pem) : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
