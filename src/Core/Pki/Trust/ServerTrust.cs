using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Pki.Trust;

/// <summary>Decides whether a server's certificate is trusted, the same way for every protocol, and says why not.</summary>
/// <remarks>A handshake that is refused ends in an exception whose innermost one is an <see cref="UntrustedServerException"/>.</remarks>
/// <param name="authorities">The only authorities to trust; null for the system's authorities.</param>
public sealed class ServerTrust(AuthorityBundle? authorities = null)
{
    private volatile bool _accepted;
    private bool _anyone;

    /// <summary>Whether the last handshake's certificate was trusted.</summary>
    public bool Accepted => _accepted;

    /// <summary>Trusts any certificate at all. Anyone on the way can then read and change everything.</summary>
    public static ServerTrust Anyone() => new() { _anyone = true };

    public void ApplyTo(SslClientAuthenticationOptions options)
    {
        // Authorities that a server leaves out are not downloaded, as by other tools: .NET would block a thread for it in the handshake.
        // To accept anyone, the system's authorities need not be read.
        options.CertificateChainPolicy = (_anyone ? CertificationPath.Policy() : authorities?.Policy())
            ?? new X509ChainPolicy { RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true };
        options.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
            Accept(certificate as X509Certificate2, chain, errors);
    }

    private bool Accept(X509Certificate2? leaf, X509Chain? chain, SslPolicyErrors errors)
    {
        _accepted = false;
        if (!_anyone && errors != SslPolicyErrors.None)
        {
            if (leaf is null)
            {
                throw new UntrustedServerException("the server sent no certificate");
            }

            var isChainSound =
                !errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors)
                || (authorities is not null
                    && CertificationPath.Exists(leaf, chain?.ChainPolicy.ExtraStore.ToArray() ?? [], authorities.Certificates));
            if (!isChainSound || errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            {
                throw ServerRefusal.Of(leaf, isChainSound ? null : chain, errors, authorities);
            }
        }

        _accepted = true;
        return true;
    }
}
