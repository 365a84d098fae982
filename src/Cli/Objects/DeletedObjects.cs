using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Search;

namespace Daytwo.Cli.Objects;

/// <summary>Finds what is to be recovered, in as many snapshots as that takes.</summary>
internal sealed class DeletedObjects(SavedSource source, KubernetesClient client, Surroundings around)
{
    /// <exception cref="CliException">A word of the selection matches nothing.</exception>
    public async Task<FoundObjects> Find(ParseResult parsed, SearchRequest request, CancellationToken ct)
    {
        var search = new ObjectSearch(request, new LiveLookup(client));
        var read = new List<ReadSnapshot>();
        SearchResult? result = null;
        await foreach (var snapshot in source.All(parsed, new SavedQuery(request.Selection) { Area = [ObjectSelection.All] }, ct))
        {
            using (snapshot)
            {
                result = await search.Add(snapshot.Name, snapshot.Cluster, snapshot.Revision, snapshot.Time, ct);
                read.Add(new ReadSnapshot(snapshot.Name, snapshot.TimeOfRevision, snapshot.Unsigned));
            }

            if (result.IsSettled)
            {
                break;
            }
        }

        if (result!.Unmatched is [var scope, ..])
        {
            throw NotFound(scope, result, read);
        }

        result = await search.Complete(result, ct);
        return new FoundObjects(result, [.. read.Where(snapshot => result.Lives.Any(life => life.Snapshot == snapshot.Name))])
        {
            Related = RelatedCommands.Of(result, parsed),
        };
    }

    private CliException NotFound(SearchScope scope, SearchResult result, List<ReadSnapshot> read)
    {
        if (scope.UnknownResources.FirstOrDefault() is { } unknown)
        {
            return new CliException(
                $"the cluster had no resource '{unknown}'; 'daytwo backup objects' shows what it had", ExitCode.NotFound);
        }

        var words = string.Join(", ", scope.Selection.Wanted.Select(wanted => UnmatchedWords.Text(wanted, scope.Selection.Namespace)));
        var what = (words.Length > 0 ? words : "anything selected") + (scope.Selection.Filter is null ? "" : " with these labels");
        if (result.Earlier.FirstOrDefault(scope.Has)?.Deletion is { } deletion)
        {
            var when = LocalTime.Of(deletion.By, around.Time.LocalTimeZone);
            return new CliException(
                $"{what} was deleted at about {when}; --since {LocalTime.Word(deletion.By)} recovers it", ExitCode.NotFound);
        }

        var lacking = read is [var only] ? $"{only.Name} does not have" : $"none of {read.Count} snapshots has";
        return new CliException(
            $"{lacking} {what}, so nothing was changed; 'daytwo backup history' shows which snapshots do", ExitCode.NotFound);
    }
}

/// <summary>A snapshot that was looked into.</summary>
/// <param name="Time">Of the state that was read; null when that is not known.</param>
/// <param name="Unsigned">The warning that no key vouches for it; null when one does.</param>
internal sealed record ReadSnapshot(string Name, DateTimeOffset? Time, string? Unsigned);

/// <summary>Objects to recover.</summary>
/// <param name="Snapshots">Those that have them, newest first.</param>
internal sealed record FoundObjects(SearchResult Search, IReadOnlyList<ReadSnapshot> Snapshots)
{
    /// <summary>How to get what probably belongs to them.</summary>
    public IReadOnlyList<RelatedCommand> Related { get; init; } = [];

    /// <summary>Stands for all: the namespace if that was deleted, or else the object with the latest state.</summary>
    public SavedLife Main => Search.Lives
        .OrderByDescending(life => life.Deletion is not null)
        .ThenByDescending(life => life.Key.IsNamespace)
        .ThenByDescending(life => life.Deletion?.By)
        .ThenByDescending(life => life.Revision)
        .First();

    /// <summary>The warning that no key vouches for some of them; null when one does for all.</summary>
    public string? Unsigned => Snapshots.Select(snapshot => snapshot.Unsigned).FirstOrDefault(warning => warning is not null);
}
