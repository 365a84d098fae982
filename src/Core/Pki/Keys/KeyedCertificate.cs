using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Pki.Pem;

namespace Daytwo.Pki.Keys;

/// <summary>A certificate with its private key, and the intermediates that came with it.</summary>
public sealed class KeyedCertificate : IDisposable
{
    private readonly string _name;

    private KeyedCertificate(string name, SslStreamCertificateContext context) =>
        (_name, Leaf, Context) = (name, new X509Certificate2(context.TargetCertificate), context);

    public X509Certificate2 Leaf { get; }

    /// <summary>What a TLS connection sends.</summary>
    public SslStreamCertificateContext Context { get; }

    /// <summary>Pairs a certificate, followed by its intermediates if any, with its key. Both may be in one file.</summary>
    /// <exception cref="PkiException">They cannot be used; the message says which of the two, why, and what to do.</exception>
    public static KeyedCertificate From(PemDocument certificate, PemDocument key)
    {
        var both = string.Concat(certificate.Blocks.Select(Whole).Append("key").Concat(key.Blocks.Select(Whole)));
        var context = Remembered.Result(nameof(KeyedCertificate), Encoding.UTF8.GetBytes(both), () => Pair(certificate, key));
        return new KeyedCertificate(certificate.Name, context);

        static string Whole(PemBlock block) => $"{block.HasHeaders}{block.ToPem()}";
    }

    /// <summary>Why servers may refuse it as a client's certificate, and what to do; null when nothing is wrong with it.</summary>
    /// <remarks>For explaining a refusal. Whether it is refused is the server's decision, and its clock counts.</remarks>
    public string? ObjectionAsClient(DateTimeOffset now)
    {
        const string AnyUse = "2.5.29.37.0";

        var (from, until) = (Leaf.NotBefore.ToUniversalTime(), Leaf.NotAfter.ToUniversalTime());
        if (now > until)
        {
            return $"{_name} ({Leaf.Subject}) expired on {until:u}; renew it";
        }

        if (now < from)
        {
            return $"{_name} ({Leaf.Subject}) is not valid before {from:u}; compare the clocks of both machines, or wait";
        }

        var uses = Leaf
            .Extensions.OfType<X509EnhancedKeyUsageExtension>()
            .SelectMany(e => e.EnhancedKeyUsages.Cast<Oid>())
            .Select(o => o.Value)
            .ToList();
        return uses.Count == 0 || uses.Contains(KeyUses.Client) || uses.Contains(AnyUse)
            ? null
            : $"{_name} ({Leaf.Subject}) is made for servers, not for clients: its extended key usage lacks clientAuth; issue a client certificate";
    }

    public void Dispose() => Leaf.Dispose();

    public override string ToString() => $"{_name} ({Leaf.Subject})";

    private static SslStreamCertificateContext Pair(PemDocument certificate, PemDocument key)
    {
        var certificates = KeyedCertificateFaults.Certificates(certificate, key);
        var keyBlocks = KeyedCertificateFaults.PrivateKeys(certificate, key);
        var leaf = certificates[0];
        try
        {
            var pem = string.Join('\n', keyBlocks.Select(b => b.ToPem()));
            var keyed = X509Certificate2.CreateFromPem(leaf.ExportCertificatePem(), pem);
            if (OperatingSystem.IsWindows())
            {
                // TLS of Windows cannot use a key that exists only in the memory of this process.
                using var ephemeral = keyed;
                keyed = X509CertificateLoader.LoadPkcs12(ephemeral.Export(X509ContentType.Pkcs12), password: null);
            }

            leaf.Dispose();
            certificates.RemoveAt(0);
            return SslStreamCertificateContext.Create(keyed, certificates, offline: true);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or NotSupportedException)
        {
            throw new PkiException(KeyedCertificateFaults.WhyNotPaired(certificate, certificates, key, keyBlocks), e);
        }
    }
}
