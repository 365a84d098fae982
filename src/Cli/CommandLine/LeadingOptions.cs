using System.CommandLine;

namespace Daytwo.Cli.CommandLine;

/// <summary>Lets <c>--context</c> and <c>--kubeconfig</c> stand before the command, as in an alias for each cluster.</summary>
/// <remarks>
/// They are not options of every command: <c>cluster apply</c> writes its <c>--kubeconfig</c>, and a restore that ignored
/// <c>--context</c> could hit another cluster than its user thinks.
/// </remarks>
internal static class LeadingOptions
{
    private const string Context = "--context";

    /// <summary>Commands that concern no cluster.</summary>
    private static readonly string[] Indifferent =
    [
        "help", "version", "completion", "crds", "cel", "image", "programs", "rules test", "rules compare-log", "snapshot status",
        "backup decrypt", "cluster init", "cluster schema",
    ];

    /// <summary>Parses the words as if these options followed the command.</summary>
    /// <exception cref="CliException">The command does not find its cluster in a kubeconfig.</exception>
    public static ParseResult Parse(RootCommand root, IReadOnlyList<string> words)
    {
        var (path, leading, rest) = (new List<string>(), new List<string>(), words.ToArray());
        Command command = root;
        while (rest is [var word, ..])
        {
            var length = ReadsKubeconfig(command) || command.Subcommands.Count == 0 ? 0 : LengthOfOption(rest);
            if (length > 0)
            {
                leading.AddRange(rest[..length]);
                rest = rest[length..];
            }
            else if (command.Subcommands.FirstOrDefault(child => child.Name == word) is { } next)
            {
                path.Add(word);
                (command, rest) = (next, rest[1..]);
            }
            else
            {
                break;
            }
        }

        // An unset variable turns 'daytwo --context $NAME status' into a call for help, which a script would take for success.
        if (rest is [] && leading is [.., var option, var value] && command.Subcommands.Any(child => child.Name == value))
        {
            throw new CliException(
                $"{option} needs a value, but the command '{value}' follows it; add the value, or leave {option} out", ExitCode.Usage);
        }

        if (leading.Count == 0 || ReadsKubeconfig(command))
        {
            return root.Parse([.. path, .. leading, .. rest]);
        }

        var parsed = root.Parse([.. path, .. rest]);
        var found = parsed.CommandResult.Command;
        var wouldRun = parsed.Action == found.Action && found.Subcommands.Count == 0;
        if (wouldRun && !Indifferent.Contains(string.Join(' ', path)))
        {
            throw new CliException(
                $"{leading[0].Split('=')[0]}: 'daytwo {string.Join(' ', path)}' does not choose its cluster by a kubeconfig; leave the option out",
                ExitCode.Usage);
        }

        return parsed;
    }

    private static bool ReadsKubeconfig(Command command) => command.Options.Any(option => option.Name == Context);

    /// <returns>How many of the first words are one of these options with its value.</returns>
    private static int LengthOfOption(string[] words) => words[0].Split('=', 2) switch
    {
        [Context or "--kubeconfig", _] => 1,
        [Context or "--kubeconfig"] when words.Length > 1 => 2,
        _ => 0,
    };
}
