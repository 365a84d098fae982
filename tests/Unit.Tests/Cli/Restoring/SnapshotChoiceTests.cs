using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Cli.Restoring;
using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Cli.Restoring;

public sealed class SnapshotChoiceTests
{
    [Fact]
    public async Task Newer_snapshot_with_another_key_is_not_passed_over_in_silence()
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "Cli", "Released", "testdata", "c23a5b1e", "backups");
        await using var store = ObjectStores.Open(DirectoryAddress.Of(folder));
        using var outdated = EncryptionKey.FromBytes(new byte[EncryptionKey.Size]);
        var inventory = await InventoryReader.Read(store, outdated, TestContext.Current.CancellationToken);

        var warning = SnapshotChoice.OtherKeyWarning(inventory, inventory.Snapshots[1].Manifest);

        Assert.Contains("the key 1450abc3f8d9fde5 of 1 newer snapshot is not the given one", warning, StringComparison.Ordinal);
        Assert.Null(SnapshotChoice.OtherKeyWarning(inventory, inventory.Snapshots[0].Manifest));
    }
}
