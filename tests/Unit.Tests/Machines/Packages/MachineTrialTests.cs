using Daytwo.Agent.Procedures.Packages;

namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>Root enters the network of the process that it takes for the test's pod, and reads a file of it.</summary>
public sealed class MachineTrialTests : IDisposable
{
    private const string Uid = "0a1b2c3d-1111-2222-3333-444455556666";
    private const string SystemdUid = "0a1b2c3d_1111_2222_3333_444455556666";

    private readonly TestMachine _machine = new("w0");

    public MachineTrialTests()
    {
        _machine.Write($"/var/log/pods/daytwo-system_daytwo-network-test-x7k2p_{Uid}/log", "");
        _machine.Run(1, "/init.scope", 0, "/sbin/init");
    }

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData($"/kubepods/besteffort/pod{Uid}/abc", true)]
    [InlineData($"/kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-pod{SystemdUid}.slice/cri-containerd-abc.scope", true)]
    [InlineData($"/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-pod{SystemdUid}.slice/crio-abc.scope", true)]
    [InlineData($"/system.slice/containerd.service/kubepods-besteffort-pod{SystemdUid}.slice:cri-containerd:abc", true)]
    [InlineData($"/user.slice/user-1000.slice/user@1000.service/app.slice/pod{Uid}.scope", false)]
    [InlineData($"/user.slice/user-1000.slice/user@1000.service/kubepods.slice/kubepods-pod{SystemdUid}.slice/a.scope", false)]
    [InlineData($"/system.slice/runner.service/kubepods/pod{Uid}/abc", false)]
    [InlineData($"/kubepods/besteffort/pod99999999-1111-2222-3333-444455556666/abc/pod{Uid}", false)]
    public async Task Only_a_process_that_kubelet_has_placed_counts_as_the_pod(string cgroup, bool counts)
    {
        _machine.Run(70, cgroup, 1000, "/pause");
        _machine.Files.Link("/proc/70/ns/net", "net:[70]");

        var pod = await new MachineTrial(_machine.Machine).FindPod(TestContext.Current.CancellationToken);

        Assert.Equal(counts, pod is not null);
    }

    [Theory]
    [InlineData(0, false, "127.0.0.1"), InlineData(64 << 10, false, null), InlineData(0, true, null)]
    public void Name_server_comes_only_from_a_small_plain_file(int padding, bool isLink, string? expected)
    {
        const string File = "/proc/70/root/etc/resolv.conf";
        _machine.Write(isLink ? "/other" : File, "nameserver 127.0.0.1\n" + new string('#', padding));
        if (isLink)
        {
            _machine.Files.Link(File, _machine.Files.Locate("/other"));
        }

        Assert.Equal(expected, MachineTrial.NameServer(_machine.Files.Locate("/proc/70"))?.ToString());
    }
}
