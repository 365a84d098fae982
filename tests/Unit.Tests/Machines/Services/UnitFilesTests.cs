using Daytwo.Agent.Machines.Units;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class UnitFilesTests : IDisposable
{
    private readonly TestMachine _machine = new("c0");

    [Fact]
    public void Drop_in_replaces_the_command_of_a_packages_unit()
    {
        _machine.Write("/usr/lib/systemd/system/etcd.service", "[Service]\nUser=etcd\nExecStart=/usr/bin/etcd --name=old\n");
        _machine.Write(
            "/etc/systemd/system/etcd.service.d/10-flags.conf",
            """
            [Service]
            Environment="NAME=%H"
            # The package's command goes.
            ExecStart=
            ExecStart=-/opt/bin/etcd \
              # not --name=other
              --name=${NAME} \
              --data-dir="/var/lib/%N"
            """);

        var command = new UnitFiles(_machine.Files).CommandOf("etcd.service");

        Assert.Equal("/opt/bin/etcd --name=c0 --data-dir=/var/lib/etcd", string.Join(' ', command.Words));
        Assert.Equal("etcd", command.User);
    }

    [Fact]
    public void Instance_of_a_template_has_its_name()
    {
        _machine.Write("/etc/systemd/system/etcd@.service", "[Service]\nExecStart=/bin/sh -c \"exec /usr/bin/etcd --name=%i\"\n");

        Assert.Equal(["/usr/bin/etcd", "--name=m1"], new UnitFiles(_machine.Files).CommandOf("etcd@m1.service").Words);
    }

    /// <summary>Packages bring units that nobody uses.</summary>
    [Fact]
    public void Unit_of_a_package_counts_when_it_is_enabled()
    {
        _machine.Write("/usr/lib/systemd/system/etcd.service", "");
        _machine.Write("/usr/lib/systemd/system/kubelet.service", "");
        _machine.Write("/etc/systemd/system/kube-proxy.service", "");
        _machine.Write("/etc/systemd/system/multi-user.target.wants/kubelet.service", "");

        Assert.Equal(["kube-proxy.service", "kubelet.service"], new UnitFiles(_machine.Files).Services());
    }

    [Fact]
    public void Unit_that_does_not_exist_has_no_command() => Assert.Empty(new UnitFiles(_machine.Files).CommandOf("etcd.service").Words);

    public void Dispose() => _machine.Dispose();
}
