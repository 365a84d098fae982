using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>Reads what apt and dpkg have printed during an installation.</summary>
internal static partial class AptLog
{
    private const int LinesOfCause = 3;

    /// <summary>The edited configuration files of which a package had another version.</summary>
    public static string[] KeptFiles(string log) => [.. KeptFile().Matches(log).Select(line => line.Groups["path"].Value).Distinct()];

    /// <summary>The first error, after what its package's script has said about it. Later errors mostly follow from the first.</summary>
    public static string FirstCause(string log)
    {
        var lines = log.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var error = Array.FindIndex(lines, Error().IsMatch);
        if (error < 0)
        {
            return string.Join("; ", lines.TakeLast(LinesOfCause));
        }

        var said = lines[(Array.FindLastIndex(lines, error, Step().IsMatch) + 1)..error];
        var complaint = Array.FindIndex(said, Complaint().IsMatch);
        var cause = complaint < 0 ? said.TakeLast(LinesOfCause) : said.Skip(complaint).Take(LinesOfCause);
        return string.Join("; ", cause.Concat(lines.Skip(error).Take(2)));
    }

    [GeneratedRegex("^Configuration file '(?<path>[^'\n]+)'", RegexOptions.Multiline)]
    private static partial Regex KeptFile();

    [GeneratedRegex("^(dpkg: (error|unrecoverable|dependency problems)|E: )")]
    private static partial Regex Error();

    [GeneratedRegex("^(Preparing to unpack|Unpacking|Setting up|Removing|Processing triggers) ")]
    private static partial Regex Step();

    [GeneratedRegex(@"(?<![\w-])([Ee]rror|[Ff]ailed|[Ff]atal|[Cc]annot|No space left)(?![\w-])")]
    private static partial Regex Complaint();
}
