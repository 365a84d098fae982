using System.CommandLine;
using System.CommandLine.Parsing;
using Daytwo.Cli.CommandLine;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Search;

namespace Daytwo.Cli.Objects;

/// <summary>A command, and the objects that it would bring back.</summary>
internal sealed record RelatedCommand(string Line, IReadOnlyList<ObjectKey> Objects);

/// <summary>Words the commands that recover what probably belongs to a recovery, from the same backup.</summary>
internal static class RelatedCommands
{
    /// <summary>All other options say where the backup is, and which moment.</summary>
    private static readonly string[] OfThisRun =
        ["--namespace", "--all-namespaces", "--selector", "--dry-run", "--yes", "--output", "--overwrite"];

    public static IReadOnlyList<RelatedCommand> Of(SearchResult search, ParseResult parsed)
    {
        string[] options =
        [
            .. parsed.CommandResult.Children.OfType<OptionResult>()
                .Where(option => !option.Implicit && !OfThisRun.Contains(option.Option.Name))
                .SelectMany(option => option.Tokens.Select(token => token.Value).Prepend(option.Option.Name)),
        ];
        var groups = search.Related.GroupBy(life => (Release: HelmRelease.Of(life.Last), Namespace: NamespaceOf(life)), life => life.Key);
        return [.. groups.Select(group => Command(group.Key.Release, group.Key.Namespace, [.. group]))];

        RelatedCommand Command(HelmRelease? release, string? ns, ObjectKey[] keys)
        {
            var word = search.HasReleaseResource ? HelmRelease.FullWord : HelmRelease.Word;
            var names = release is null ? keys.Select(key => key.ToString()) : [$"{word}/{release.Name}"];
            string[] place = ns is null ? [] : ["-n", ns];
            return new RelatedCommand(ShellWords.Line(["daytwo", "backup", "recover", .. names, .. place, .. options]), keys);
        }
    }

    private static string? NamespaceOf(SavedLife life) => HelmRelease.Of(life.Last)?.Namespace ?? life.Key.Namespace;
}
