using Daytwo.Lab;
using Daytwo.Lab.Requirements;

namespace Daytwo.Unit.Tests.Cli.Lab;

public sealed class LabRequirementsTests
{
    private const long GiB = 1 << 30;

    private static readonly LabDemand SixMachines = new(Machines: 6, Controllers: 3, Workers: 2, IsNew: true, IsCached: false);

    private static readonly LabHost Laptop = new()
    {
        CgroupControllers = ["cpuset", "cpu", "io", "memory", "pids"],
        InotifyLimit = 1024,
        InotifyInUse = 30,
        AvailableMemory = 8 * GiB,
        Labs = new("/var/lib/daytwo-lab", "/", "ext4", 20 * GiB),
        Cache = new("/var/cache/daytwo/lab", "/", "ext4", 20 * GiB),
    };

    [Fact]
    public void Host_that_has_everything_passes() => Assert.Empty(Unmet(Laptop, SixMachines));

    [Fact]
    public void All_that_is_missing_is_named_at_once_with_its_command()
    {
        var host = Laptop with
        {
            MissingPrograms = [("ssh", "openssh-client"), ("ssh-keygen", "openssh-client")],
            MissingModules = ["veth", "br_netfilter"],
            CgroupControllers = ["cpuset", "cpu", "pids"],
            IsCgroupRootBusy = true,
            InotifyLimit = 64,
            AvailableMemory = GiB,
            Labs = Laptop.Labs with { Format = "overlay", FreeBytes = 4 * GiB },
        };
        string[] commands =
        [
            "apt-get install openssh-client", "modprobe -a veth br_netfilter", "--volume /var/lib/daytwo-lab", "cgroup_enable=memory",
            "/sys/fs/cgroup/init/cgroup.procs", "sysctl fs.inotify.max_user_instances=1024", "--controllers 1 --workers 1", "du -xhd2 /",
        ];

        var unmet = Unmet(host, SixMachines);

        Assert.Equal(commands.Length, unmet.Length);
        Assert.All(commands.Zip(unmet), pair => Assert.Contains(pair.First, pair.Second, StringComparison.Ordinal));
    }

    [Fact]
    public void Cache_on_a_disk_of_its_own_is_counted_there()
    {
        var host = Laptop with
        {
            Labs = Laptop.Labs with { FreeBytes = 4 * GiB },
            Cache = Laptop.Cache with { Mount = "/var/cache", FreeBytes = GiB },
        };

        Assert.Contains("make room in /var/cache ", Assert.Single(Unmet(host, SixMachines)), StringComparison.Ordinal);
        Assert.Empty(Unmet(host, SixMachines with { IsCached = true }));
    }

    [Fact]
    public void Lab_that_runs_is_not_refused_for_what_it_uses_itself()
    {
        var host = Laptop with { InotifyInUse = 1024, AvailableMemory = 1 << 20, Labs = Laptop.Labs with { FreeBytes = 1 << 20 } };

        Assert.Empty(Unmet(host, new(Machines: 0, Controllers: 0, Workers: 0, IsNew: false, IsCached: true)));
    }

    private static string[] Unmet(LabHost host, LabDemand demand) =>
        Record.Exception(() => LabRequirements.Check(host, demand)) is { } refusal
            ? Assert.IsType<LabException>(refusal).Message.Split('\n')
            : [];
}
