using System.Net.Http.Headers;
using System.Text;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Secrets;
using Daytwo.Pki;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Operator.Receivers;

/// <summary>A service outside the cluster, as a Secret names it. The URL is its password, so the text form does not show it.</summary>
public sealed class Receiver : IDisposable
{
    private Receiver(Uri url, AuthorityBundle? authorities) => (Url, Authorities) = (url, authorities);

    public Uri Url { get; }

    /// <summary>Null for the system's.</summary>
    public AuthorityBundle? Authorities { get; }

    /// <summary>User and password of the URL, which .NET would leave out; null when it has none.</summary>
    public AuthenticationHeaderValue? Login
    {
        get
        {
            if (Url.UserInfo.Length == 0)
            {
                return null;
            }

            var pair = Url.UserInfo.Contains(':', StringComparison.Ordinal) ? Url.UserInfo : Url.UserInfo + ":";
            return new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(pair))));
        }
    }

    /// <exception cref="SecretProblemException">The Secret does not hold what it should.</exception>
    public static Receiver Of(Secret secret)
    {
        var text = secret.Text(SecretKeys.Url).Trim();
        if (text.Any(char.IsWhiteSpace) || !Uri.TryCreate(text, UriKind.Absolute, out var url) || url.Scheme is not ("https" or "http"))
        {
            throw new SecretProblemException(
                "UrlInvalid", $"{secret}, key {SecretKeys.Url}: it must be one URL that begins with https:// or http://; correct it");
        }

        return new Receiver(url, ReadAuthorities(secret));
    }

    public void Dispose() => Authorities?.Dispose();

    private static AuthorityBundle? ReadAuthorities(Secret secret)
    {
        const string key = SecretKeys.CertificateAuthority;
        if (secret.Data?.ContainsKey(key) != true)
        {
            return null;
        }

        try
        {
            return AuthorityBundle.From(PemDocument.Read(key, secret.Text(key)));
        }
        catch (PkiException)
        {
            // The exception may quote the text, and that may be the URL under the wrong key.
            throw new SecretProblemException(
                "CertificateInvalid", $"{secret}, key {key}: it holds no certificate in PEM; correct it, or remove the key");
        }
    }
}
