using System.CommandLine;
using System.CommandLine.Completions;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Completion;

/// <summary><c>daytwo __complete WORD…</c> prints what the last word can become, a line each. The shells' scripts call it.</summary>
internal static class Suggestions
{
    public const string Word = "__complete";

    public static async Task<int> Print(string[] words, Surroundings around, CancellationToken ct)
    {
        var begun = words.LastOrDefault("");
        string[] before = [.. words.SkipLast(1).SkipWhile(word => word == "help")];
        var prefix = "";
        if (begun.Split('=', 2) is [['-', ..] option, _])
        {
            prefix = option + "=";
            before = [.. before, option];
        }

        var found = (await After(before, begun[prefix.Length..], around, ct)).Select(word => prefix + word);
        foreach (var word in found.Where(word => word.StartsWith(begun, StringComparison.Ordinal)).Distinct().Order(StringComparer.Ordinal))
        {
            around.Output.WriteLine(word);
        }

        return ExitCode.Success;
    }

    private static async Task<IEnumerable<string>> After(string[] before, string begun, Surroundings around, CancellationToken ct)
    {
        var parsed = LeadingOptions.Parse(DaytwoCommand.Create(around), before);
        var (command, names) = (parsed.CommandResult.Command, new KnownNames(parsed, before, around));
        var previous = before.LastOrDefault("");
        if (previous is "--context" or "--kubeconfig")
        {
            return await names.For(previous, ct);
        }

        var options = command.Options.Concat(command.Parents.OfType<Command>().SelectMany(InheritedFrom)).ToArray();
        if (options.FirstOrDefault(option => option is not Option<bool> && Spellings(option).Contains(previous)) is { } open)
        {
            return [.. Fixed(open), .. await names.For(open.Name, ct)];
        }

        if (begun.StartsWith('-'))
        {
            var spellings = options.Where(option => !option.Hidden).SelectMany(Spellings);
            return spellings.Where(name => name.StartsWith("--", StringComparison.Ordinal));
        }

        var commands = command.Subcommands.Where(child => !child.Hidden).Select(child => child.Name);
        var next = command.Arguments.FirstOrDefault(one => (parsed.GetResult(one)?.Tokens.Count ?? 0) < one.Arity.MaximumNumberOfValues);
        return next is null ? commands : [.. commands, .. Fixed(next), .. await names.For(next.Name, ct)];
    }

    private static IEnumerable<Option> InheritedFrom(Command parent) =>
        parent.Options.Where(option => option.Recursive).Concat(parent.Parents.OfType<Command>().SelectMany(InheritedFrom));

    private static IEnumerable<string> Spellings(Option option) => option.Aliases.Prepend(option.Name);

    private static IEnumerable<string> Fixed(Symbol symbol) => symbol.GetCompletions(CompletionContext.Empty).Select(item => item.Label);
}
