using Daytwo.Agent.Machines.Containers;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Unit.Tests.Machines.Containers;

public sealed class ContainerdClientTests
{
    [Theory]
    [InlineData("--v=2", "/run/containerd/containerd.sock")]
    [InlineData("--container-runtime-endpoint=unix:///run/k8s/flag.sock", "/run/k8s/flag.sock")]
    [InlineData("--config=/etc/kubelet.yaml", "/run/k8s/file.sock")]
    public void Client_is_next_to_containerd_and_the_socket_is_kubelets(string flag, string socket)
    {
        using var machine = new TestMachine();
        machine.Files.Write("/opt/x/bin/containerd", "", MachineFiles.Executable);
        machine.Files.Write("/opt/x/bin/ctr", "", MachineFiles.Executable);
        machine.Write("/etc/kubelet.yaml", "containerRuntimeEndpoint: unix:///run/k8s/file.sock\n");
        machine.Run(7, "runtime.service", "/opt/x/bin/containerd");
        machine.Run(8, "node.service", "/opt/x/bin/kubelet", flag);

        Assert.Equal(new ContainerdClient("/opt/x/bin/ctr", socket), ContainerdClient.Find(machine.Files));
    }
}
