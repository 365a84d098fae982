using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class UntriedSettingsTests
{
    /// <param name="running">The arguments of the process, between bars.</param>
    [Theory]
    [InlineData("/bin/etcd --b 2 --a=1", "", "--a=1|--b=2", "")]
    [InlineData("/bin/etcd --a 2", "", "--a|1", "--a")]
    [InlineData("/bin/etcd --a=1", "", "--a=1|--b", "--b")]
    [InlineData("/bin/etcd --token=new", "", "--token=old", "--token")]
    [InlineData("/bin/etcd --a=\"x y\" '--b={\"c\":1}'", "", "--a=x y|--b={\"c\":1}", "")]
    [InlineData("/bin/etcd --a=%S/etcd --b=2", "", "--a=/var/lib/etcd|--b=1", "--b")]
    [InlineData("/bin/sh -c 'exec /bin/etcd --a $(hostname -i) $(cat /more)'", "", "--a|10.0.0.1|--b=1", "")]
    [InlineData("/bin/sh -c '/bin/etcd --a=1 | logger -t etcd'", "", "--a=1", "")]
    [InlineData("/bin/sh -c '/bin/etcd --new --b 2 --a $(ip --brief a)'", "", "--b|1|--a|10.0.0.1", "--new --b")]
    [InlineData("/bin/etcd --a=1", "ETCD_DATA_DIR=/new", "--a=1", "--data-dir")]
    [InlineData("/bin/etcd $ALL", "ALL=\"--a=1 \\\n  --b=1\"\nOTHER=1", "--a=1|--b=1", "")]
    [InlineData("/bin/etcd $ALL", "ALL=\"--a=1 \\\n  --b=2\"", "--a=1|--b=1", "--b")]
    [InlineData("/bin/etcd $ALL", "ALL='--a=1\n\t--b=1'", "--a=1|--b=1", "")]
    [InlineData("/bin/etcd $ALL", "ALL=--a=1 \\\n--b=2", "--a=1|--b=1", "--b")]
    [InlineData("/start.sh --b=1", "", "--a=1", "")]
    public void Only_flags_that_would_differ_are_named(string command, string variables, string running, string expected)
    {
        using var machine = new TestMachine();
        machine.Write("/etc/systemd/system/etcd.service", $"[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart={command}\n");
        machine.Write("/etc/default/etcd", variables);
        machine.Run(7, "etcd.service", ["/bin/etcd", .. running.Split('|')]);
        var next = new UnitFiles(machine.Files).CommandOf("etcd.service");

        var changed = UntriedSettings.ChangedFlags(ClusterProcesses.ServiceOf("etcd", machine.Files)!, next, machine.Files);

        Assert.Equal(expected, string.Join(' ', changed));
    }

    [Fact]
    public void Reload_of_the_load_balancer_is_no_edit()
    {
        using var machine = new TestMachine();
        machine.Write("/etc/systemd/system/haproxy.service", "[Service]\nExecStart=/bin/haproxy -Ws -f /a.cfg\n");
        machine.Run(7, "haproxy.service", "/bin/haproxy", "-sf", "8", "9", "-x", "sockpair@4", "-Ws", "-f", "/a.cfg");
        var next = new UnitFiles(machine.Files).CommandOf("haproxy.service");

        Assert.Empty(UntriedSettings.ChangedFlags(ClusterProcesses.ServiceOf("haproxy", machine.Files)!, next, machine.Files));
    }
}
