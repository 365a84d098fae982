using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Health;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Health;
using Daytwo.AgentApi.Protocol;
using Daytwo.Pki.Trust;

namespace Daytwo.Unit.Tests.Machines.Health;

/// <summary>A machine with a kubelet and HAProxy, asked as over ssh.</summary>
public sealed class CheckupTests : IAsyncLifetime
{
    private readonly TestMachine _machine = new("w0");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        HostComponent[] parts = [new("kubelet", "kubelet.service", []), new("haproxy", "lb.service", [])];
        _machine.Write(HostProfile.Path, new HostProfile("prod", "w0", "id", parts).ToJson());
        await _machine.Services.Restart("kubelet.service", Ct);
        await _machine.Services.Restart("lb.service", Ct);
    }

    public ValueTask DisposeAsync()
    {
        _machine.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Machine_that_works_has_no_fault() => Assert.Empty(await Services());

    [Fact]
    public async Task Each_service_is_named_with_its_unit_and_its_answer()
    {
        await _machine.Services.Halt("lb.service", Ct);
        _machine.Services.Faults = _ => "/healthz answers 500 (syncloop)";

        Assert.Equal(
            [
                new PartFault("kubelet", "kubelet.service", Trouble.Unhealthy, "/healthz answers 500 (syncloop)"),
                new PartFault("haproxy", "lb.service", Trouble.Stopped),
            ],
            await Services());
    }

    [Theory]
    [InlineData(true, true), InlineData(false, null)]
    public async Task Report_says_whether_a_refused_certificate_has_expired(bool hasExpired, bool? reported)
    {
        var refusal = new HostException("refused", new UntrustedServerException("too old") { HasExpired = hasExpired });
        _machine.Services.Answers = _ => LocalHealth.Describe(refusal);

        var faults = HealthMemory.Once(await Check()).Faults!;

        Assert.Equal(reported, faults.First(fault => fault is { Program: "kubelet", Folder: null }).CertificateExpired);
    }

    [Fact]
    public async Task Process_that_a_signal_has_stopped_is_frozen_and_so_is_HAProxy_with_such_a_worker()
    {
        (_machine.Services.MainProcesses["kubelet.service"], _machine.Services.MainProcesses["lb.service"]) = (10, 20);
        _machine.Write("/proc/10/stat", "10 (a) S (name) T 1 10");
        _machine.Write("/proc/20/stat", "20 (haproxy) S 1 20");
        _machine.Write("/proc/20/task/20/children", "21 ");
        _machine.Write("/proc/21/stat", "21 (haproxy) T 20 20");

        Assert.Equal([Trouble.Frozen, Trouble.Frozen], (await Services()).Select(fault => fault.Trouble));
    }

    [Fact]
    public async Task Machine_is_changing_while_somebody_holds_its_lock()
    {
        await using (await MachineLock.Take(_machine.Files, Ct))
        {
            Assert.True((await Check()).IsChanging);
        }

        Assert.False((await Check()).IsChanging);
    }

    [Fact]
    public async Task Look_at_the_lock_turns_nobody_away()
    {
        await (await MachineLock.Take(_machine.Files, Ct)).DisposeAsync();
        var look = new FileStream(_machine.Files.Locate("/var/lib/daytwo/lock"), FileMode.Open, FileAccess.Read, FileShare.ReadWrite);

        var taking = MachineLock.Take(_machine.Files, Ct);
        await look.DisposeAsync();

        await using var taken = await taking;
        Assert.True(MachineLock.IsHeld(_machine.Files));
    }

    [Theory]
    [InlineData("etcd --data-dir=/disks/etcd", "", "/disks/etcd")]
    [InlineData("etcd --data-dir=/disks/etcd --wal-dir=/disks/log", "", "/disks/etcd /disks/log")]
    [InlineData("etcd --data-dir=relative", "", "")]
    [InlineData("kubelet", "", "/var/lib/kubelet")]
    [InlineData("kubelet --root-dir /disks/pods", "", "/disks/pods")]
    [InlineData("containerd", "version = 3\nroot = '/disks/images'\n", "/disks/images")]
    [InlineData("containerd", "[plugins.runc]\n  root = '/run/runc'\n", "/var/lib/containerd")]
    [InlineData("haproxy", "", "")]
    public void Disk_is_the_one_that_the_program_really_uses(string command, string containerd, string folders)
    {
        var words = command.Split(' ');
        _machine.Run(30, words[0] + ".service", words);
        _machine.Write("/etc/containerd/config.toml", containerd);

        Assert.Equal(folders, string.Join(' ', ProgramDisks.FoldersOf(words[0], _machine.Files)));
    }

    [Theory]
    [InlineData("/", "/")]
    [InlineData("/var/lib/etcd/member", "/var/lib/etcd")]
    [InlineData("/var/lib/etcd", "/var/lib/etcd")]
    [InlineData("/var/lib/etcd2", "/var")]
    public void Folder_is_on_the_closest_mount(string folder, string mount)
    {
        _machine.Write("/proc/mounts", "/dev/a / ext4\n/dev/b /var/lib/etcd ext4\n/dev/c /var ext4\n");

        Assert.Equal(mount, MountTable.Of(_machine.Files, folder));
    }

    [Theory]
    [InlineData("rw,errors=remount-ro", false)]
    [InlineData("ro,relatime", true)]
    [InlineData("rw,emergency_ro", true)]
    public void Disk_is_read_only_when_its_last_mount_is(string options, bool expected)
    {
        _machine.Write("/data/etcd/file", "");
        _machine.Write("/proc/mounts", $"/dev/a / ext4 ro 0 0\n/dev/b /data ext4 rw 0 0\n/dev/b /data ext4 {options} 0 0\n");

        Assert.Equal(expected, ProgramDisks.Check("etcd", "", "/data/etcd", _machine.Files)?.Trouble == Trouble.DiskReadOnly);
    }

    [Fact]
    public void Disk_without_room_is_full()
    {
        _machine.Disk = _machine.Disk with { FreeBytes = 0 };

        Assert.Equal(Trouble.DiskFull, ProgramDisks.Check("etcd", "", "/etc", _machine.Files)?.Trouble);
    }

    [Theory]
    [InlineData(0, "DiskFull")]
    [InlineData(49, "DiskNearlyFull")]
    [InlineData(50, "")]
    public void Disk_without_inodes_is_full(int free, string expected) =>
        Assert.Equal(expected, ProgramDisks.Verdict(new Inodes((ulong)free, 1000)).ToString());

    [Fact]
    public async Task Inodes_are_those_that_stat_counts()
    {
        var counted = await Daytwo.Agent.Machines.Commands.Command.Run("stat", ["--file-system", "--format=%c", "/dev/shm"], Ct);

        Assert.Equal(counted.Trim(), $"{Inodes.Of("/dev/shm")?.Total ?? 0}");
    }

    private async Task<Checkup> Check()
    {
        await using var session = await _machine.Connect();
        return await session.Ask(Verbs.CheckUp, Nothing.Value, Ct);
    }

    /// <summary>The disk is that of whoever runs the test.</summary>
    private async Task<PartFault[]> Services() => [.. (await Check()).Faults.Where(fault => fault.Folder is null)];
}
