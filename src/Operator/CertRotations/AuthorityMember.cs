using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Pki.Issuing;

namespace Daytwo.Operator.CertRotations;

/// <summary>A machine that trusts an authority. Authorities are named as by <see cref="AuthorityId"/>.</summary>
/// <param name="Successor">The authority that it could sign with.</param>
internal sealed record AuthorityMember(Host Host, HostAuthority Authority, IReadOnlyList<string> Trusted, string? Successor)
{
    public string Name => Host.Metadata.Name;

    /// <summary>The authority that it signs with; null when it signs nothing.</summary>
    public string? Signer => Authority.Signer;

    /// <summary>Whether its successor is new, so that the present authority vouches for it, and not the old one, the way back.</summary>
    public bool HasNew => IsVouchedFor(Authority);

    /// <summary>The machines that have to do with an authority, by name.</summary>
    public static AuthorityMember[] Of(IEnumerable<Host> hosts, AuthorityName name)
    {
        // All machines report the same few certificates, and reading one is most of the work of a plan.
        var ids = new Dictionary<string, string?>(StringComparer.Ordinal);
        return
        [
            .. from host in hosts
               let authority = host.Status.Authorities?.FirstOrDefault(authority => authority.Name == name)
               where authority is not null
               orderby host.Metadata.Name
               let trusted = (authority.Certificates ?? []).Select(Id).OfType<string>()
               select new AuthorityMember(host, authority, [.. trusted], authority.Successor is { } next ? Id(next.Certificate) : null),
        ];

        string? Id(string pem) => ids.TryGetValue(pem, out var known) ? known : ids[pem] = IdOrNull(pem);
    }

    public bool CanSignWith(string authority) => Signer == authority || Successor == authority;

    /// <summary>Certificates by those of the trusted authorities that are to go.</summary>
    public IEnumerable<HostCertificate> SignedByOthers(string? authority) => (Host.Status.Certificates ?? []).Where(certificate =>
        certificate.SignedBy is { } signer && signer != authority && Trusted.Contains(signer)
        && Authority.Issued?.Contains(certificate.Path) != false);

    public MachineEffect.Order Order(AuthorityOrder order) => new(Host, new HostTaskSpec { Authority = order });

    /// <summary>Null for a text that is no certificate: one worker's report must not break the plan for all machines.</summary>
    private static string? IdOrNull(string pem)
    {
        try
        {
            return AuthorityId.Of(pem);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static bool IsVouchedFor(HostAuthority authority)
    {
        if (authority is not { Successor.Cross: { Length: > 0 } cross, Certificates: [var present, ..] })
        {
            return false;
        }

        using var signer = X509Certificate2.CreateFromPem(present);
        using var signed = X509Certificate2.CreateFromPem(cross);
        return CertificateAuthority.HasSigned(signer, signed);
    }
}
