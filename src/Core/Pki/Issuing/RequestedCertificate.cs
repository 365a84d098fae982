using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Pki.Issuing;

/// <summary>What a request asks for, or what a certificate has: whose it is, its names and its uses.</summary>
public sealed class RequestedCertificate
{
    private const string Organization = "2.5.4.10";
    private const string Common = "2.5.4.3";
    private const string AlternativeNames = "2.5.29.17";
    private const string KeyUsage = "2.5.29.15";
    private const string EnhancedKeyUsage = "2.5.29.37";
    private const string BasicConstraints = "2.5.29.19";
    private const string Rsa = "1.2.840.113549.1.1.1";

    /// <summary>The others describe the authority that signed, and are its business.</summary>
    private static readonly string[] Kept = [AlternativeNames, KeyUsage, EnhancedKeyUsage, BasicConstraints];

    private readonly PublicKey _key;
    private readonly X500DistinguishedName _subject;
    private readonly X509Extension[] _extensions;

    private RequestedCertificate(X500DistinguishedName subject, PublicKey key, IEnumerable<X509Extension> extensions)
    {
        (_subject, _key) = (subject, key);
        _extensions = [.. extensions.Where(extension => Kept.Contains(extension.Oid!.Value))];
        var names = Find(AlternativeNames) is { } found ? new X509SubjectAlternativeNameExtension(found.RawData, found.Critical) : null;
        DnsNames = [.. names?.EnumerateDnsNames() ?? []];
        Addresses = [.. names?.EnumerateIPAddresses().Select(address => address.ToString()) ?? []];
        HasOtherNames = names is not null && ProgramExtensions.HasOtherNames(names);
        Uses = Find(EnhancedKeyUsage) is { } uses
            ? [.. new X509EnhancedKeyUsageExtension(uses, uses.Critical).EnhancedKeyUsages.Cast<Oid>().Select(use => use.Value!)]
            : [];
        IsAuthority = Find(BasicConstraints) is { } constraints
            && new X509BasicConstraintsExtension(constraints, constraints.Critical).CertificateAuthority;
    }

    public string Subject => _subject.Name;

    /// <summary>The user name of a client; empty when it has none, or several.</summary>
    public string CommonName => Values(Common) is [var only] ? only : "";

    /// <summary>The groups of a client.</summary>
    public IReadOnlyList<string> Organizations => Values(Organization);

    /// <summary>Whether each part of the subject has one value, so that everybody reads the same user and groups.</summary>
    public bool HasPlainSubject => _subject.EnumerateRelativeDistinguishedNames().All(part => !part.HasMultipleElements);

    public IReadOnlyList<string> DnsNames { get; }

    public IReadOnlyList<string> Addresses { get; }

    /// <summary>Whether it also has names of other kinds, such as URIs and mail addresses.</summary>
    public bool HasOtherNames { get; }

    /// <summary>As <see cref="KeyUses"/> has them.</summary>
    public IReadOnlyList<string> Uses { get; }

    public bool IsAuthority { get; }

    /// <summary>The same for every request that is made with this key.</summary>
    public string KeyId => Convert.ToHexStringLower(SHA256.HashData(_key.ExportSubjectPublicKeyInfo()));

    /// <summary>Reads a request and checks that its author has the key.</summary>
    /// <param name="pem">PKCS #10.</param>
    /// <exception cref="PkiException">It cannot be read.</exception>
    public static RequestedCertificate Read(string pem)
    {
        try
        {
            var request = CertificateRequest.LoadSigningRequestPem(
                pem, HashAlgorithmName.SHA256, CertificateRequestLoadOptions.UnsafeLoadCertificateExtensions);
            return new RequestedCertificate(request.SubjectName, request.PublicKey, request.CertificateExtensions);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            throw new PkiException($"the request for a certificate cannot be read: {e.Message}", e);
        }
    }

