namespace Daytwo.Crds.Hosts;

/// <summary>The limits of what machines report, and how values are brought within them.</summary>
/// <remarks>
/// Texts and lists that only inform are cut when they are set, so that a long one never makes the API refuse a whole report. What plans
/// depend on, such as certificates and keys, is never cut: the API refuses too much of it, and the machine counts as silent.
/// </remarks>
public static class Reported
{
    /// <summary>Names, versions and ids.</summary>
    public const int MaxName = 253;

    /// <summary>As in <see cref="RenewOrder.Certificates"/>.</summary>
    public const int MaxPath = 500;

    /// <summary>Subjects, users and the like.</summary>
    public const int MaxLine = 2048;

    /// <summary>Messages, values of flags, and certificates in PEM.</summary>
    public const int MaxText = 16_384;

    public const int MaxShortList = 100;
    public const int MaxLongList = 1000;

    /// <summary>The last second of the year 9999.</summary>
    public const long MaxEpoch = 253_402_300_799;

    private static readonly DateTimeOffset MaxDate = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>A date to which a timeout can be added, or from which it can be taken, without an overflow.</summary>
    public static DateTimeOffset? Date(DateTimeOffset? date)
    {
        if (date < DateTimeOffset.UnixEpoch)
        {
            return DateTimeOffset.UnixEpoch;
        }

        return date > MaxDate ? MaxDate : date;
    }

    /// <summary>The beginning of a text, with an ellipsis if there was more.</summary>
    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(text))]
    public static string? Cut(string? text, int maxLength)
    {
        if (text is null || text.Length <= maxLength)
        {
            return text;
        }

        var end = char.IsHighSurrogate(text[maxLength - 2]) ? maxLength - 2 : maxLength - 1;
        return text[..end] + "…";
    }

    /// <summary>The first <see cref="MaxShortList"/> lines.</summary>
    public static IReadOnlyList<string>? Lines(IReadOnlyList<string>? lines) =>
        lines is null || (lines.Count <= MaxShortList && lines.All(line => line.Length <= MaxLine))
            ? lines
            : [.. lines.Take(MaxShortList).Select(line => Cut(line, MaxLine))];

    /// <summary>The first <see cref="MaxLongList"/> flags.</summary>
    public static IReadOnlyDictionary<string, string>? Flags(IReadOnlyDictionary<string, string>? flags) =>
        flags is null || (flags.Count <= MaxLongList && flags.Values.All(value => value.Length <= MaxText))
            ? flags
            : flags.Take(MaxLongList).ToDictionary(flag => flag.Key, flag => Cut(flag.Value, MaxText), StringComparer.Ordinal);
}
