using System.Text.Json;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>Root's part of a drill. No job starts: the tests read what it would get, and answer for it.</summary>
public sealed class DrillRunTests : IAsyncDisposable
{
    private const string Job = Sandbox.Folder + "/" + Sandbox.DrillJob;

    /// <summary>Two copies of it and the reserve of a restore fill the disk.</summary>
    private const long Largest = 896L << 20;

    private static readonly EtcdPrograms Programs = new(Order.Restorer, new string('f', 64));
    private static readonly DrillResult Result = new(42, 7, "plain");

    private RestoringMachine _machine = null!;
    private (DrillJobOrder Order, string? Etcd, string? Snapshot)? _job;
    private bool _isDelivered;

    private DrillJobOrder Ordered => _job!.Value.Order;

    [Fact]
    public async Task Job_gets_the_snapshot_and_what_the_API_needs_and_nothing_but_its_result_is_left()
    {
        await Arrange(Both);
        _machine.SetUp("kube-apiserver", $"--etcd-prefix=/own --encryption-provider-config={KeyFile}");
        _machine.Test.Write(KeyFile, KeysWith("key1"));
        using var snapshot = new MemoryStream("the snapshot"u8.ToArray());

        var result = await new RestoreDrill(_machine.Machine).Run(new SnapshotDrill(12, Order.Restorer), snapshot, default);

        Assert.Equal((Result, "the snapshot", 12), (result, _job!.Value.Snapshot, Ordered.Snapshot.Size));
        Assert.Equal((Order.Restorer, "/own", true), (Ordered.Restorer, Ordered.EtcdPrefix, Ordered.Requirements.HasApi));
        Assert.Contains("key1", Ordered.Requirements.Keys, StringComparison.Ordinal);
        Assert.False(_machine.Files.HasFolder(Sandbox.Folder));
        Assert.Equal(["run daytwo-drill"], _machine.Services.Calls);
    }

    [Theory]
    [InlineData("--name=c0", "", false), InlineData("--wal-dir=/wal", "", true)]
    [InlineData("--quota-backend-bytes=5000 --snapshot-count=9", "quota-backend-bytes=5000", false)]
    [InlineData("--backend-bbolt-freelist-type=map", "backend-bbolt-freelist-type=map", false)]
    public async Task Etcd_of_the_job_shares_only_how_the_member_keeps_its_data(string flags, string shared, bool hasLogFolder)
    {
        await Arrange(Both);
        _machine.SetUp("etcd", flags);

        await Run();

        Assert.Equal(shared, string.Join(' ', Ordered.Flags.Select(flag => $"{flag.Key}={flag.Value}")));
        Assert.Equal(hasLogFolder, Ordered.HasLogFolder);
    }

    [Theory]
    [InlineData(Both, false, "own"), InlineData(Both, true, "fetched"), InlineData(Api, false, "fetched")]
    public async Task Job_runs_the_fetched_etcd_only_where_the_machine_has_no_file_of_its_own(string programs, bool isImage, string etcd)
    {
        await Arrange(programs);
        if (isImage)
        {
            _machine.SetImage("etcd", "3.6.16");
        }

        var order = new SnapshotDrill(0, Programs.Restorer) { Server = Programs.Server };
        await new RestoreDrill(_machine.Machine).Run(order, Stream.Null, default);

        Assert.Equal(etcd, _job!.Value.Etcd);
    }

    [Theory]
    [InlineData(Both, Largest), InlineData(Api, Largest + 1)]
    public async Task Room_for_a_restore_counts_as_it_was_before_the_download_and_only_for_a_member(string programs, long size)
    {
        await Arrange(programs);

        Assert.Equal(Result, await Run(size));
        Assert.Equal(new DeliveredSnapshot(size, "recorded"), Ordered.Snapshot);
    }

    [Theory]
    [InlineData("--kubeconfig=/lost", 1, "/lost", false), InlineData("", Largest + 1, Data, true)]
    public async Task What_would_stop_a_restore_fails_the_drill_as_soon_as_it_is_known(string flag, long size, string named, bool downloads)
    {
        await Arrange(Both);
        _machine.SetUp("kube-scheduler", flag);

        var failure = await Assert.ThrowsAsync<HostException>(() => Run(size));

        Assert.Contains(named, failure.Message, StringComparison.Ordinal);
        Assert.Equal((downloads, false, false), (_isDelivered, _job.HasValue, _machine.Files.HasFolder(Sandbox.Folder)));
    }

    [Fact]
    public async Task Failure_of_the_job_is_that_of_the_drill_and_leaves_no_copy()
    {
        await Arrange(Both);
        _machine.Services.OnCall = _ => Answer(new SandboxAnswer { Failure = "fault 17" });

        Assert.Equal("fault 17", (await Assert.ThrowsAsync<HostException>(() => Run())).Message);
        Assert.False(_machine.Files.HasFolder(Sandbox.Folder));
    }

    public ValueTask DisposeAsync() => _machine?.DisposeAsync() ?? default;

    private async Task Arrange(string programs)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to give the folders of a job to its user");
        _machine = new RestoringMachine(programs);
        _machine.SetUp("kube-apiserver", "--etcd-servers=" + (await _machine.ServeEtcd()).Url);
        _machine.Machine = _machine.Machine with { OwnProgram = "/opt/daytwo" };
        _machine.Test.Disk = _machine.Test.Disk with { FreeBytes = 2L << 30 };
        _machine.Test.Write("/proc/meminfo", "MemAvailable: 4096000 kB\n");
        _machine.Test.Write("/usr/bin/etcd", "own");
        _machine.Test.Write(ProgramStore.PathOf(Programs.Restorer), "etcdutl");
        _machine.Test.Write(ProgramStore.PathOf(Programs.Server!), "fetched");
        _machine.Services.OnCall = _ =>
        {
            var files = _machine.Files;
            var order = JsonSerializer.Deserialize(files.Read(Job + "/order.json")!, DrillJob.Job.Order)!;
            _job = (order, files.Read(Job + "/root" + EtcdPrograms.Etcd), files.Read(Sandbox.Folder + "/snapshot/snapshot.db"));
            Answer(new SandboxAnswer { Result = JsonSerializer.Serialize(Result, DrillJob.Job.Result) });
        };
    }

    private void Answer(SandboxAnswer answer) =>
        _machine.Test.Write(Job + "/answer.json", JsonSerializer.Serialize(answer, SandboxJson.Default.SandboxAnswer));

    private Task<DrillResult> Run(long size = 1) => new RestoreDrill(_machine.Machine).Run(
        Programs,
        _ =>
        {
            (_isDelivered, _machine.Test.Disk) = (true, _machine.Test.Disk with { FreeBytes = _machine.Test.Disk.FreeBytes - size });
            return Task.FromResult(new DeliveredSnapshot(size, "recorded"));
        },
        default);
}
