using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Verification;
using Daytwo.Cli;
using Daytwo.Cli.Backups;
using Daytwo.Cli.Restoring;
using Daytwo.LocalCluster;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Restoring;

/// <summary>A restore and <c>backup get</c> choose alike. The newest snapshot has revision 4.</summary>
public sealed class StoredChoiceTests : IDisposable
{
    private const string Newest = "20261222t223550z-88ab";

    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "Cli", "Released", "testdata", "c23a5b1e");
    private static readonly string KeyPath = Path.Combine(Released, "encryption.key");

    private readonly ScratchFolder _folder = new();
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero));

    public StoredChoiceTests()
    {
        var snapshot = Path.Combine("snapshots", Newest);
        var copy = Directory.CreateDirectory(Path.Combine(_folder.Path, snapshot)).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(Released, "backups", snapshot)))
        {
            File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
        }
    }

    private string Output => Path.Combine(_folder.Path, "out.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Snapshot_that_lacks_stored_changes_is_no_default()
    {
        StoreChanges(until: 9);

        var refused = await Assert.ThrowsAsync<CliException>(() => Choose(null, null));
        var ran = await Get();

        Assert.Equal((ExitCode.Usage, ExitCode.Usage, false), (refused.ExitCode, ran.Code, File.Exists(Output)));
        Assert.All([refused.Message, ran.Error], said => Assert.Matches($"'--at latest'.*'{Newest}'", said));
    }

    [Fact]
    public async Task Named_snapshot_and_that_of_an_interrupted_restore_are_taken_without_the_changes()
    {
        StoreChanges(until: 9);

        Assert.Equal((Newest, Newest), (await Choose(Newest, null), await Choose(null, null, begun: Newest)));
        Assert.Equal((0, true), ((await Get(Newest)).Code, File.Exists(Output)));
    }

    [Fact]
    public async Task Changes_that_the_snapshot_has_need_no_choice()
    {
        StoreChanges(until: 4);

        Assert.Equal((Newest, 0), (await Choose(null, null), (await Get()).Code));
    }

    [Fact]
    public async Task Latest_is_the_newest_snapshot_where_no_changes_are_stored()
    {
        Assert.Equal(Newest, await Choose(null, WantedMoment.Parse("latest")));
        Assert.Equal((0, true), ((await Get("--at", "latest")).Code, File.Exists(Output)));
    }

    [Fact]
    public async Task Snapshots_of_two_clusters_with_one_key_leave_no_default()
    {
        await Store("lost", cluster: "first");
        await Store("later", cluster: "first");
        Assert.Equal("later", await Choose(null, null));
        await Store("empty", cluster: "rebuilt");

        var refused = await Assert.ThrowsAsync<CliException>(() => Choose(null, WantedMoment.Parse("latest")));

        Assert.Equal((ExitCode.Usage, ExitCode.Usage, "later"), (refused.ExitCode, (await Get()).Code, await Choose("later", null)));
        Assert.Matches("(?s)empty .*later ", refused.Message);
    }

    [Fact]
    public async Task Restore_pins_its_snapshot_and_the_later_ones_of_its_owner_for_thirty_days()
    {
        foreach (var id in (string[])["older", "restored", "between", "last"])
        {
            await Store(id, cluster: "first");
        }

        await using var store = ObjectStores.Open(DirectoryAddress.Of(_folder.Path));
        using var key = KeyFile.Read(KeyPath);
        using var choice = new StoredChoice(store, key, "restored", null);
        await choice.Make(null, TestContext.Current.CancellationToken);

        Assert.Null(await choice.Pin(DateTimeOffset.UnixEpoch, TestContext.Current.CancellationToken));

        var inventory = await InventoryReader.Read(store, key, TestContext.Current.CancellationToken);
        var pinned = inventory.Snapshots.Where(entry => entry.PinnedUntil == DateTimeOffset.UnixEpoch.AddDays(30));
        Assert.Equal(["last", "between", "restored"], pinned.Select(entry => entry.Id.Value));
    }

    private async Task Store(string id, string cluster)
    {
        await using var store = ObjectStores.Open(DirectoryAddress.Of(_folder.Path));
        using var key = KeyFile.Read(KeyPath);
        var request = new BackupRequest
        {
            Id = SnapshotId.Parse(id),
            Source = FakeSource.Of(sectors: 1),
            Store = store,
            Key = key,
            Verification = VerificationLevel.Stored,
            Owner = new SnapshotOwner("EtcdBackup", "prod", "object of " + cluster) { Cluster = cluster },
        };
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.IsType<BackupOutcome.Succeeded>(await new BackupPipeline(_clock).Run(request, null, TestContext.Current.CancellationToken));
    }

    /// <summary>The choice is made by the names of the files.</summary>
    private void StoreChanges(long until)
    {
        var line = Directory.CreateDirectory(Path.Combine(_folder.Path, "changes", "20261222t220000z-33209fe09af9353e-00000000")).FullName;
        File.WriteAllText(Path.Combine(line, $"{2:d19}-{until:d19}-20261222t230000000z.gz.enc"), "changes");
    }

    private async Task<string> Choose(string? named, WantedMoment? wanted, string? begun = null)
    {
        await using var store = ObjectStores.Open(DirectoryAddress.Of(_folder.Path));
        using var key = KeyFile.Read(KeyPath);
        using var choice = new StoredChoice(store, key, named, wanted);
        return (await choice.Make(begun, TestContext.Current.CancellationToken)).Snapshot.Id;
    }

    private Task<Ran> Get(params string[] words) =>
        DaytwoProgram.Run(["backup", "get", .. words, "--store", "file:" + _folder.Path, "--encryption-key", KeyPath, "--out", Output]);
}
