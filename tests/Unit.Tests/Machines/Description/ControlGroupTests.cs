using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Description;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class ControlGroupTests
{
    private const string Init = "0::/init.scope\n";

    /// <summary>What paths are made of, also by people who want to be taken for a service.</summary>
    private static readonly string[] Names =
    [
        "system.slice", "system-etcd.slice", "system-a-b.slice", "user.slice", "user@1000.service", "etcd.service", "a b.service", ".service",
        "etcd.service ", "etcd.service (deleted)", "etcd.service\r", "kubepods.slice", "docker-1.scope", "0::", ":", "..", "", "system.slice:x.service",
    ];

    [Theory]
    [InlineData("0::/system.slice/etcd.service\n", "etcd.service")]
    [InlineData("0::/system.slice/system-etcd.slice/etcd@2.service\n", "etcd@2.service")]
    [InlineData("0::/runtime.slice/kubelet.service\n", "kubelet.service")]
    [InlineData("0::/kubepods.slice/kubepods-besteffort.slice/etcd.service\n", "")]
    [InlineData("0::/user.slice/user-1000.slice/user@1000.service/app.slice/etcd.service\n", "")]
    [InlineData("0::/system.slice/_cpu.service\n", "cpu.service")]
    [InlineData("3:cpu:/\n1:name=systemd:/system.slice/kube-apiserver.service\n0::/\n", "kube-apiserver.service")]
    [InlineData("3:cpu:/system.slice/etcd.service\n1:name=systemd:/user.slice\n0::/system.slice/etcd.service\n", "")]
    [InlineData("0::/system.slice/etcd.service/etcd.service\n", "")]
    [InlineData("0::/lxc/c0/system.slice/etcd.service\n", "")]
    [InlineData("", "")]
    public void Service_is_the_one_that_systemd_started(string lines, string service) =>
        Assert.Equal(service, ControlGroup.Of(lines, Init).Service);

    [Fact]
    public void Machine_inside_another_one_has_services_below_its_own_first_process()
    {
        const string first = "0::/lxc/c0/init.scope\n";

        Assert.Equal("etcd.service", ControlGroup.Of("0::/lxc/c0/system.slice/etcd.service\n", first).Service);
        Assert.Equal("", ControlGroup.Of("0::/system.slice/etcd.service\n", first).Service);
    }

    [Fact]
    public void Nothing_but_an_exact_service_of_the_system_counts()
    {
        var random = new Random(20_260_501);
        for (var i = 0; i < 50_000; i++)
        {
            var path = Path(random);

            var group = ControlGroup.Of($"0::{path}\n", Init);

            Assert.True(group.Service == (IsService(path) ? path.Split('/')[^1] : ""), $"'{path}' was taken for '{group.Service}'");
            Assert.False(group is { Service.Length: > 0, IsContainer: true });
        }
    }

    /// <summary>Command lines are free texts. Whatever they say, their processes are nobody's without a service.</summary>
    [Fact]
    public async Task No_command_line_makes_a_program_of_the_cluster()
    {
        using var machine = new TestMachine();
        var random = new Random(20_260_502);
        string[] words =
        [
            "/usr/local/bin/etcd", "etcd", "/tmp/a b/kubelet", "\n/kubelet", "/system.slice/haproxy", "0::/system.slice/etcd.service", "--config=/etc/hostname",
            "--config", "/etc/machine-id", "-f", "", "\n", "--=", "=", "--kubeconfig=/proc/self/environ",
        ];
        for (var id = 2; id < 400; id++)
        {
            var path = Path(random);
            machine.Run(id, IsService(path) ? "/" : path, 0, [.. random.GetItems(words, random.Next(6))]);
        }

        machine.Write("/proc/400/cmdline", "/usr/local/bin/etcd\0");
        machine.Write("/proc/401/cmdline", "");
        var asked = new List<string>();

        var found = await new DescriptionReader(machine.Machine).Read(
            program =>
            {
                asked.Add(program);
                return Task.FromResult("");
            },
            CancellationToken.None);

        Assert.Empty(found.Programs);
        Assert.Empty(asked);
    }

    private static string Path(Random random) => string.Concat(random.GetItems(Names, random.Next(5)).Select(name => "/" + name));

    private static bool IsService(string path) =>
        path.Split('/') is ["", not ("user.slice" or "kubepods.slice"), .. var slices, var unit]
        && unit.EndsWith(".service", StringComparison.Ordinal) && unit.Length > ".service".Length
        && slices.Prepend(path.Split('/')[1]).All(slice => slice.EndsWith(".slice", StringComparison.Ordinal));
}
