using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

[Collection(RefusalSweep.Alone)]
public sealed class RestartCommandTests
{
    [Theory]
    [InlineData("etcd", "etcd", "site.etcd.daemon.service")]
    [InlineData("etcd.service", "etcd", "site.etcd.daemon.service")]
    [InlineData("site.etcd.daemon", "etcd", "site.etcd.daemon.service")]
    [InlineData("site.etcd.daemon.service", "etcd", "site.etcd.daemon.service")]
    [InlineData("kube-proxy", "kube-proxy", "stopped.service")]
    [InlineData("kubelet", "kubelet", "kubelet.service")]
    public void Service_is_found_by_its_program_or_its_unit(string typed, string program, string unit)
    {
        var machine = new HostStatus
        {
            Programs = [new HostProgram { Name = "etcd", Unit = "site.etcd.daemon.service" }],
            Health = new HostHealth { Faults = [new HostFault { Program = "kube-proxy", Unit = "stopped.service" }] },
        };

        Assert.Equal((program, unit), RestartCommand.Resolve(typed, machine));
    }

    /// <summary>With the Lease, it could hold up all work on the control plane for as long as the command waits.</summary>
    [Theory]
    [InlineData("etcd"), InlineData("anything")]
    public Task Worker_cannot_get_the_Lease_by_its_report(string claimed) => Scene.Play(async (cluster, run) =>
    {
        run.Report("w0", $"role: Controller, programs: [{{name: {claimed}, unit: kubelet.service}}]");

        await cluster.Run("restart w0 kubelet LOGIN");

        Assert.Null(cluster.Api.Find(Lease.Resource, Kinds.ControlPlaneLease, Kinds.SecretsNamespace));
        await cluster.Run("restart c0 etcd LOGIN");
        Assert.NotNull(cluster.Api.Find(Lease.Resource, Kinds.ControlPlaneLease, Kinds.SecretsNamespace));
    });
}
