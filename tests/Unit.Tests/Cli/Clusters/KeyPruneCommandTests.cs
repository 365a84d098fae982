using Daytwo.Backup.Catalog;
using Daytwo.Cli;
using Daytwo.Cli.Clusters;

namespace Daytwo.Unit.Tests.Cli.Clusters;

public sealed class KeyPruneCommandTests
{
    [Fact]
    public void Archived_snapshots_count()
    {
        var oldest = DateTimeOffset.UnixEpoch;
        var inventory = new Inventory([], []) { Archived = [new(default!, oldest.AddDays(9), 1, []), new(default!, oldest, 1, [])] };

        Assert.Equal(oldest, KeyPruneCommand.OldestSnapshot(inventory, "file:/backups"));
    }

    [Fact]
    public void Empty_store_proves_nothing() =>
        Assert.StartsWith("--store: file:/backups has no snapshots", Refusal(new Inventory([], [])), StringComparison.Ordinal);

    [Fact]
    public void Unreadable_manifest_may_be_the_oldest() => Assert.StartsWith(
        "a/manifest.json in file:/backups may be a snapshot",
        Refusal(new Inventory([], [new InventoryProblem("a/manifest.json", "it is not JSON")])),
        StringComparison.Ordinal);

    private static string Refusal(Inventory inventory) =>
        Assert.Throws<CliException>(() => KeyPruneCommand.OldestSnapshot(inventory, "file:/backups")).Message;
}
