using System.CommandLine;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup prune</c>.</summary>
internal static class BackupPrune
{
    public static Command Create(Surroundings around)
    {
        var (store, policy, deletion) = (new StoreOptions(), new RetentionOptions(), new DeletionOptions(around));
        var owner = new ValueOption<string?>(
            "--owner", "OWNER,…", "Whose snapshots, as 'backup list' names them (default: those that no EtcdBackup took)");
        var command = new Command("prune", "Delete the snapshots of one owner and key that no rule keeps; never the newest verified one");
        store.AddTo(command);
        policy.AddTo(command);
        command.Options.Add(owner);
        deletion.AddTo(command);
        return command
            .WithExamples(
                "daytwo backup prune --store s3://backups/prod --encryption-key backup.key --keep-last 4 --keep-daily 7 --dry-run",
                "daytwo backup prune --store file:/var/backups/etcd --max-age 30d --yes"
            )
            .Runs(async (parsed, ct) =>
            {
                var goal = policy.Read(parsed);
                using var key = store.Key(parsed);
                await using var target = store.OpenExisting(parsed, around.Time);
                var listing = await StoreListing.Read(target, key, ct);
                var claim = Claim.OfPerson(Owners(listing.State, CommaList.Of(parsed.GetValue(owner))), listing.State.Generations);
                await deletion.Run(parsed, listing, deletion.Plan(listing, claim, goal), listing.Inventory.Archived, ct);
                return ExitCode.Success;
            });
    }

    /// <exception cref="CliException">The store has no such owner, or several that may be meant.</exception>
    private static string[] Owners(StoreState store, string[] named)
    {
        string[] all = [.. store.Snapshots.Select(snapshot => snapshot.Owner).Distinct()];
        if (named.Except(all).FirstOrDefault() is { } unknown)
        {
            var present = all.Length == 0 ? "no snapshots" : "those of " + string.Join(", ", all);
            throw new CliException($"--owner: the store has no snapshot of '{unknown}'; it has {present}", ExitCode.NotFound);
        }

        if (named.Length > 0)
        {
            return named;
        }

        string[] etcds =
            [.. store.Snapshots.Where(one => one.FitsKey && OwnerName.Backup(one.Owner) is null).Select(one => one.Owner).Distinct()];
        return etcds.Length <= 1
            ? etcds
            : throw new CliException(
                $"the store has snapshots of {etcds.Length} etcd clusters, and nothing was deleted. Name yours, such as --owner {etcds[0]}, "
                + $"which took the newest. A restore gives etcd a new id: if all are yours, add --owner {string.Join(',', etcds)}",
                ExitCode.Usage);
    }
}
