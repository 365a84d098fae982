using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;

namespace Daytwo.Status;

/// <summary>A certificate of a machine, as <c>daytwo certs</c> prints it.</summary>
/// <param name="Served">Whether the running server shows the one in the file; null when it is no server's.</param>
/// <param name="Used">Whether its program uses it, as far as anybody knows.</param>
public sealed record CertificateRow(
    string Host, string Path, string? Subject, string? Issuer, string? SerialNumber, DateTimeOffset? ExpiresAt, bool? Served, bool? Used)
{
    /// <summary>
    /// The certificates of all machines, the first to expire first. An authority is in several files, and listed for each.
    /// </summary>
    public static IReadOnlyList<CertificateRow> Of(IReadOnlyCollection<Host> hosts)
    {
        var use = new CertificateUse(hosts);
        return
        [
            .. hosts
                .SelectMany(host => (host.Status.Certificates ?? [])
                    .Select(certificate => Of(host.Metadata.Name, certificate, use.Of(certificate))))
                .OrderBy(row => row.ExpiresAt)
                .ThenBy(row => row.Host, StringComparer.Ordinal)
                .ThenBy(row => row.Path, StringComparer.Ordinal),
        ];
    }

    private static CertificateRow Of(string host, HostCertificate certificate, bool? isUsed) => new(
        host,
        certificate.Path,
        certificate.Subject,
        certificate.Issuer,
        certificate.SerialNumber,
        certificate.ExpiresAt,
        certificate.Served,
        isUsed);
}
