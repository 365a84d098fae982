using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup delete</c>.</summary>
internal static class BackupDelete
{
    public static Command Create(Surroundings around)
    {
        var (store, ids, deletion) = (new BackupStore(around), new SnapshotIds(), new DeletionOptions(around));
        var command = new Command("delete", "Delete single snapshots, unless they are pinned or locked, or stored changes need them");
        ids.AddTo(command);
        store.AddTo(command);
        deletion.AddTo(command);
        return command
            .WithExamples(
                "daytwo backup delete before-upgrade-1a2b3c4d",
                "daytwo backup delete 20261121t031500z-9f2c --store s3://backups/prod --encryption-key backup.key --yes")
            .Runs(async (parsed, ct) =>
            {
                var named = ids.Read(parsed).ToHashSet();
                await using var opened = await store.Open(parsed, ct);
                var listing = await StoreListing.Read(opened.Store, opened.Key, ct);
                var owners = named.Select(id => Find(listing, id).Owner).ToHashSet(StringComparer.Ordinal);
                RefuseOtherClusters(owners, opened.Backup);
                var plan = deletion.Plan(listing, new Claim(owners, Generation: null), new DeletionGoal.Named(named));
                plan = plan with { Snapshots = [.. plan.Snapshots.Where(decision => named.Contains(decision.Snapshot.Id))] };
                RequireAll(plan.Snapshots, "nothing was deleted");
                RequireAll(await deletion.Run(parsed, listing, plan, archived: [], ct), "not all can be deleted");
                return ExitCode.Success;
            });
    }

    private static RetainedSnapshot Find(StoreListing listing, SnapshotId id)
    {
        var snapshot = listing.State.Find(id.Value) ?? throw SnapshotIds.Missing(listing.Store, id);
        return snapshot is { KeyId: { } key, FitsKey: false }
            ? throw new CliException(
                $"nothing was deleted: {id} belongs to the key {key}. Show that it is yours with --encryption-key", ExitCode.Usage)
            : snapshot;
    }

    /// <summary>Two clusters from one Git repository have the same key, so the key does not show whose a snapshot is.</summary>
    private static void RefuseOtherClusters(HashSet<string> owners, EtcdBackup? backup)
    {
        if (backup?.Status.Ownership?.Others?.FirstOrDefault(owners.Contains) is { } other)
        {
            throw new CliException(
                $"nothing was deleted: the snapshots of {other} belong to another cluster. Delete them there. If this cluster is its "
                + $"successor, first run 'daytwo backup take-over {backup.Metadata.Name} --owner {other}'",
                ExitCode.Usage);
        }
    }

    private static void RequireAll(IReadOnlyList<RetentionDecision> decisions, string outcome)
    {
        if (decisions.Where(decision => decision.Keep).ToArray() is [_, ..] kept)
        {
            throw new CliException(string.Join('\n', [outcome + ":", .. kept.Select(Explain)]));
        }
    }

    private static string Explain(RetentionDecision kept)
    {
        var text = $"{kept.Snapshot.Id} stays: {string.Join(", ", kept.Reasons)}";
        if (kept.Reasons.Contains(Deletions.NeededByChanges))
        {
            text += ". It can go once they have expired, or 'daytwo backup prune --owner OWNER --keep-changes …' has deleted them";
        }

        return kept.Snapshot.PinnedUntil is null ? text : $"{text}. 'daytwo backup unpin {kept.Snapshot.Id}' lifts its pins";
    }
}