    /// <summary>
    /// What a certificate has. One that does not say what it is for may be used by servers and clients, and its successor says so.
    /// </summary>
    public static RequestedCertificate Of(X509Certificate2 certificate)
    {
        IEnumerable<X509Extension> extensions = certificate.Extensions;
        return new RequestedCertificate(
            certificate.SubjectName,
            certificate.PublicKey,
            certificate.Extensions[EnhancedKeyUsage] is null
                ? extensions.Append(new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Server), new Oid(KeyUses.Client)], false))
                : extensions);
    }

    /// <summary>The same for a client alone, which needs no names of a server.</summary>
    public RequestedCertificate ForClient() => new(
        _subject,
        _key,
        _extensions.Where(extension => extension.Oid!.Value is not (AlternativeNames or EnhancedKeyUsage))
            .Append(new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Client)], false)));

    /// <summary>The same names for a server alone, whose subject means nothing to its clients.</summary>
    public RequestedCertificate ForServer(string commonName)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(commonName);
        var use = new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Server)], false);
        return new RequestedCertificate(subject.Build(), _key, _extensions.Where(one => one.Oid!.Value != EnhancedKeyUsage).Append(use));
    }

    /// <summary>The same with fewer organizations. The other parts of the subject keep their order and encoding.</summary>
    public RequestedCertificate KeepingOrganizations(Func<string, bool> stays)
    {
        var subject = new AsnWriter(AsnEncodingRules.DER);
        using (subject.PushSequence())
        {
            foreach (var part in _subject.EnumerateRelativeDistinguishedNames(reversed: false))
            {
                var isOrganization = !part.HasMultipleElements && part.GetSingleElementType().Value == Organization;
                if (!isOrganization || stays(part.GetSingleElementValue() ?? ""))
                {
                    subject.WriteEncodedValue(part.RawData.Span);
                }
            }
        }

        return new RequestedCertificate(new X500DistinguishedName(subject.Encode()), _key, _extensions);
    }

    /// <summary>
    /// The same with nothing but what its properties show. An untrusted request is judged and signed in this form: extensions of which
    /// there are two, and those that nobody looked at, are gone.
    /// </summary>
    public RequestedCertificate Plain()
    {
        // Clients of TLS 1.2 may encrypt for an RSA key.
        var encipherment = _key.Oid.Value == Rsa ? X509KeyUsageFlags.KeyEncipherment : X509KeyUsageFlags.None;
        var use = X509KeyUsageFlags.DigitalSignature | encipherment;
        return new RequestedCertificate(_subject, _key, ProgramExtensions.Of(use, Uses, DnsNames, Addresses));
    }

    /// <summary>A new key, of the same kind as this one's.</summary>
    public AsymmetricAlgorithm NewKey() =>
        _key.Oid.Value == Rsa ? RSA.Create(2048) : ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>Asks for the same with another key.</summary>
    /// <returns>PKCS #10, PEM.</returns>
    public string Request(AsymmetricAlgorithm key)
    {
        var request = key is RSA rsa
            ? new CertificateRequest(_subject, rsa, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : new CertificateRequest(_subject, (ECDsa)key, HashAlgorithmName.SHA256);
        AddExtensions(request);
        return request.CreateSigningRequestPem() + "\n";
    }

    /// <summary>Whether another one is for the same subject, names and uses.</summary>
    public bool IsSame(RequestedCertificate other) =>
        _subject.RawData.AsSpan().SequenceEqual(other._subject.RawData)
        && DnsNames.ToHashSet(StringComparer.Ordinal).SetEquals(other.DnsNames)
        && Addresses.ToHashSet(StringComparer.Ordinal).SetEquals(other.Addresses)
        && Uses.ToHashSet(StringComparer.Ordinal).SetEquals(other.Uses);

    internal CertificateRequest ToRequest()
    {
        var request = new CertificateRequest(_subject, _key, HashAlgorithmName.SHA256);
        AddExtensions(request);
        return request;
    }

    private void AddExtensions(CertificateRequest request)
    {
        foreach (var extension in _extensions)
        {
            request.CertificateExtensions.Add(extension);
        }
    }

    private X509Extension? Find(string oid) => _extensions.FirstOrDefault(extension => extension.Oid!.Value == oid);

    private string[] Values(string type) =>
    [
        .. _subject.EnumerateRelativeDistinguishedNames()
            .Where(part => !part.HasMultipleElements && part.GetSingleElementType().Value == type)
            .Select(part => part.GetSingleElementValue() ?? ""),
    ];
}
