using Daytwo.Hosts.Description;
using Daytwo.Hosts.Health;
using Daytwo.Hosts.Tests.Support;

namespace Daytwo.Hosts.Tests.Health;

public sealed class NeededFilesTests : IDisposable
{
    private readonly TestMachine _machine = new("w0");

    public void Dispose() => _machine.Dispose();

    [Fact]
    public void File_that_is_damaged_while_its_program_runs_is_named_until_it_is_back()
    {
        _machine.Write("/etc/kubelet.yaml", "kind: KubeletConfiguration");
        var needed = Run("kubelet", "--config=/etc/kubelet.yaml");
        Assert.Null(needed.Fault());

        _machine.Write("/etc/kubelet.yaml", "");
        Assert.Contains("/etc/kubelet.yaml, which is empty", needed.Fault(), StringComparison.Ordinal);

        _machine.Files.Delete("/etc/kubelet.yaml");
        Assert.Contains("/etc/kubelet.yaml, which is missing", needed.Fault(), StringComparison.Ordinal);

        _machine.Write("/etc/kubelet.yaml", "kind: KubeletConfiguration");
        Assert.Null(needed.Fault());
    }

    [Theory]
    [InlineData("/nothing", "", null)]
    [InlineData("/opt/bin/containerd", "", "its program /opt/bin/containerd")]
    [InlineData("/opt/bin/containerd-shim-runc-v2", "", "containerd-shim-runc-v2")]
    [InlineData("/usr/sbin/runc", "", "runc")]
    [InlineData("/usr/sbin/runc", "BinaryName = ''\n# BinaryName = 'crun'", "runc")]
    [InlineData("/usr/sbin/runc", "  BinaryName = \"crun\"", null)]
    [InlineData("/usr/sbin/runc", "containerd.default_runtime_name = 'kata'", null)]
    [InlineData("/opt/cni/bin/ptp", "", "the CNI plugin ptp")]
    [InlineData("/opt/cni/bin/host-local", "", "the CNI plugin host-local")]
    [InlineData("/opt/cni/bin/ptp", "bin_dirs = [\n  '/a',\n  '/srv/cni',\n]", null)]
    [InlineData("/opt/cni/bin/ptp", "conf_dir = '/srv/networks'", null)]
    public void Program_that_pods_need_is_missed_unless_the_configuration_may_name_another(string deleted, string imported, string? missed)
    {
        string[] programs =
            ["/opt/bin/containerd-shim-runc-v2", "/usr/sbin/runc", "/opt/cni/bin/ptp", "/opt/cni/bin/host-local", "/srv/cni/ptp"];
        Array.ForEach(programs, program => _machine.Write(program, ""));
        _machine.Write("/etc/containerd/config.toml", "imports = ['conf.d/*.toml']");
        _machine.Write("/etc/containerd/conf.d/own.toml", imported);
        _machine.Write(
            "/etc/cni/net.d/10-pods.conflist", """{"plugins": [{"type": "ptp", "ipam": {"type": "host-local"}, "policy": {"type": "k8s"}}]}""");
        var needed = Run("containerd");

        _machine.Files.Delete(deleted);

        Assert.Equal(missed, needed.Fault()?.Split(": ")[1].Split(" is missing")[0]);
    }

    private NeededFiles Run(string program, params string[] arguments)
    {
        _machine.Write("/opt/bin/" + program, "");
        string[] words = ["/opt/bin/" + program, .. arguments];
        var process = new ServiceProcess(30, program, "", words, () => "LANG=C\0PATH=/usr/bin:/usr/sbin", ProcessOwner.Root, _machine.Files);
        return new NeededFiles(process, _machine.Files);
    }
}
