using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Unit.Tests.Pki.Support;

/// <summary>A certificate authority made for a test.</summary>
internal sealed class Issuer
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    private readonly ECDsa _key;

    private Issuer(string name, ECDsa key, X509Certificate2 certificate) => (Name, _key, Certificate) = (name, key, certificate);

    public string Name { get; }

    public X509Certificate2 Certificate { get; }

    public string Pem => Certificate.ExportCertificatePem() + "\n";

    public static Issuer Root(string name)
    {
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new Issuer(name, key, Request(name, key, isAuthority: true).CreateSelfSigned(Day(-9), Day(9)));
    }

    /// <summary>Somebody who signs with the key of a certificate, allowed or not.</summary>
    public static Issuer Of(X509Certificate2 certificate) =>
        new(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false), certificate.GetECDsaPrivateKey()!, certificate);

    /// <summary>An authority below this one; valid for some days from today.</summary>
    public Issuer Authority(string name, int until = 8)
    {
        var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new Issuer(name, own, Sign(Request(name, own, isAuthority: true), until));
    }

    /// <summary>Another authority's name and key, vouched for by this one.</summary>
    public Issuer CrossSign(Issuer other, int until = 8) =>
        new(other.Name, other._key, Sign(Request(other.Name, other._key, isAuthority: true), until));

    /// <summary>A server's certificate for 127.0.0.1, with its key.</summary>
    public X509Certificate2 Server(string name = "server", int until = 7, string usage = ServerAuthentication)
    {
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(name, own, isAuthority: false);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], critical: false));
        using var certificate = Sign(request, until);
        return certificate.CopyWithPrivateKey(own);
    }

    private static CertificateRequest Request(string name, ECDsa key, bool isAuthority)
    {
        var request = new CertificateRequest("CN=" + name, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(isAuthority, hasPathLengthConstraint: false, 0, critical: true));
        return request;
    }

    private static DateTimeOffset Day(int day) => DateTimeOffset.UtcNow.AddDays(day);

    private X509Certificate2 Sign(CertificateRequest request, int until) =>
        request.Create(
            new X500DistinguishedName("CN=" + Name),
            X509SignatureGenerator.CreateForECDsa(_key),
            Day(-8),
            Day(until),
            RandomNumberGenerator.GetBytes(8));
}
