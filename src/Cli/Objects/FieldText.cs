using System.Text.Json.Nodes;
using Daytwo.Cli.Output;

namespace Daytwo.Cli.Objects;

/// <summary>Writes a changed field for people. Of long values it shows the part that differs.</summary>
internal static class FieldText
{
    private const int Longest = 60, LongestLine = 160, Context = 20, MostLines = 20;

    /// <summary>Comparing lines may take time for each pair of them.</summary>
    private const int MostLinesToCompare = 1000;

    public static IEnumerable<string> Of(string path, JsonNode? before, JsonNode? after) =>
        Lines(path, before, after).Select(VisibleText.Of);

    private static IEnumerable<string> Lines(string path, JsonNode? before, JsonNode? after)
    {
        if (before is null || after is null)
        {
            return [$"{path}: {(before is null ? '+' : '-')} {Cut(Text(before ?? after), Longest)}"];
        }

        var (old, now) = (Text(before), Text(after));
        if (old == now && before.GetValueKind() != after.GetValueKind())
        {
            // Such as 80 and "80".
            (old, now) = (before.ToJsonString(), after.ToJsonString());
        }

        if (old.Contains('\n', StringComparison.Ordinal) && now.Contains('\n', StringComparison.Ordinal))
        {
            return ChangedLines(old.Split('\n'), now.Split('\n')).Select(line => "  " + line).Prepend(path + ":");
        }

        var start = Math.Max(old.Length, now.Length) <= Longest ? 0 : FirstShown(old, now);
        return [$"{path}: {Part(old, start, Longest)} → {Part(now, start, Longest)}"];
    }

    private static IEnumerable<string> ChangedLines(string[] old, string[] now)
    {
        var same = old.AsSpan().CommonPrefixLength(now);
        var sameAtEnd = old.Skip(same).Reverse().Zip(now.Skip(same).Reverse()).TakeWhile(pair => pair.First == pair.Second).Count();
        var (removed, added) = (old[same..^sameAtEnd], now[same..^sameAtEnd]);
        string[] changed = removed.Length * added.Length is > 0 and <= MostLinesToCompare * MostLinesToCompare
            ? [.. LineDiff.Of(string.Join('\n', removed), string.Join('\n', added))]
            : [.. removed.Select(line => "-" + line), .. added.Select(line => "+" + line)];
        // One long line that has changed near its end would look the same twice.
        var start = changed is [var one, var other] && one.Length > LongestLine ? FirstShown(one[1..], other[1..]) : 0;
        var shown = changed.Take(MostLines).Select(line => $"{line[0]} {Part(line[1..], start, LongestLine)}");
        return changed.Length <= MostLines ? shown : shown.Append($"… and {changed.Length - MostLines} more lines, which -o json has");
    }

    private static int FirstShown(string one, string other) => Math.Max(0, one.AsSpan().CommonPrefixLength(other) - Context);

    private static string Part(string text, int start, int longest) => start == 0 ? Cut(text, longest) : "…" + Cut(text[start..], longest);

    private static string Cut(string text, int longest) => text.Length <= longest ? text : text[..longest] + "…";

    private static string Text(JsonNode? value) =>
        value is JsonValue single && single.TryGetValue<string>(out var plain) ? plain : value?.ToJsonString() ?? "null";
}
