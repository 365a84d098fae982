using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Cli.Objects;

/// <summary>Finds what is to be recovered: as the user's moment has it, or as it was just before its deletion.</summary>
internal sealed class DeletedObjects(SavedSource source, RevisionOption revision, Surroundings around)
{
    /// <exception cref="CliException">No snapshot has it.</exception>
    public async Task<FoundObjects> Find(ParseResult parsed, ObjectSelection selection, CancellationToken ct)
    {
        // The content of a namespace is known only once the namespace is: everything in it.
        var content = Content(selection);
        await foreach (var snapshot in source.All(parsed, content, ct))
        {
            using (snapshot)
            {
                if (Moment(parsed, selection, snapshot) is { } moment)
                {
                    var origin = BackupObjects.Origin(snapshot, moment, around);
                    return new FoundObjects(snapshot.Name, moment, origin, snapshot.Unsigned, Objects(snapshot.Cluster, content, moment));
                }

                if (source.IsChosen(parsed))
                {
                    throw new CliException($"{snapshot.Name} does not have all of it; 'daytwo backup history' shows which snapshots do", ExitCode.NotFound);
                }
            }
        }

        throw new CliException("no snapshot has all of it; 'daytwo backup history' shows its changes", ExitCode.NotFound);
    }

    /// <summary>A namespace stands for everything in it.</summary>
    private static ObjectSelection Content(ObjectSelection selection) =>
        selection.Wanted is [{ Name: { } name, Resource: "namespace" or "namespaces" or "ns" }]
            ? new ObjectSelection { Namespace = name, Filter = selection.Filter }
            : selection;

    private long? Moment(ParseResult parsed, ObjectSelection selection, SavedSnapshot snapshot)
    {
        var cluster = snapshot.Cluster;
        if (revision.Given(parsed, snapshot) is { } given)
        {
            return given;
        }

        if (!selection.Wanted.Any(wanted => wanted.Name is not null))
        {
            return cluster.Objects(selection, cluster.Revision).Any() ? cluster.Revision : null;
        }

        var moments = selection.Wanted.SelectMany(wanted =>
        {
            ObjectKey[] keys = [.. cluster.Keys(selection with { Wanted = [wanted] })];
            return keys.Length == 0
                ? [null]
                : keys.Select(key => RecoveryMoment.Of([.. cluster.States(key)], cluster.FirstRevision, cluster.Revision));
        }).ToArray();
        return Array.TrueForAll(moments, moment => moment is not null) ? moments.Min() : null;
    }

    /// <summary>With the namespaces in which they were, which may be gone too.</summary>
    private static SavedObject[] Objects(SavedCluster cluster, ObjectSelection content, long moment)
    {
        SavedObject[] objects = [.. cluster.Objects(content, moment)];
        var namespaces = objects.Select(saved => saved.Key.Namespace).Append(content.Namespace).OfType<string>().Distinct()
            .Select(name => cluster.At(new ObjectKey("", "namespaces", null, name), moment))
            .OfType<SavedObject>();
        return [.. namespaces.UnionBy(objects, saved => saved.Key)];
    }
}

/// <summary>Objects to recover.</summary>
/// <param name="Snapshot">The name of the snapshot that has them.</param>
/// <param name="Revision">At which they are read.</param>
/// <param name="Origin">The same for people.</param>
/// <param name="Unsigned">The warning that no key vouches for them; null when one does.</param>
internal sealed record FoundObjects(string Snapshot, long Revision, string Origin, string? Unsigned, IReadOnlyList<SavedObject> Objects);
