using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Pem;

namespace Daytwo.Pki.Keys;

/// <summary>Finds out why a certificate and a key make no pair, so that the message can name the fault and not just the failure.</summary>
public static class KeyedCertificateFaults
{
    /// <exception cref="PkiException">There is none.</exception>
    public static X509Certificate2Collection Certificates(PemDocument certificate, PemDocument key)
    {
        var blocks = certificate.Blocks.Where(b => b.IsCertificate).ToList();
        if (blocks.Count == 0)
        {
            throw certificate.Blocks.Any(b => b.IsPrivateKey) && key.Blocks.Any(b => b.IsCertificate)
                ? new PkiException($"certificate and key are swapped: {certificate.Name} holds the key, {key.Name} the certificate")
                : certificate.Lacks("certificate");
        }

        try
        {
            return [.. blocks.Select(b => Remembered.Certificate(b.Content))];
        }
        catch (CryptographicException e)
        {
            throw new PkiException($"{certificate.Name} holds a certificate that cannot be read: {e.Message}", e);
        }
    }

    /// <exception cref="PkiException">There is none, or it is encrypted.</exception>
    public static IReadOnlyList<PemBlock> PrivateKeys(PemDocument certificate, PemDocument key)
    {
        var blocks = key.Blocks.Where(b => b.IsPrivateKey).Select(PrivateKeyBlock.Relabelled).ToList();
        return blocks switch
        {
            [] when key.Name != certificate.Name && key.Blocks.Any(b => b.IsCertificate) =>
                throw new PkiException($"{key.Name} holds a certificate where the private key of {certificate.Name} is needed"),
            [] => throw key.Lacks("private key"),
            [{ Label: "ENCRYPTED PRIVATE KEY" }, ..] => throw new PkiException(
                $"{key.Name} is encrypted with a passphrase; write an unencrypted copy with \"openssl pkey -in FILE -out COPY\""),
            _ => blocks,
        };
    }

    public static string WhyNotPaired(
        PemDocument certificate, X509Certificate2Collection certificates, PemDocument key, IReadOnlyList<PemBlock> keys)
    {
        var leaf = certificates[0];
        if (UnusableAlgorithm(leaf.PublicKey.Oid.Value) is { } algorithm)
        {
            return $"{certificate.Name} ({leaf.Subject}) has an {algorithm} key, which .NET cannot use for TLS; issue a certificate with an ECDSA (P-256) or RSA key";
        }

        var publicKey = keys.Select(PublicKeyOf).FirstOrDefault(k => k is not null);
        if (publicKey is null)
        {
            return $"{key.Name} holds a private key that cannot be read; an RSA or ECDSA key is needed, the one of {certificate.Name} ({leaf.Subject})";
        }

        var owner = certificates.Skip(1).FirstOrDefault(c => c.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(publicKey));
        return owner is null
            ? $"{key.Name} does not fit {certificate.Name} ({leaf.Subject}); name the private key that this certificate was issued for"
            : $"{certificate.Name} begins with {leaf.Subject}, but {key.Name} fits {owner.Subject}, which must come first";
    }

    /// <summary>For pairs that another program reads, which may know more kinds of keys than .NET does.</summary>
    /// <returns>Why no program could pair them; null when they fit, or that is not certain.</returns>
    public static string? Mismatch(PemDocument certificate, PemDocument key)
    {
        if (certificate.Blocks.FirstOrDefault(block => block.IsCertificate) is not { } leafBlock)
        {
            return $"{certificate.Name} holds no certificate";
        }

        if (key.Blocks.FirstOrDefault(block => block.IsPrivateKey) is not { } keyBlock)
        {
            return $"{key.Name} holds no private key";
        }

        try
        {
            using var leaf = Remembered.Certificate(leafBlock.Content);
            return PublicKeyOf(keyBlock) is { } publicKey && !leaf.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(publicKey)
                ? $"the key in {key.Name} does not fit the certificate in {certificate.Name}"
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static string? UnusableAlgorithm(string? oid) => oid switch
    {
        "1.3.101.112" => "Ed25519",
        "1.3.101.113" => "Ed448",
        _ => null,
    };

    private static byte[]? PublicKeyOf(PemBlock key)
    {
        var pem = key.ToPem();
        foreach (var algorithm in new Func<AsymmetricAlgorithm>[] { ECDsa.Create, RSA.Create })
        {
            using var candidate = algorithm();
            try
            {
                candidate.ImportFromPem(pem);
                return candidate.ExportSubjectPublicKeyInfo();
            }
            catch (Exception e) when (e is CryptographicException or ArgumentException)
            {
                // a key of another algorithm
            }
        }

        return null;
    }
}
