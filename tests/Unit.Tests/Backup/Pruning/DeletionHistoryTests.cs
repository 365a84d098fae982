using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;
using Daytwo.Unit.Tests.Backup.Pruning.Histories;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>Histories of one store with two clusters, clones, keys, pins, changes and restores, judged by what happened.</summary>
public sealed class DeletionHistoryTests
{
    [Fact]
    public void Nothing_is_deleted_that_is_promised_and_nothing_stays_without_a_reason() => AssertHistories(500);

    [Fact, Trait("tier", "long")]
    public void The_same_holds_for_ten_thousand_histories() => AssertHistories(10_000);

    [Theory]
    [InlineData("belongs to", "snapshot of another")]
    [InlineData("pruning is paused", "snapshot of another")]
    [InlineData("pinned until", "30 days after a restore")]
    [InlineData("pinned", "pin")]
    [InlineData(RequestedSnapshots.Reason, "7 days of backup now")]
    [InlineData(Deletions.NeededByChanges, "kept moment")]
    [InlineData("daily", "retention")]
    public void Judge_notices_a_reason_that_is_ignored(string reason, string finding)
    {
        AssertFound(finding, plan => plan with { Snapshots = [.. plan.Snapshots.Select(Ignoring)] });

        RetentionDecision Ignoring(RetentionDecision one) =>
            one with { Keep = one.Keep && !one.Reasons.All(why => why.StartsWith(reason, StringComparison.Ordinal)) };
    }

    [Fact]
    public void Judge_notices_changes_that_go_too_early() => AssertFound(
        "kept moment", plan => plan with { Changes = [.. plan.Changes.Select(changes => new ObsoleteChanges(changes.Line, long.MaxValue))] });

    [Fact]
    public void Judge_notices_what_never_goes()
    {
        AssertFound("changes for ever", plan => plan with { Changes = [] });
        AssertFound("snapshot for ever", plan => plan with { Snapshots = [] });
    }

    private static void AssertFound(string finding, Func<DeletionPlan, DeletionPlan> tamper) =>
        Assert.Contains(
            Enumerable.Range(0, 200).SelectMany(seed => new History(seed) { Tamper = tamper }.Play().Findings),
            found => found.Split(':')[0] == finding);

    private static void AssertHistories(int count)
    {
        var (findings, deleted) = (new List<string>(), 0);
        for (var seed = 0; seed < count; seed++)
        {
            var history = new History(seed).Play();
            findings.AddRange(history.Findings.Take(1).Select(finding => $"seed {seed}: {finding}\n{string.Join('\n', history.Log)}"));
            deleted += history.Deleted;
        }

        Assert.True(findings.Count == 0, $"{findings.Count} of {count} histories fail:\n{string.Join('\n', findings.Take(3))}");
        Assert.InRange(deleted, 20 * count, int.MaxValue);
    }
}
