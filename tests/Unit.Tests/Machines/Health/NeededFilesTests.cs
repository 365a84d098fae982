using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Health;

namespace Daytwo.Unit.Tests.Machines.Health;

public sealed class NeededFilesTests : IDisposable
{
    private readonly TestMachine _machine = new("w0");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task File_that_is_damaged_while_its_program_runs_is_named_until_it_is_back()
    {
        _machine.Write("/etc/kubelet.yaml", "kind: KubeletConfiguration");
        var needed = Run("kubelet", "--config=/etc/kubelet.yaml");
        Assert.Null(await needed.Fault(Ct));

        _machine.Write("/etc/kubelet.yaml", "");
        Assert.Contains("/etc/kubelet.yaml, which is empty", await needed.Fault(Ct), StringComparison.Ordinal);

        _machine.Files.Delete("/etc/kubelet.yaml");
        Assert.Contains("/etc/kubelet.yaml, which is missing", await needed.Fault(Ct), StringComparison.Ordinal);

        _machine.Write("/etc/kubelet.yaml", "kind: KubeletConfiguration");
        Assert.Null(await needed.Fault(Ct));
    }

    [Fact]
    public async Task Program_that_nobody_may_run_would_not_start()
    {
        var needed = Run("kube-scheduler");

        File.SetUnixFileMode(_machine.Files.Locate("/opt/bin/kube-scheduler"), MachineFiles.Public);

        Assert.Contains("not executable", await needed.Fault(Ct), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("balance", false)]
    [InlineData("balanse", true)]
    [InlineData("${WORD}", false)]
    public async Task HAProxy_judges_its_own_configuration_unless_that_needs_variables(string text, bool isFault)
    {
        var needed = Run("haproxy", "-Ws", "-f", "/etc/haproxy.cfg");
        _machine.Files.Write("/opt/bin/haproxy", $"#!/bin/sh\ngrep -q balance {_machine.Files.Locate("$3")}\n", MachineFiles.Executable);
        _machine.Write("/etc/haproxy.cfg", text);

        Assert.Equal(isFault, await needed.Fault(Ct) is not null);
    }

    [Theory]
    [InlineData("/nothing", "", null)]
    [InlineData("/opt/bin/containerd", "", "its binary /opt/bin/containerd")]
    [InlineData("/opt/bin/containerd-shim-runc-v2", "", "containerd-shim-runc-v2")]
    [InlineData("/usr/sbin/runc", "", "runc")]
    [InlineData("/usr/sbin/runc", "BinaryName = ''\n# BinaryName = 'crun'", "runc")]
    [InlineData("/usr/sbin/runc", "  BinaryName = \"crun\"", null)]
    [InlineData("/usr/sbin/runc", "containerd.default_runtime_name = 'kata'", null)]
    [InlineData("/opt/cni/bin/ptp", "", "the CNI plugin ptp")]
    [InlineData("/opt/cni/bin/host-local", "", "the CNI plugin host-local")]
    [InlineData("/opt/cni/bin/ptp", "bin_dirs = [\n  '/a',\n  '/srv/cni',\n]", null)]
    [InlineData("/opt/cni/bin/ptp", "conf_dir = '/srv/networks'", null)]
    public async Task Program_for_pods_is_missed_unless_the_configuration_may_name_another(string deleted, string imported, string? missed)
    {
        string[] programs =
            ["/opt/bin/containerd-shim-runc-v2", "/usr/sbin/runc", "/opt/cni/bin/ptp", "/opt/cni/bin/host-local", "/srv/cni/ptp"];
        Array.ForEach(programs, program => _machine.Files.Write(program, "", MachineFiles.Executable));
        _machine.Write("/etc/containerd/config.toml", "imports = ['conf.d/*.toml']");
        _machine.Write("/etc/containerd/conf.d/own.toml", imported);
        _machine.Write(
            "/etc/cni/net.d/10-pods.conflist", """{"plugins": [{"type": "ptp", "ipam": {"type": "host-local"}, "policy": {"type": "k8s"}}]}""");
        var needed = Run("containerd");

        _machine.Files.Delete(deleted);

        Assert.Equal(missed, (await needed.Fault(Ct))?.Split(": ")[1].Split(" is missing")[0]);
    }

    private NeededFiles Run(string program, params string[] arguments)
    {
        _machine.Files.Write("/opt/bin/" + program, "", MachineFiles.Executable);
        string[] words = ["/opt/bin/" + program, .. arguments];
        var process = new ServiceProcess(30, program, "", words, () => "LANG=C\0PATH=/usr/bin:/usr/sbin", ProcessOwner.Root, _machine.Files);
        return new NeededFiles(process, _machine.Files);
    }
}
