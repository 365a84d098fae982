using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>Certificates as <c>daytwo certs</c> lists them.</summary>
internal static class CertificatesPage
{
    private const int Most = 300;

    public static Html Of(ClusterView view) => CertificateSection.Of(view).Section("all", "By expiry", Rows(view, machine: null));

    /// <param name="machine">Null for those of all machines.</param>
    public static Html? Rows(ClusterView view, string? machine)
    {
        var rows = view.Certificates.Where(row => machine is null || row.Host == machine).ToArray();
        var table = new Table("certificates", "Machine", "File", "Subject", "Expires", "In use");
        foreach (var row in rows.OrderByDescending(row => CertificateSection.NeedsAttention(row, view.Now)).Take(Most))
        {
            table.Row(
                CertificateSection.NeedsAttention(row, view.Now),
                machine is null ? view.MachineLink(row.Host) : null,
                Show.Code(row.Path),
                row.Subject,
                Show.Relative(row.ExpiresAt),
                Use(row.Used));
        }

        return table.ToHtml()?.More(rows.Length - Most, "daytwo certs");
    }

    private static Html? Use(bool? isUsed) => isUsed switch
    {
        true => Show.Good("Yes"),
        false => Show.Bad("Not yet"),
        null => null,
    };
}
