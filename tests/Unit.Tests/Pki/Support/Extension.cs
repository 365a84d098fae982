using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Unit.Tests.Pki.Support;

/// <summary>Reads the extensions of certificates.</summary>
internal static class Extension
{
    private static readonly Dictionary<string, string> Names = new()
    {
        ["2.5.29.14"] = "keyId",
        ["2.5.29.15"] = "keyUsage",
        ["2.5.29.17"] = "names",
        ["2.5.29.19"] = "constraints",
        ["2.5.29.35"] = "issuerKeyId",
        ["2.5.29.37"] = "uses",
    };

    /// <summary>Their names in the order of the alphabet, with <c>!</c> after critical ones.</summary>
    public static string Summary(IEnumerable<X509Extension> extensions) => string.Join(
        ' ',
        extensions.Select(one => Names.GetValueOrDefault(one.Oid!.Value!, one.Oid.Value!) + (one.Critical ? "!" : ""))
            .Order(StringComparer.Ordinal));

    public static T Single<T>(this X509Certificate2 certificate)
        where T : X509Extension => certificate.Extensions.OfType<T>().Single();

    public static IEnumerable<string> Uses(this X509Certificate2 certificate) =>
        certificate.Single<X509EnhancedKeyUsageExtension>().EnhancedKeyUsages.Cast<Oid>().Select(use => use.Value!);

    /// <summary>Whether it is an authority, and how many authorities may be below it; null: any number.</summary>
    public static (bool IsAuthority, int? Below) Constraints(this X509Certificate2 certificate)
    {
        var constraints = certificate.Single<X509BasicConstraintsExtension>();
        return (constraints.CertificateAuthority, constraints.HasPathLengthConstraint ? constraints.PathLengthConstraint : null);
    }

    public static string IssuerKeyId(this X509Certificate2 certificate) =>
        Convert.ToHexString(certificate.Single<X509AuthorityKeyIdentifierExtension>().KeyIdentifier!.Value.Span);
}
