using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Certificates by the day on which they expire, the next first.</summary>
internal static class CertificateSection
{
    /// <summary>In percent. Behind it the axis is cut, and one dot stands for all that expire later.</summary>
    private const double CutAt = 84;

    private const int MostMonths = 24;

    private static readonly TimeSpan Notice = TimeSpan.FromDays(14);

    public static bool NeedsAttention(CertificateRow row, DateTimeOffset now) => row.ExpiresAt < now + Notice || row.Used == false;

    public static Html Of(ClusterView view)
    {
        var rows = view.Certificates.Where(row => row.ExpiresAt is not null).ToArray();
        if (rows.Length == 0)
        {
            return ClusterSection.Lack(view, "when certificates expire") ?? Parts.Empty("No agent has reported any yet.");
        }

        var facts = Parts.Facts(
            ("First expiry", Html.From($"{Show.Relative(rows[0].ExpiresAt)} on {view.MachineLink(rows[0].Host)}")),
            ("Expire within 30 days", Show.Number(rows.Count(row => row.ExpiresAt < view.Now.AddDays(30)))),
            ("Renewed, but not in use", Show.Number(rows.Count(row => row.Used == false))));
        return Html.From($"<article {Parts.Item(rows.Any(row => NeedsAttention(row, view.Now)))}>{Timeline(rows, view.Now)}{facts}</article>");
    }

    /// <summary>A dot for each day, larger where more expire.</summary>
    private static Html Timeline(CertificateRow[] rows, DateTimeOffset now)
    {
        var today = now.UtcDateTime.Date;
        var near = rows.TakeWhile(row => Day(row) < today.AddMonths(MostMonths)).ToArray();
        var months = near.Length == 0 ? MostMonths : Math.Clamp(((Day(near[^1]) - today).Days / 30) + 2, 3, MostMonths);
        var (length, width) = (today.AddMonths(months) - today, near.Length < rows.Length ? CutAt : 100);
        var html = Html.From($"<svg class=\"time\" role=\"img\" aria-label=\"When certificates expire\"><line x2=\"{width}%\" y1=\"16\" y2=\"16\"/>");
        for (var month = new DateTime(today.Year, today.Month, 1).AddMonths(1); month < today + length; month = month.AddMonths(1))
        {
            var place = (month - today) / length * width;
            html.Add($"<line x1=\"{place}%\" x2=\"{place}%\" y1=\"12\" y2=\"20\"/>");
            if ((months <= 6 || month.Month % 3 == 1) && place > 7 && place < width - 10)
            {
                html.Add($"<text x=\"{place}%\" y=\"42\">{month:MMM yyyy}</text>");
            }
        }

        // Further apart than a third of a percent, dots can be told apart.
        foreach (var same in near.GroupBy(row => Math.Round(Math.Clamp((Day(row) - today) / length, 0.006, 0.994) * width * 3) / 3))
        {
            Dot(same.Key, same.First(), same.Count());
        }

        if (rows[near.Length..] is [var first, ..] later)
        {
            html.Add($"<line class=\"cut\" x1=\"{CutAt}%\" x2=\"97%\" y1=\"16\" y2=\"16\"/>")
                .Add($"<text class=\"cut\" x=\"100%\" y=\"42\">{(Day(first).Year == Day(later[^1]).Year ? "in" : "from")} {Day(first):yyyy}</text>");
            Dot(97.5, first, later.Length);
        }

        return html.Add($"</svg>");

        void Dot(double place, CertificateRow earliest, int count) => html
            .Add($"<circle class=\"{(earliest.ExpiresAt < now + Notice ? "bad" : "")}\" cx=\"{place}%\" cy=\"16\" r=\"{Math.Min(12, 4 + Math.Log2(count))}\">")
            .Add($"<title>{Human.Count(count, "certificate")}, from {Day(earliest):yyyy-MM-dd}</title></circle>");
    }

    private static DateTime Day(CertificateRow row) => row.ExpiresAt!.Value.UtcDateTime.Date;
}
