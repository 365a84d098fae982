using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.AgentApi.Keys;

/// <summary>
/// Recognizes the keys of a cluster by the public key of its authority: <c>sha256:</c> and the digest, as kubeadm writes it, too.
/// </summary>
/// <remarks>
/// It is no secret, and every kubeconfig of the cluster has the certificate that it is made from. But only who has the authority's private
/// key can put together keys that match it.
/// </remarks>
public static partial class KeyIdentity
{
    /// <param name="authority">The certificates of the cluster's authority, PEM. The first one signs.</param>
    public static string Of(string authority)
    {
        using var certificate = PemDocument.FirstCertificate(authority);
        return Of(certificate);
    }

    /// <summary>That of each authority which somebody trusts: several while one takes another's place.</summary>
    /// <param name="authorities">PEM.</param>
    public static IReadOnlyList<string> OfEach(string authorities)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(string.Join('\n', PemDocument.Read("", authorities).Authorities()));
        try
        {
            return [.. certificates.Select(Of)];
        }
        finally
        {
            foreach (var certificate in certificates)
            {
                certificate.Dispose();
            }
        }
    }

    public static bool IsValid(string text) => Form().IsMatch(text);

    /// <summary>
    /// The identities that prove keys to be a cluster's: first that of their CA, then that of its predecessor, if the predecessor has
    /// signed it and is still trusted.
    /// </summary>
    /// <param name="keys">The text of each file by its path.</param>
    /// <exception cref="HostException">The private key of the authority is missing, or belongs to another certificate.</exception>
    public static IReadOnlyList<string> AcceptedFor(IReadOnlyDictionary<string, string> keys)
    {
        try
        {
            var trusted = keys.GetValueOrDefault(KeyPaths.ClusterAuthority, "");
            var key = keys.GetValueOrDefault(KeyPaths.KeyOf(KeyPaths.ClusterAuthority));
            using var authority = X509Certificate2.CreateFromPem(trusted, key);
            var own = Of(authority);
            return [own, .. Predecessors(own, trusted, keys.GetValueOrDefault(KeyPaths.CrossOf(Authority.Cluster), ""))];
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException or PkiException)
        {
            throw new HostException($"these keys have no cluster CA whose certificate and private key belong together: {e.Message}", e);
        }
    }

    private static string[] Predecessors(string own, string trusted, string crossPem)
    {
        if (crossPem.Length == 0)
        {
            return [];
        }

        // Every worker has a certificate from the old CA for a key of its own, so only one that names a CA vouches.
        using var cross = X509Certificate2.CreateFromPem(crossPem);
        if (Of(cross) != own || !RequestedCertificate.Of(cross).IsAuthority)
        {
            return [];
        }

        var certificates = PemDocument.Read(KeyPaths.ClusterAuthority, trusted).Blocks.Where(block => block.IsCertificate);
        return [.. certificates.Select(block => block.ToPem()).Where(signer => TrustedAuthorities.HasSigned(signer, cross)).Select(Of)];
    }

    private static string Of(X509Certificate2 certificate) =>
        "sha256:" + Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));

    [GeneratedRegex(@"^sha256:[0-9a-f]{64}\z")]
    private static partial Regex Form();
}
