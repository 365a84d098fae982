using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Collects the certificates that the programs of a machine use, one for each file.</summary>
internal sealed class CertificateInventory(IReadOnlyList<TrustedAuthorities> authorities)
{
    public const string CertificateStart = "-----BEGIN CERTIFICATE-----";

    private readonly Dictionary<string, FoundCertificate> _found = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PemDocument> _bundles = new(StringComparer.Ordinal);

    public bool Has(string path) => _found.ContainsKey(path);

    /// <param name="text">Nothing is added when it does not even look like a certificate.</param>
    /// <param name="rotates">Whether the program renews the certificate itself.</param>
    /// <exception cref="CryptographicException">The program could not read it.</exception>
    public void Add(string path, string text, string? key, string program, bool rotates = false)
    {
        if (!text.Contains(CertificateStart, StringComparison.Ordinal))
        {
            return;
        }

        var document = PemDocument.Read(path, text);
        var trusted = key is null && document.Blocks.Count > 1 ? document.Authorities() : [];
        using var certificate = PemDocument.FirstCertificate(trusted is [var first, ..] ? first : text);
        if (trusted.Count > 1 && CertificateAuthority.IsAuthority(certificate))
        {
            _bundles[path] = document;
        }

        var known = _found.GetValueOrDefault(path);
        _found[path] = Describe(path, certificate) with
        {
            Key = known?.Key ?? (rotates ? null : key),
            RotatedKey = known?.RotatedKey ?? (rotates ? key : null),
            Programs = [.. (known?.Programs ?? []).Append(program).Distinct()],
        };
    }

    public IReadOnlyList<FoundCertificate> ToList() =>
        [.. _found.Values.Select(found => found.Key is null && _bundles.ContainsKey(found.Path) ? OfBundle(found) : found)];

    /// <summary>
    /// A bundle lasts until the first CA expires that a certificate in use depends on. CAs that were replaced often stay in the file.
    /// </summary>
    private FoundCertificate OfBundle(FoundCertificate found)
    {
        using var bundle = AuthorityBundle.From(_bundles[found.Path]);
        var longestFirst = bundle.Certificates.OrderByDescending(authority => authority.NotAfter).ToArray();
        var needed = _found.Values.Where(one => (one.Key ?? one.RotatedKey) is not null).Select(SignerOf).OfType<X509Certificate2>();
        return Describe(found.Path, needed.MinBy(authority => authority.NotAfter) ?? longestFirst[0]) with { Programs = found.Programs };

        X509Certificate2? SignerOf(FoundCertificate one)
        {
            using var certificate = PemDocument.FirstCertificate(one.Pem);
            return longestFirst.FirstOrDefault(authority => CertificateAuthority.HasSigned(authority, certificate));
        }
    }

    private FoundCertificate Describe(string path, X509Certificate2 certificate) =>
        new(path, certificate.Subject, certificate.Issuer, new DateTimeOffset(certificate.NotAfter.ToUniversalTime()))
        {
            Pem = certificate.ExportCertificatePem(),
            SerialNumber = certificate.SerialNumber,
            NotBefore = new DateTimeOffset(certificate.NotBefore.ToUniversalTime()),
            Fingerprint = certificate.GetCertHashString(HashAlgorithmName.SHA256)[..16].ToLowerInvariant(),
            Names =
            [
                .. certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
                    .SelectMany(names => names.EnumerateDnsNames().Concat(names.EnumerateIPAddresses().Select(found => found.ToString()))),
            ],
            SignedBy = authorities.Select(authority => authority.SignerOf(certificate)).OfType<string>().FirstOrDefault(""),
        };
}
