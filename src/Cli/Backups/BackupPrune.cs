using System.CommandLine;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup prune</c>.</summary>
internal static class BackupPrune
{
    public static Command Create(Surroundings around)
    {
        var (store, policy, output) = (new StoreOptions(), new RetentionOptions(), CommonOptions.Output());
        var dryRun = CommonOptions.DryRun("what would be deleted, and why");
        var command = new Command("prune", "Delete snapshots that no rule keeps; never the newest verified one");
        store.AddTo(command);
        policy.AddTo(command);
        command.Options.Add(dryRun);
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup prune --store s3://backups/prod --keep-last 4 --keep-daily 7 --dry-run",
                "daytwo backup prune --store file:/var/backups/etcd --max-age 30d"
            )
            .Runs(async (parsed, ct) =>
            {
                using var key = store.Key(parsed);
                await using var target = store.OpenExisting(parsed, around.Time);
                var inventory = await InventoryReader.Read(target, key, ct);
                var decisions = Retention.Choose(
                    inventory.Snapshots.Select(s => s.ForRetention()), policy.Read(parsed), around.Time.GetUtcNow());
                var (outcomes, failure) = parsed.GetValue(dryRun)
                    ? await new SnapshotPruner(target).Foresee(inventory, decisions, ct)
                    : await new SnapshotPruner(target).Delete(inventory, decisions, ct);
                var report = new PruneReport(
                    target.Address, parsed.GetValue(dryRun), [.. outcomes.Select(Row), .. inventory.Archived.Select(Row)]);
                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, BackupReportsJson.Default.PruneReport, text => Table(text, report, around.Time.GetUtcNow()));
                return failure is null ? ExitCode.Success : throw new CliException(failure.Message, ExitCode.Failed, failure);
            });
    }

    private static PruneRow Row(RetentionDecision decision) =>
        new(decision.Snapshot.Id.Value, decision.Snapshot.CreatedAt, decision.Keep, decision.Reasons);

    /// <summary>Only its manifest says whether a rule keeps a snapshot, and an archived one cannot be read.</summary>
    private static PruneRow Row(ArchivedSnapshot archived) =>
        new(
            archived.Id.Value,
            archived.StoredAt,
            Keep: true,
            [$"archived as {archived.Archives[0].Name}; let a lifecycle rule of the bucket delete it"]);

    private static void Table(TextWriter text, PruneReport report, DateTimeOffset now)
    {
        var table = new TextTable("ID", "AGE", report.DryRun ? "WOULD" : "DONE", "REASONS");
        foreach (var row in report.Snapshots)
        {
            table.Add(row.Id, Human.Duration(now - row.CreatedAt), row.Keep ? "keep" : "delete", string.Join(", ", row.Reasons));
        }

        table.Write(text);
    }
}
