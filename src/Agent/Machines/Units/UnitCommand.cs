using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Units;

/// <summary>
/// The command of a unit as systemd runs it: with the values of its variables, and without the shell that some units put around it.
/// </summary>
/// <param name="Words">The program and its arguments; none when there is no such unit.</param>
/// <param name="Variables">The environment of the program.</param>
/// <param name="User">Empty for root.</param>
internal sealed partial record UnitCommand(IReadOnlyList<string> Words, IReadOnlyDictionary<string, string> Variables, string User)
{
    private static readonly char[] Spaces = [' ', '\t', '\n', '\r'];

    /// <summary>The image that has the program; null when the program is a file of the machine.</summary>
    public string? Image { get; init; }

    /// <summary>Whether the program is a file of this machine, which a job can save or run.</summary>
    public bool HasBinary => Image is null;

    /// <param name="shown">What <c>systemctl show</c> prints of <c>ExecStart</c>, <c>User</c>, <c>Environment</c> and
    /// <c>EnvironmentFiles</c>.</param>
    /// <param name="read">Reads a file with variables; null when it is missing.</param>
    public static UnitCommand Read(string shown, Func<string, string?> read) => Of(
        ShownWords().Match(shown).Groups["words"].Value,
        ShownEnvironment().Matches(shown).Select(line => line.Groups["value"].Value),
        ShownFile().Matches(shown).Select(line => line.Groups["path"].Value),
        ShownUser().Match(shown).Groups["user"].Value,
        read);

    /// <param name="command">The words, without quotation marks.</param>
    /// <param name="environment">Assignments such as <c>A=b "C=d e"</c>.</param>
    /// <param name="environmentFiles">Files with assignments. They win, and the last of them most of all.</param>
    public static UnitCommand Of(
        string command, IEnumerable<string> environment, IEnumerable<string> environmentFiles, string user, Func<string, string?> read)
    {
        var variables = environment.SelectMany(line => Assignment().Matches(line))
            .Concat(environmentFiles.SelectMany(path => FileLine().Matches(read(path) ?? "")))
            .GroupBy(found => found.Groups["name"].Value, ValueOf)
            .ToDictionary(found => found.Key, found => found.Last(), StringComparer.Ordinal);
        string[] words = [.. command.Split(Spaces, StringSplitOptions.RemoveEmptyEntries).SelectMany(word => Expand(word, variables))];
        return new UnitCommand(WithoutShell(words), variables, user is "root" or "0" ? "" : user);
    }

    /// <summary>Whether neither systemd nor a shell would still change a word.</summary>
    public static bool IsLiteral(string word) => !word.Any(@"$%`\'""|&;<>()".Contains);

    /// <summary>Whether it starts this program itself, and not by a script.</summary>
    public bool Starts(string program) => Words is [var first, ..] && Path.GetFileName(first) == program;

    private static string ValueOf(Match assignment) =>
        assignment.Groups["value"].Value.Replace("\\\n", "", StringComparison.Ordinal).Trim().Trim('"', '\'');

    /// <summary><c>$NAME</c> as a word may become several; <c>${NAME}</c> stays a part of its own.</summary>
    private static string[] Expand(string word, Dictionary<string, string> variables) =>
        WholeVariable().Match(word) is { Success: true } whole
            ? variables.GetValueOrDefault(whole.Groups["name"].Value, "").Split(Spaces, StringSplitOptions.RemoveEmptyEntries)
            : [Variable().Replace(word, match => match.Value == "$$" ? "$" : variables.GetValueOrDefault(match.Groups["name"].Value, ""))];

    /// <summary>As in <c>sh -c "exec etcd --name=a"</c>.</summary>
    private static string[] WithoutShell(string[] words) =>
        words is [var shell, "-c", .. var command] && Path.GetFileName(shell) is "sh" or "bash" or "dash"
            ? [.. command.Select(word => word.Replace("\"", "", StringComparison.Ordinal).Replace("'", "", StringComparison.Ordinal))
                .SkipWhile(word => word is "exec" or "" || ShellAssignment().IsMatch(word))]
            : words;

    [GeneratedRegex("^ExecStart=.* argv\\[\\]=(?<words>.*?) ; ", RegexOptions.Multiline)]
    private static partial Regex ShownWords();

    [GeneratedRegex("^Environment=(?<value>.*)$", RegexOptions.Multiline)]
    private static partial Regex ShownEnvironment();

    [GeneratedRegex("""(?<=^|\s)("(?<name>[A-Za-z_][A-Za-z0-9_]*)=(?<value>[^"]*)"|(?<name>[A-Za-z_][A-Za-z0-9_]*)=(?<value>\S*))""")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"^EnvironmentFiles=(?<path>\S+)", RegexOptions.Multiline)]
    private static partial Regex ShownFile();

    [GeneratedRegex("^User=(?<user>.*)$", RegexOptions.Multiline)]
    private static partial Regex ShownUser();

    /// <summary>A value continues on the next line inside quotation marks, and after a backslash.</summary>
    [GeneratedRegex("""^[ \t]*(?<name>[A-Za-z_][A-Za-z0-9_]*)=(?<value>("([^"\\]|\\[\s\S])*"|'[^']*')?(\\\n|.)*)$""", RegexOptions.Multiline)]
    private static partial Regex FileLine();

    [GeneratedRegex(@"^\$(?<name>[A-Za-z_][A-Za-z0-9_]*)\z")]
    private static partial Regex WholeVariable();

    [GeneratedRegex(@"\$\$|\$\{(?<name>[A-Za-z_][A-Za-z0-9_]*)\}")]
    private static partial Regex Variable();

    [GeneratedRegex(@"^[A-Za-z_][A-Za-z0-9_]*=")]
    private static partial Regex ShellAssignment();
}
