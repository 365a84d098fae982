using Daytwo.Lab.Base;
using Daytwo.TestPrograms;

namespace Daytwo.Lab.Tests;

/// <summary>A lab on a host like most users': systemd, cgroup v2, and modules that are not loaded yet. That host is emulated.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class CgroupV2HostTests
{
    private const string Host = "10.240.0.30";
    private const string Daytwo = "DAYTWO_ASSETS=/opt/programs /opt/daytwo";

    /// <summary>Prints the limits that the container itself sees.</summary>
    private const string Container =
        """
        mkdir -p /srv/bundle/rootfs/usr && cd /srv/bundle
        for folder in bin lib lib64; do ln -sfn usr/$folder rootfs/$folder; done
        cat > config.json <<'END'
        {
          "ociVersion": "1.0.2",
          "root": {"path": "rootfs"},
          "process": {"cwd": "/", "args": ["/usr/bin/cat", "/sys/fs/cgroup/cpu.max", "/sys/fs/cgroup/memory.max"]},
          "mounts": [
            {"destination": "/proc", "type": "proc", "source": "proc"},
            {"destination": "/dev", "type": "tmpfs", "source": "tmpfs"},
            {"destination": "/usr", "type": "bind", "source": "/usr", "options": ["rbind", "ro"]},
            {"destination": "/sys/fs/cgroup", "type": "cgroup", "source": "cgroup", "options": ["ro"]}
          ],
          "linux": {
            "cgroupsPath": "pods.slice:test:limited",
            "namespaces": [{"type": "pid"}, {"type": "mount"}, {"type": "cgroup"}],
            "resources": {"cpu": {"shares": 512, "quota": 50000, "period": 100000}, "memory": {"limit": 67108864}}
          }
        }
        END
        runc --systemd-cgroup run limited < /dev/null
        """;

    private const string Limits = "50000 100000\n67108864\n";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    [Fact]
    public async Task Machine_runs_a_container_with_limits_before_and_after_a_reboot()
    {
        Assert.SkipWhen(VirtualMachine.Obstacle is not null, VirtualMachine.Obstacle ?? "");
        await using var outer = new TestLab("v2", "--bare", "--controllers", "1", "--workers", "1");
        await outer.RequireUp();
        await using var host = await VirtualMachine.Start(
            outer.Name, "host", Host, (DaytwoProgram.Executable, "/opt/daytwo"), (DebianBase.Folder, DebianBase.Folder));
        await TestLab.Until(() => outer.Lab("ssh", Host, "--", "test -f /sys/fs/cgroup/cgroup.controllers"), _ => true, Limit);
        await outer.Ssh(Host, "sh -e", UnusedPrograms());

        await outer.Ssh(Host, $"{Daytwo} lab up --bare --controllers 1 --workers 1");

        Assert.Equal(Limits, await outer.Ssh(Host, $"{Daytwo} lab ssh w0 -- sh -e", Container));
        var boot = (await BootId()).Good();
        await outer.Ssh(Host, $"{Daytwo} lab ssh w0 -- systemd-run --on-active=1 systemctl reboot");
        await TestLab.Until(BootId, id => id != boot, Limit);
        Assert.Equal(Limits, await outer.Ssh(Host, $"{Daytwo} lab ssh w0 -- sh -e", Container));
        await outer.Ssh(Host, $"{Daytwo} lab down");
        Assert.DoesNotContain("daytwo", await outer.Ssh(Host, "ls /sys/fs/cgroup"), StringComparison.Ordinal);

        Task<ProcessResult> BootId() => outer.Lab("ssh", Host, "--", $"{Daytwo} lab ssh w0 -- cat /proc/sys/kernel/random/boot_id");
    }

    /// <summary>A bare lab starts none of them, and the emulator would hash the real ones for minutes.</summary>
    private static string UnusedPrograms() => string.Concat(
        from program in NeededPrograms.All
        where program is { IsOfCluster: true, Release: null }
        select $"install -D /bin/true /opt/programs/{program.Published!.Folder}/{program.Name}\n");
}
