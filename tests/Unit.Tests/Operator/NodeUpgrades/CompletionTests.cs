using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class CompletionTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 4, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("v1.36.3", true), InlineData("v1.35.4", false)]
    public void Upgrade_is_complete_only_if_the_Node_agrees_with_the_report(string shown, bool isComplete) =>
        Assert.Equal(isComplete, Decide(new NodeUpgrade { Spec = Spec() }, "1.36.3", shown).Phase == UpgradePhase.Complete);

    [Theory]
    [InlineData("1.36.3", true), InlineData("1.35.4", false)]
    public void Failure_of_a_machine_that_is_left_out_stays_until_it_has_the_release(string release, bool isComplete)
    {
        var failed = new NodeUpgradeStatus { Retrying = [new UpgradeFailure { Host = "w0", Message = "it broke" }] };

        var status = Decide(new NodeUpgrade { Spec = Spec() with { Hosts = ["c0"] }, Status = failed }, release, "v" + release);

        Assert.Equal((isComplete, isComplete), (status.Phase == UpgradePhase.Complete, status.Retrying is null));
    }

    private static NodeUpgradeSpec Spec() => new() { Version = "v1.36.3" };

    private static NodeUpgradeStatus Decide(NodeUpgrade upgrade, string reported, string shown)
    {
        Host[] hosts = [Machine("c0", HostRole.Controller, "kube-apiserver", "1.36.3"), Machine("w0", HostRole.Worker, "kubelet", reported)];
        var status = new NodeStatus { Ready = true, NodeInfo = new NodeSystemInfo { KubeletVersion = shown } };
        Node[] nodes = [new Node { Metadata = hosts[1].Metadata, Status = status }];
        upgrade = upgrade with { Metadata = new ObjectMeta { Name = "next", Generation = 2 } };
        var seen = new UpgradeSeen(upgrade, [], hosts, nodes, [], new Dictionary<string, Drain>(), [], HasTurn: true);
        return UpgradeDecisions.Decide(seen, Now).Status;
    }

    private static Host Machine(string name, HostRole role, string program, string version) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = role,
            ReportedAt = Now,
            Programs = [new HostProgram { Name = program, Unit = program + ".service", Version = version }],
        },
    };
}
