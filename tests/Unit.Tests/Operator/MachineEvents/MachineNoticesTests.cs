using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.MachineEvents;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.MachineEvents;

public sealed class MachineNoticesTests
{
    public static TheoryData<HostTaskSpec, string, string, string> Tasks => new()
    {
        { new HostTaskSpec { Restart = new RestartOrder { Unit = "kubelet.service" } }, "ServiceRestarted", "RestartFailed", "RestartKubelet" },
        { new HostTaskSpec { Reboot = new RebootOrder { BootID = "1" } }, "MachineRestarted", "RestartFailed", "Reboot" },
        { new HostTaskSpec { Upgrade = new UpgradeOrder { Unit = "kube-proxy.service" } }, "ProgramUpgraded", "UpgradeFailed", "UpgradeKubeProxy" },
        { new HostTaskSpec { Swap = new SwapOrder { Unit = "etcd.service" } }, "ProgramUpgraded", "UpgradeFailed", "UpgradeEtcd" },
        { new HostTaskSpec { Plugins = new PluginOrder { Version = "v1.9.0" } }, "ProgramUpgraded", "UpgradeFailed", "UpgradePlugins" },
        { new HostTaskSpec { Renew = new RenewOrder { Certificates = ["/a.pem"] } }, "CertificatesRenewed", "RenewalFailed", "Renew" },
        { new HostTaskSpec { Drill = new DrillOrder { Snapshot = "s" } }, "DrillSucceeded", "DrillFailed", "Drill" },
        {
            new HostTaskSpec { Authority = new AuthorityOrder { Name = AuthorityName.Etcd, Step = AuthorityStep.Trust } },
            "AuthorityChanged", "AuthorityFailed", "EtcdTrust"
        },
    };

    [Theory]
    [MemberData(nameof(Tasks))]
    public void Task_that_ended_says_what_became_of_it(HostTaskSpec spec, string done, string failed, string action)
    {
        Assert.Equal(Notice.Normal(done, action, "why"), MachineNotices.Of(Task(spec, HostTaskState.Succeeded)));
        Assert.Equal(Notice.Warning(failed, action, "why"), MachineNotices.Of(Task(spec, HostTaskState.Failed)));
        Assert.Null(MachineNotices.Of(Task(spec, HostTaskState.Running)));
        Assert.Null(MachineNotices.Of(Task(spec, null)));
    }

    [Fact]
    public void Worker_says_for_which_upgrade_its_pods_leave_and_when_they_may_come_back()
    {
        var (usual, draining) = (new Node(), Draining("v1.36.3"));

        Assert.Equal("Draining: NodeUpgrade v1.36.3 moves its pods elsewhere", Text(MachineNotices.Of(usual, draining)));
        Assert.Null(MachineNotices.Of(draining, draining));
        Assert.Equal("DrainEnded: NodeUpgrade v1.36.3 no longer keeps pods away", Text(MachineNotices.Of(draining, usual)));
    }

    [Fact]
    public void Worker_of_a_pool_says_that_it_ends_once()
    {
        var claim = new NodeClaim { Spec = new NodeClaimSpec { Pool = "spot" } };
        var ending = claim with { Metadata = new ObjectMeta { DeletionTimestamp = DateTimeOffset.UnixEpoch } };

        Assert.Equal("Draining: NodePool spot moves its pods elsewhere, and then terminates the machine", Text(MachineNotices.Of(claim, ending)));
        Assert.Null(MachineNotices.Of(ending, ending));
    }

    [Fact]
    public void Machine_that_stops_an_upgrade_says_so_once()
    {
        var upgrade = new NodeUpgrade { Metadata = new ObjectMeta { Name = "next" } };
        var stopped = upgrade with { Status = new NodeUpgradeStatus { Failure = new UpgradeFailure { Host = "w1", Message = "1 pod is left" } } };

        var (machine, notice) = MachineNotices.Of(upgrade, stopped)!.Value;

        Assert.Equal("w1", machine);
        Assert.Equal("UpgradeStopped: NodeUpgrade next has stopped: 1 pod is left", Text(notice));
        Assert.Null(MachineNotices.Of(stopped, stopped));
        Assert.Null(MachineNotices.Of(stopped, upgrade));
    }

    private static string? Text(Notice? notice) => notice is null ? null : $"{notice.Reason}: {notice.Note}";

    private static HostTask Task(HostTaskSpec spec, HostTaskState? state) =>
        new() { Spec = spec, Status = new HostTaskStatus { State = state, Message = "why" } };

    private static Node Draining(string upgrade) =>
        new() { Metadata = new() { Annotations = new Dictionary<string, string> { [Daytwo.Crds.Kinds.UpgradeAnnotation] = upgrade } } };
}
