using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>An etcd with <c>--wal-dir</c>.</summary>
public sealed class LogFolderTests
{
    private const string Log = "/srv/wal";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null, "--wal-dir=")]
    [InlineData(null, "--wal-dir=/var/lib/etcd/member/wal/")]
    [InlineData("etcd-v3.5", "--wal-dir=" + Log)]
    public async Task Member_is_restored_and_gets_its_data_back(string? release, string flag)
    {
        await using var machine = new RestoreMachine(release, flag);
        await machine.StartEtcd();

        await RestoreAndUndo(machine);
    }

    /// <summary>The folder cannot be renamed then, and nothing can be renamed into it.</summary>
    [Fact]
    public async Task Log_in_the_top_folder_of_a_disk_of_its_own_is_restored_and_comes_back()
    {
        await using var machine = new RestoreMachine(null, "--wal-dir=" + Log);
        await machine.StartEtcd();
        await machine.Services.Halt(EtcdServices.Etcd, Ct);
        machine.Host.Files.MoveFolder(Log, "/srv/former");
        using var disk = SmallDisk.On(machine.Host.Files.Locate(Log), 300);
        var file = Assert.Single(Directory.GetFiles(machine.Host.Files.Locate("/srv/former"), "*.wal"));
        File.Move(file, Path.Combine(disk.Folder, Path.GetFileName(file)));
        await machine.StartEtcd();

        await RestoreAndUndo(machine);

        Assert.Empty(disk.Folders);
        Assert.False(machine.Host.Files.HasFolder("/var/lib/etcd/member/wal"));
        disk.Resize(200);
        var refused = await Assert.ThrowsAsync<Bootstrap.BootstrapException>(
            async () => await machine.Restore(await machine.Snapshot(), 3));
        Assert.Contains("128 are needed for a second write-ahead log", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>As after a power cut. Without any log, etcd would delete the folder that has the one from before.</summary>
    [Theory]
    [InlineData(null)]
    [InlineData("etcd-v3.5")]
    public async Task Etcd_does_not_start_in_the_middle_of_an_exchange_which_can_be_undone(string? release)
    {
        await using var machine = new RestoreMachine(release, "--wal-dir=" + Log);
        await machine.StartEtcd();
        await machine.Put("/kept");
        await machine.Services.Kill(EtcdServices.Etcd, Ct);
        var log = new RestoreLog(machine.Host.Files, Log, RestoreOrder.ForDrill("one", "", ""));
        machine.Host.Files.CreatePrivateFolder(log.Root + RestoreLog.Restored);
        Assert.Throws<IOException>(() => log.Exchange(undo: false, () => throw new IOException("the power is cut")));

        await Assert.ThrowsAsync<HostException>(machine.StartEtcd);

        log.Exchange(undo: true, () => { });
        await machine.StartEtcd();
        Assert.Equal(["/kept"], (await machine.Values()).Keys);
    }

    private static async Task RestoreAndUndo(RestoreMachine machine)
    {
        var revision = await machine.Put("/saved");
        var snapshot = await machine.Snapshot();
        await machine.Put("/unsaved");

        await machine.Restore(snapshot, revision);
        await machine.Put("/written");
        // What was written must be in the log that etcd reads.
        await machine.Services.Kill(EtcdServices.Etcd, Ct);
        await machine.StartEtcd();
        Assert.Equal(["/saved", "/written"], (await machine.Values()).Keys);

        await machine.Restore().Undo(await machine.Restore().PlanUndo(Ct), Ct);
        Assert.Equal(["/saved", "/unsaved"], (await machine.Values()).Keys);
    }
}
