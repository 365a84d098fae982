using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Unit.Tests.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>Upgrades where the description of the cluster is missing, or says less than the machines do.</summary>
public sealed class DescribedClusterTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly NodeUpgradeSpec WithEtcd = new() { Version = "v1.36.3", Etcd = "v3.6.16", Acknowledge = ["Backup"] };

    [Fact]
    public void Etcd_on_a_machine_that_is_not_listed_for_it_blocks_its_upgrade_until_that_is_acknowledged()
    {
        Assert.Equal("Etcd/a0", Assert.Single(Blockers(WithEtcd)!).Name);
        Assert.Null(Blockers(WithEtcd with { Acknowledge = ["Backup", "Etcd/a0"] }));
        Assert.Null(Blockers(WithEtcd with { Etcd = null }));

        static IReadOnlyList<UpgradeBlocker>? Blockers(NodeUpgradeSpec spec) =>
            UpgradeDecisions.Decide(Seen(spec, Described.Cluster("c0")) with { Load = new ClusterLoad([], [], []) }, Now).Status.Blockers;
    }

    [Theory]
    [InlineData(false, "Stalled Ready")]
    [InlineData(true, "Ready")]
    public void Blocked_upgrade_is_stalled_unless_it_is_paused(bool paused, string conditions)
    {
        var seen = Seen(WithEtcd with { Paused = paused }, Described.Cluster("c0")) with { Load = new ClusterLoad([], [], []) };

        Assert.Equal(conditions.Split(' '), UpgradeDecisions.Decide(seen, Now).Status.Conditions!.Select(condition => condition.Type));
    }

    [Theory]
    [InlineData("earlier", false)]
    [InlineData("later", true)]
    public void Of_two_blocked_upgrades_the_first_is_stalled(string other, bool isStalled)
    {
        var seen = Seen(WithEtcd, Described.Cluster("c0")) with { Load = new ClusterLoad([], [], []) };
        seen = seen with { Upgrade = Named("in-between"), Others = [Named(other)] };

        Assert.Equal(isStalled, UpgradeDecisions.Decide(seen, Now).Status.Conditions!.Any(condition => condition.Type == "Stalled"));

        static NodeUpgrade Named(string name) => new() { Metadata = new ObjectMeta { Name = name }, Spec = WithEtcd };
    }

    [Fact]
    public void Upgrade_that_orders_its_backup_does_not_look_done()
    {
        var nightly = new EtcdBackup { Spec = new() { Schedule = "0 0 * * *" } };
        var seen = Seen(WithEtcd with { Acknowledge = null }, Described.Cluster("c0")) with { Backups = [nightly] };

        var decision = UpgradeDecisions.Decide(seen, Now);

        Assert.IsType<UpgradeEffect.RequestRun>(decision.Effect);
        Assert.Equal("False", Assert.Single(decision.Status.Conditions!).Status);
    }

    [Fact]
    public void Nothing_begins_without_a_description()
    {
        var seen = Seen(WithEtcd, null);

        var decision = UpgradeDecisions.Decide(seen, Now);

        Assert.Equal((null, Now + HostReader.MaxAge, UpgradePhase.ControlPlane), (decision.Effect, decision.WakeAt, decision.Status.Phase));
        Assert.Equal(seen.ClusterUnknown, Assert.Single(decision.Status.Conditions!).Message);
    }

    [Fact]
    public void Task_that_has_begun_keeps_the_Lease_without_a_description()
    {
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0" },
            Spec = new HostTaskSpec { Holder = "an earlier operator" },
            Status = new HostTaskStatus { State = HostTaskState.Running },
        };

        Assert.IsType<MachineEffect.AcquireLock>(UpgradeDecisions.Decide(Seen(WithEtcd, null) with { Tasks = [task] }, Now).Effect);
    }

    [Fact]
    public void Worker_that_is_upgraded_takes_pods_again_without_a_description()
    {
        var node = new Node
        {
            Metadata = new ObjectMeta { Name = "a0", Annotations = new Dictionary<string, string> { [Kinds.UpgradeAnnotation] = "next" } },
            Status = new NodeStatus { Ready = true, NodeInfo = new NodeSystemInfo { KubeletVersion = "v1.36.3" } },
        };
        var seen = Seen(WithEtcd, null) with { Nodes = [node], Drains = new Dictionary<string, Drain> { ["a0"] = new([], null, []) } };

        Assert.IsType<UpgradeEffect.Uncordon>(UpgradeDecisions.Decide(seen, Now).Effect);
    }

    private static UpgradeSeen Seen(NodeUpgradeSpec spec, RecordedCluster? cluster)
    {
        var hosts = HostFilter.Apply([Machine("c0", "kube-apiserver"), Machine("a0", "kubelet")], cluster);
        var upgrade = new NodeUpgrade { Metadata = new ObjectMeta { Name = "next" }, Spec = spec };
        return new UpgradeSeen(upgrade, [], hosts.All, [], [], new Dictionary<string, Drain>(), [], false)
        {
            ClusterUnknown = hosts.ClusterUnknown,
            UnlistedEtcd = hosts.UnlistedEtcd,
        };
    }

    private static Host Machine(string name, string program) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            ReportedAt = Now,
            Programs = [new() { Name = program, Unit = "a.service", Version = "1.36.3" }, new() { Name = "etcd", Unit = "etcd.service", Version = "3.6.15" }],
        },
    };
}
