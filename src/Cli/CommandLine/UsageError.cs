using System.CommandLine;
using System.CommandLine.Parsing;
using Daytwo.Kubernetes.Naming;

namespace Daytwo.Cli.CommandLine;

/// <summary>Prints what is wrong with a command line, and where to find its help.</summary>
internal static class UsageError
{
    public static int Print(ParseResult parsed, TextWriter error)
    {
        // A wrong word makes the parser miss a command or stumble over what follows; only the first one is worth reporting.
        var messages = TakenForArguments(parsed).Concat(parsed.UnmatchedTokens).FirstOrDefault() is { } token
            ? [Unmatched(token, parsed)]
            : parsed.Errors.Select(e => OnOneLine(e.Message));
        foreach (var message in messages.Distinct())
        {
            error.WriteLine("daytwo: " + message);
        }

        error.WriteLine($"daytwo: see '{Path(parsed.CommandResult)} --help'");
        return ExitCode.Usage;
    }

    /// <summary>Where a command has an argument, the parser takes a misspelt option for it.</summary>
    private static IEnumerable<string> TakenForArguments(ParseResult parsed) =>
        from argument in parsed.CommandResult.Children.OfType<ArgumentResult>()
        from token in argument.Tokens
        where token.Value.StartsWith("--", StringComparison.Ordinal)
        select token.Value;

    private static string Unmatched(string token, ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (command.Options.Any(option => option.Name == token || option.Aliases.Contains(token)))
        {
            return $"{token} belongs behind the command, as in '{Path(parsed.CommandResult)} {token}'";
        }

        if (token is "client" or "server" && parsed.Tokens.Any(word => word.Value == "--dry-run"))
        {
            return $"--dry-run takes no value; leave '{token}' out";
        }

        return $"unknown command, option or argument '{token}'{Guess(token, command)}";
    }

    private static string Guess(string token, Command command)
    {
        var options = command.Options.SelectMany(option => option.Aliases.Prepend(option.Name)).Where(name => name.Length > 2);
        var known = token.StartsWith('-') ? options : command.Subcommands.Select(c => c.Name);
        return NearestWord.To(token, known) is { } word ? $"; did you mean '{word}'?" : "";
    }

    private static string OnOneLine(string message) =>
        string.Join(' ', message.Split((char[])['\n', '\r', '\t'], StringSplitOptions.RemoveEmptyEntries));

    private static string Path(CommandResult command) =>
        string.Join(' ', CommandPath.To(command).Select(step => step.Command is RootCommand ? "daytwo" : step.Command.Name));
}
