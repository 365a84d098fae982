using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Pki.Issuing;

/// <summary>A certificate authority with its private key.</summary>
public sealed class CertificateAuthority : IDisposable
{
    /// <summary>
    /// How long before its signature a certificate begins, so that machines whose clocks are a little behind accept it at once.
    /// </summary>
    public static readonly TimeSpan Backdating = TimeSpan.FromMinutes(5);

    /// <summary>Begins each serial number, in hexadecimal. The random bytes follow.</summary>
    private const string SerialMark = "0DA2";

    private const int SerialBytes = 16;

    private const X509KeyUsageFlags AuthorityUses =
        X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign | X509KeyUsageFlags.DigitalSignature;

    private readonly X509Certificate2 _certificate;

    /// <summary>Set where the certificate cannot hold its key.</summary>
    private readonly (Ed25519Signature Signature, string Pem)? _ed25519;

    private CertificateAuthority(X509Certificate2 certificate, (Ed25519Signature Signature, string Pem)? ed25519 = null) =>
        (_certificate, _ed25519) = (certificate, ed25519);

    public string CertificatePem => _certificate.ExportCertificatePem();

    public string CommonName => _certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);

    public DateTimeOffset ExpiresAt => _certificate.NotAfter;

    /// <summary>Whether one certificate signed another one; their time does not matter.</summary>
    public static bool HasSigned(X509Certificate2 signer, X509Certificate2 certificate) =>
        signer.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData)
        && Remembered.Result(nameof(HasSigned), [.. signer.RawData, .. certificate.RawData], () => FormChain(signer, certificate));

    /// <summary>Whether a serial number is like those that this class gives. That proves nothing, but tells it from other tools.</summary>
    /// <param name="serialNumber">In hexadecimal.</param>
    public static bool MayHaveIssued(string serialNumber) =>
        serialNumber.Length == SerialMark.Length + (2 * SerialBytes) && serialNumber.StartsWith(SerialMark, StringComparison.Ordinal);

    /// <summary>Makes a new authority with a P-256 key, which signs itself.</summary>
    public static CertificateAuthority Create(string commonName, DateTimeOffset now, TimeSpan validity)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var name = new X500DistinguishedNameBuilder();
        name.AddCommonName(commonName);
        var request = new CertificateRequest(name.Build(), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(AuthorityUses, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        return new CertificateAuthority(request.CreateSelfSigned(now - Backdating, now + validity));
    }

    /// <param name="certificate">Of a bundle, the certificate for this key counts that is valid longest.</param>
    /// <exception cref="PkiException">They are no pair, or not an authority's.</exception>
    public static CertificateAuthority Load(PemDocument certificate, PemDocument key)
    {
        certificate = OfKey(certificate, key);
        var authority = LoadEd25519(certificate, key);
        if (authority is null)
        {
            using var pair = KeyedCertificate.From(certificate, key);
            authority = new CertificateAuthority(new X509Certificate2(pair.Leaf));
        }

        return IsAuthority(authority._certificate)
            ? authority
            : throw new PkiException(
                $"{certificate.Name} ({authority._certificate.Subject}) is not a certificate authority; name the one that signs the cluster's certificates");
    }

    /// <summary>The private key as PKCS #8. It belongs into a file that only its owner reads.</summary>
    public string ExportKeyPem()
    {
        if (_ed25519 is { } ed25519)
        {
            return ed25519.Pem;
        }

        using var key = PrivateKey();
        return key.ExportPkcs8PrivateKeyPem();
    }

    /// <summary>
    /// Signs what a request asks for: subject, names and uses are taken from it. Whether they may be asked for is the caller's decision.
    /// </summary>
    /// <returns>The certificate as PEM. It never outlives the authority.</returns>
    /// <exception cref="PkiException">The request asks for another authority.</exception>
    public string Sign(RequestedCertificate requested, TimeSpan validity, DateTimeOffset now)
    {
        if (requested.IsAuthority)
        {
            throw new PkiException($"{requested.Subject} would be a certificate authority; this one signs certificates of programs only");
        }

        return Sign(requested.ToRequest(), validity, now);
    }

    /// <summary>Vouches for another authority, so that a client that trusts this one trusts what that one signs.</summary>
    /// <returns>Its certificate as PEM, signed by this one.</returns>
    public string CrossSign(CertificateAuthority other, DateTimeOffset now)
    {
        var request = new CertificateRequest(other._certificate.SubjectName, other._certificate.PublicKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(AuthorityUses, true));
        return Sign(request, ExpiresAt - now, now);
    }

    public void Dispose() => _certificate.Dispose();

    private static bool FormChain(X509Certificate2 signer, X509Certificate2 certificate)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(signer);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid;
        // The chain of an intermediate CA ends without a root.
        const X509ChainStatusFlags Tolerated = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.NotTimeValid;
        var isSound = chain.Build(certificate) || chain.ChainStatus.All(status => (status.Status & ~Tolerated) == 0);
        return isSound && chain.ChainElements is [_, var last] && CertificationPath.Same(last.Certificate, signer);
    }

    private string Sign(CertificateRequest request, TimeSpan validity, DateTimeOffset now)
    {
        // OpenSSL takes a certificate for its own issuer when both names differ in case only, unless both keys are named. Authorities of
        // X.509 version 1 do not name theirs.
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        var key = _certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault()
            ?? new X509SubjectKeyIdentifierExtension(_certificate.PublicKey, false);
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(key));

        var end = now + validity;
        using var own = _ed25519 is null ? PrivateKey() : null;
        using var signed = request.Create(
            _certificate.SubjectName,
            own is null ? _ed25519!.Value.Signature : Generator(own),
            now - Backdating,
            end < ExpiresAt ? end : ExpiresAt,
            (byte[])[.. Convert.FromHexString(SerialMark), .. RandomNumberGenerator.GetBytes(SerialBytes)]);
        return signed.ExportCertificatePem();
    }

    private static PemDocument OfKey(PemDocument certificates, PemDocument key)
    {
        if (certificates.Blocks.Count(block => block.IsCertificate) < 2)
        {
            return certificates;
        }

        using var bundle = AuthorityBundle.From(certificates);
        var own = bundle.Certificates.Where(one => PrivateKeyBlock.Fits(key, one)).MaxBy(one => one.NotAfter);
        return own is null ? certificates : PemDocument.Read(certificates.Name, own.ExportCertificatePem());
    }

    /// <returns>Null when the certificate has a key of another kind.</returns>
    private static CertificateAuthority? LoadEd25519(PemDocument certificate, PemDocument key)
    {
        var certificates = KeyedCertificateFaults.Certificates(certificate, key);
        var own = certificates[0];
        if (!Ed25519Signature.IsUsedBy(own.PublicKey))
        {
            return null;
        }

        try
        {
            var pem = KeyedCertificateFaults.PrivateKeys(certificate, key)[0];
            var signature = Ed25519Signature.With(pem.Content);
            return signature.PublicKey.EncodedKeyValue.RawData.AsSpan().SequenceEqual(own.PublicKey.EncodedKeyValue.RawData)
                ? new CertificateAuthority(own, (signature, pem.ToPem()))
                : throw new PkiException($"{key.Name} does not fit {certificate.Name} ({own.Subject}); name the private key that this certificate was issued for");
        }
        catch (CryptographicException e)
        {
            throw new PkiException($"{key.Name} does not fit {certificate.Name} ({own.Subject}): {e.Message}", e);
        }
    }

    /// <summary>
    /// Certificates of X.509's first version have no extension that says so, and openssl makes such roots. Kubernetes and etcd accept them.
    /// </summary>
    public static bool IsAuthority(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509BasicConstraintsExtension>().FirstOrDefault() is { } constraints
            ? constraints.CertificateAuthority
            : certificate.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData);

    private AsymmetricAlgorithm PrivateKey() => (AsymmetricAlgorithm?)_certificate.GetECDsaPrivateKey() ?? _certificate.GetRSAPrivateKey()!;

    /// <summary>An authority signs keys of any kind, whatever its own is.</summary>
    private static X509SignatureGenerator Generator(AsymmetricAlgorithm key) => key is RSA rsa
        ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1)
        : X509SignatureGenerator.CreateForECDsa((ECDsa)key);
}
