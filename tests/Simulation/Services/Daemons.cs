using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;

namespace Daytwo.Simulation.Services;

/// <summary>Chooses the simulated program for the command of a unit.</summary>
internal static class Daemons
{
    public static Daemon Create(Launch launch) => (Path.GetFileName(launch.Words[0]), launch.Words) switch
    {
        ("etcd", _) => new EtcdServer(launch),
        ("kube-apiserver", _) => new ApiServer(launch),
        ("kube-controller-manager", _) => new ControllerManager(launch),
        ("kube-scheduler", _) => new ApiClientDaemon(launch, 10259),
        ("kube-proxy", _) => new ApiClientDaemon(launch, 10256),
        ("kubelet", _) => new Kubelet(launch),
        ("containerd", _) => new Daemon(launch),
        ("haproxy", _) => new Haproxy(launch),
        ("daytwo", [_, "agent", "sandbox", _]) => new SandboxJob(launch),
        ("daytwo", _) => new AgentDaemon(launch),
        ("sh", _) => new KubeadmJob(launch),
        ("env", _) => new PackageJob(launch),
        _ => throw new NotSupportedException($"'{string.Join(' ', launch.Words)}' is not simulated"),
    };
}
