namespace Daytwo.Agent.Machines.Services;

/// <summary>The lines of a service's log that say why it has ended.</summary>
internal static class LogExcerpt
{
    /// <summary>How many lines are worth searching.</summary>
    public const int SearchedLines = 100;

    private const int ShownLines = 5;
    private const int MaxCauseLength = 400;

    /// <summary>Its last lines. A Go program follows the cause of a panic with its stack, so that cause comes first.</summary>
    public static string Of(string log)
    {
        var lines = log.TrimEnd().Split('\n');
        var end = lines.TakeLast(ShownLines);
        var cause = Array.FindLastIndex(lines, line => line.StartsWith("panic: ", StringComparison.Ordinal));
        if (cause < 0 || cause >= lines.Length - ShownLines)
        {
            return string.Join('\n', end);
        }

        return string.Join('\n', [lines[cause][..Math.Min(lines[cause].Length, MaxCauseLength)], "…", .. end]);
    }
}
