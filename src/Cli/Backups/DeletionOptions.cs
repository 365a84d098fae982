using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary>What the commands that delete from a store share: they show what goes, ask, delete, and report.</summary>
internal sealed class DeletionOptions(Surroundings around)
{
    private readonly Option<bool> _dryRun = CommonOptions.DryRun("what would be deleted, and why");
    private readonly Option<OutputFormat> _output = CommonOptions.Output();
    private readonly Confirmation _confirmation = new();

    public void AddTo(Command command)
    {
        command.Options.Add(_dryRun);
        command.Options.Add(_output);
        _confirmation.AddTo(command);
    }

    /// <exception cref="CliException">The owner is in doubt.</exception>
    public DeletionPlan Plan(StoreListing listing, Claim claim, DeletionGoal goal)
    {
        var plan = Deletions.Decide(listing.State, claim, goal, around.Time.GetUtcNow());
        if (plan.Doubt is not { } doubt)
        {
            return plan;
        }

        var remedy = doubt.Reason == DoubtReason.GenerationUnreadable
            ? Doubt.ToMendGeneration
            : "Run 'daytwo backup take-over' in the cluster that is to own them";
        throw new CliException($"nothing was deleted: {doubt.Finding}. {remedy}");
    }

    /// <param name="archived">To be reported as kept.</param>
    /// <returns>What happened to each snapshot, or would.</returns>
    /// <exception cref="CliException">The person has not agreed, or the store has failed.</exception>
    public async Task<IReadOnlyList<RetentionDecision>> Run(
        ParseResult parsed, StoreListing listing, DeletionPlan plan, IReadOnlyList<ArchivedSnapshot> archived, CancellationToken ct)
    {
        var (pruner, isDryRun) = (new SnapshotPruner(listing.Store), parsed.GetValue(_dryRun));
        if (!isDryRun && !_confirmation.IsGiven(parsed))
        {
            await Ask(parsed, (await pruner.Foresee(listing.Inventory, plan.Snapshots, ct)).Outcomes, plan.Changes, ct);
        }

        var (outcomes, failure) = isDryRun
            ? await pruner.Foresee(listing.Inventory, plan.Snapshots, ct)
            : await pruner.Delete(listing.Inventory, plan.Snapshots, ct);
        var changes = failure is null ? plan.Changes : [];
        foreach (var obsolete in isDryRun ? [] : changes)
        {
            await HistoryPruner.Delete(listing.Store, obsolete, () => true, ct);
        }

        var report = new PruneReport(listing.Store.Address, isDryRun, [.. outcomes.Select(Row), .. archived.Select(Row)])
        {
            Changes = changes.Count == 0 ? null : [.. changes.Select(Describe)],
        };
        around.Printer(parsed.GetValue(_output)).Print(report, BackupReportsJson.Default.PruneReport, text => Write(text, report));
        return failure is null ? outcomes : throw new CliException(failure.Message, ExitCode.Failed, failure);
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

    private static string Describe(ObsoleteChanges changes) =>
        changes.Before == long.MaxValue ? $"all changes of {changes.Line}" : $"the changes of {changes.Line} before revision {changes.Before}";

    private async Task Ask(
        ParseResult parsed, IReadOnlyList<RetentionDecision> decisions, IReadOnlyList<ObsoleteChanges> changes, CancellationToken ct)
    {
        var going = decisions.Where(decision => !decision.Keep).ToArray();
        if (going.Length + changes.Count == 0)
        {
            return;
        }

        var table = new TextTable("TO DELETE", "AGE", "OWNER", "REASONS");
        foreach (var (snapshot, _, reasons) in going)
        {
            table.Add(snapshot.Id.Value, Age(snapshot.CreatedAt), snapshot.Owner, string.Join(", ", reasons));
        }

        foreach (var obsolete in changes)
        {
            table.Add(Describe(obsolete), "-", "-", "older than --keep-changes");
        }

        table.Write(around.Error);
        await _confirmation.Ask(parsed, "Delete them for good?", around, ct);
    }

    private void Write(TextWriter text, PruneReport report)
    {
        var table = new TextTable("ID", "AGE", report.DryRun ? "WOULD" : "DONE", "REASONS");
        foreach (var row in report.Snapshots)
        {
            table.Add(row.Id, Age(row.CreatedAt), row.Keep ? "keep" : "delete", string.Join(", ", row.Reasons));
        }

        table.Write(text);
        foreach (var changes in report.Changes ?? [])
        {
            text.WriteLine($"{(report.DryRun ? "would delete" : "deleted")} {changes}, unless they are locked");
        }
    }

    private string Age(DateTimeOffset time) => Human.Duration(around.Time.GetUtcNow() - time);
}

/// <summary>A store as a command has found it.</summary>
internal sealed record StoreListing(IObjectStore Store, Inventory Inventory, StoreState State)
{
    public static async Task<StoreListing> Read(IObjectStore store, EncryptionKey? key, CancellationToken ct)
    {
        var inventory = await InventoryReader.Read(store, key, ct);
        return new StoreListing(store, inventory, await StoreState.Read(store, inventory, key, ct));
    }
}
