using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.AgentApi.Authorities;

/// <summary>An authority that will follow another one.</summary>
/// <param name="Certificate">Signed by itself; PEM.</param>
/// <param name="Cross">
/// For the same key, signed by the present authority: a client that trusts only that one trusts what the successor signs, too. Only
/// the owner of its key can make it.
/// </param>
public sealed record Successor(Authority Authority, string Certificate, string Cross);

/// <summary>An authority with its key; only on controllers.</summary>
public sealed record KeyedSuccessor(Successor Successor, string Key);

/// <summary>Which authorities a machine trusts.</summary>
/// <param name="Certificates">PEM; first the one that signs.</param>
public sealed record TrustedAuthorities(Authority Authority, IReadOnlyList<string> Certificates)
{
    /// <summary>The one that signs, by <see cref="AuthorityId"/>; null on machines that sign nothing.</summary>
    public string? Signer { get; init; }

    /// <summary>The one that can take its place; null when there is none.</summary>
    public Successor? Successor { get; init; }

    /// <summary>
    /// Where someone else set up the machine: the files of the certificates that belong to this authority, since one CA may serve as
    /// several. Null elsewhere, where all belong to it that it signed.
    /// </summary>
    public IReadOnlyList<string>? Issued { get; init; }

    /// <summary>Which of them signed a certificate, by <see cref="AuthorityId"/>; null when none did.</summary>
    public string? SignerOf(X509Certificate2 certificate) =>
        Certificates.FirstOrDefault(pem => HasSigned(pem, certificate)) is { } signer ? AuthorityId.Of(signer) : null;

    public static bool HasSigned(string signer, X509Certificate2 certificate)
    {
        using var authority = Remembered.Certificate(signer);
        return CertificateAuthority.HasSigned(authority, certificate);
    }
}

/// <summary>Asks a machine to trust exactly these authorities.</summary>
/// <param name="Certificates">PEM, each signed by itself.</param>
/// <param name="Cross">Shows that a new one is by right the successor of one that the machine trusts; null when none is new.</param>
public sealed record TrustOrder(Authority Authority, IReadOnlyList<string> Certificates, string? Cross);

/// <summary>Asks a controller for the key of a successor.</summary>
/// <param name="Certificate">Of the agent of the controller that will open it, PEM.</param>
public sealed record AuthorityReceiver(Authority Authority, string Certificate);

/// <summary>Asks a controller to sign with another authority.</summary>
/// <param name="Id">As <see cref="AuthorityId"/> names it.</param>
public sealed record AuthoritySwitch(Authority Authority, string Id);
