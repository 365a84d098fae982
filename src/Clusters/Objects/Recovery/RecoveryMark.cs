using System.Globalization;

namespace Daytwo.Objects.Recovery;

/// <summary>The annotation that a namespace has until its recovery is complete, so that a second run finds the same objects.</summary>
/// <remarks>Its value is two times: since when deletions are undone, and when the last run began.</remarks>
public static class RecoveryMark
{
    public const string Annotation = "daytwo.dev/recovering";

    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    /// <summary>A recovery that was given up must not bring back what is deleted in the months after it.</summary>
    private static readonly TimeSpan Validity = TimeSpan.FromDays(7);

    public static string Of(DateTimeOffset since, DateTimeOffset now) => $"{Text(since)}/{Text(now)}";

    /// <returns>Null when there is no such mark, or it is too old.</returns>
    public static DateTimeOffset? Since(string? mark, DateTimeOffset now) =>
        mark?.Split('/') is [var since, var begun] && (now - Time(begun))?.Duration() <= Validity ? Time(since) : null;

    private static string Text(DateTimeOffset time) => time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture);

    private static DateTimeOffset? Time(string text) =>
        DateTimeOffset.TryParseExact(text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;
}
