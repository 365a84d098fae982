using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Single values. What is unknown gives null, which facts leave out and tables show as a dash.</summary>
internal static class Show
{
    public static Html Good(string text) => Badge("good", text);

    public static Html Bad(string text) => Badge("bad", text);

    public static Html Busy(string text) => Badge("busy", text);

    public static Html Neutral(string text) => Badge("", text);

    public static Html? Time(DateTimeOffset? time) => time is { } known ? Html.From($"{known}") : null;

    public static Html? Relative(DateTimeOffset? time) => time is { } known ? Html.From($"{new Distance(known)}") : null;

    public static Html? Duration(TimeSpan? span) => span is { } known ? Human.Duration(known) : null;

    public static Html? Bytes(long? bytes) => bytes is { } known ? Sortable(known, Human.Bytes(known)) : null;

    public static Html? Number(long? number) => number is { } known ? Sortable(known, Human.Count(known)) : null;

    public static Html? Code(string? text) => text is null ? null : Html.From($"<code>{text}</code>");

    public static Html? List(IEnumerable<string?>? items) => string.Join(", ", items?.OfType<string>() ?? []);

    /// <summary>A bar for how much of a disk, a quota or the memory is used.</summary>
    public static Html? Share(long? used, long? total)
    {
        if (used is not { } part || total is not (> 0 and var whole))
        {
            return null;
        }

        var percent = (long)Math.Round(100d * part / whole);
        return Html.From($"{Sortable(percent, $"{percent}% of {Human.Bytes(whole)}")}<meter max=\"100\" high=\"85\" value=\"{percent}\"></meter>");
    }

    public static Html? Window(MaintenanceWindow? window, DateTimeOffset now)
    {
        if (window is null)
        {
            return null;
        }

        var html = Html.From($"<code>{window.Schedule}</code> ({window.TimeZone ?? "UTC"}) for {Human.Duration(window.Duration)}. ");
        var state = WindowState.Of(window, now);
        return state.ChangesAt is { } change
            ? html.Add($"It {(state.IsOpen ? "closes" : "opens")} {new Distance(change)}.")
            : html.Add($"{state.Problem}");
    }

    private static Html Sortable(long value, string text) => Html.From($"<data value=\"{value}\">{text}</data>");

    private static Html Badge(string tone, string text) => Html.From($"<span class=\"badge {tone}\">{text}</span>");
}
