using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Files;

/// <summary>
/// Names a file of changes, <c>changes/LINE/FIRST-LAST-UNTIL.gz.enc</c>, so that a listing alone shows what can be restored. Names sort by
/// revision.
/// </summary>
/// <param name="First">Its first revision.</param>
/// <param name="Last">Its last revision; those between are all there.</param>
/// <param name="Until">When the last one arrived, to the millisecond. Unlike the rest of the name, it is not signed.</param>
internal sealed record ChangeFileName(LineId Line, long First, long Last, DateTimeOffset Until)
{
    /// <summary>Beside the snapshots; releases that know only those look nowhere else.</summary>
    public const string Root = "changes/";

    private const string Suffix = ".gz.enc";
    private const DateTimeStyles Utc = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;
    private const string TimeFormat = "yyyyMMdd't'HHmmssfff'z'";
    private const int Digits = 19;

    public ObjectKey Key => ObjectKey.Of(string.Create(
        CultureInfo.InvariantCulture,
        $"{Root}{Line}/{First:d19}-{Last:d19}-{Until.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}{Suffix}"));

    public static bool TryParse(ObjectKey key, [NotNullWhen(true)] out ChangeFileName? name)
    {
        name = key.Value.Split('/') is ["changes", var folder, var file]
            && LineId.TryParse(folder, out var line)
            && file.EndsWith(Suffix, StringComparison.Ordinal)
            && file[..^Suffix.Length].Split('-') is [{ Length: Digits } from, { Length: Digits } to, var time]
            && long.TryParse(from, NumberStyles.None, CultureInfo.InvariantCulture, out var first)
            && long.TryParse(to, NumberStyles.None, CultureInfo.InvariantCulture, out var last)
            && DateTimeOffset.TryParseExact(
                time, TimeFormat, CultureInfo.InvariantCulture, Utc, out var until)
            && first >= 1
            && first <= last
                ? new ChangeFileName(line, first, last, until)
                : null;
        return name is not null;
    }
}
