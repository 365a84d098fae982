using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class SettingsGateTests
{
    private const string Gate = "FeatureGate/kubelet/Old";

    private static readonly DateTimeOffset Now = new(2027, 1, 4, 12, 0, 0, TimeSpan.Zero);

    private readonly List<string> _asked = [];
    private Host[] _hosts = [Machine("c0", "kube-apiserver"), Machine("w0", "kubelet"), Machine("w1", "kubelet", "Old=true")];

    private NodeUpgrade _upgrade = new()
    {
        Metadata = new ObjectMeta { Name = "next", Uid = "1", Generation = 1 },
        Spec = new NodeUpgradeSpec { Version = "v1.37.1", Via = ["v1.36.3"], Acknowledge = ["StoredObjects"] },
    };

    private string? Failure { get; set; }

    [Fact]
    public void No_apiserver_changes_until_a_refused_setting_is_gone()
    {
        Assert.Null(RunUntilChange());
        Assert.Equal(["c0 v1.36.3 v1.37.1", "w0 v1.36.3 v1.37.1", "w1 v1.36.3 v1.37.1"], _asked);
        Assert.Equal((Gate, UpgradePhase.Checking), (Assert.Single(_upgrade.Status.Blockers!).Name, _upgrade.Status.Phase));

        _hosts = [.. _hosts[..2], Machine("w1", "kubelet")];

        Assert.Equal("kube-apiserver.service", RunUntilChange()?.Upgrade?.Unit);
        Assert.Equal(["w1 v1.36.3 v1.37.1"], _asked[3..]);
        Assert.Null(_upgrade.Status.Settings);
    }

    [Fact]
    public void Acknowledged_finding_blocks_no_more()
    {
        Assert.Null(RunUntilChange());

        _upgrade = _upgrade with { Spec = _upgrade.Spec with { Acknowledge = ["StoredObjects", Gate] } };

        Assert.NotNull(RunUntilChange()?.Upgrade);
    }

    [Fact]
    public void Question_that_has_failed_is_no_answer()
    {
        Failure = "No space left on device";

        Assert.Null(RunUntilChange());
        Assert.Equal(["Untried/c0", "Untried/w0", "Untried/w1"], _upgrade.Status.Blockers!.Select(blocker => blocker.Name));
    }

    [Fact]
    public void Paused_machine_is_waited_for()
    {
        _hosts[2] = _hosts[2] with { Spec = new HostSpec { Paused = true } };

        Assert.Null(RunUntilChange());
        Assert.Contains(_upgrade.Status.Conditions!, one => one.Message.Contains("'Untried/w1'", StringComparison.Ordinal));
    }

    private static Host Machine(string name, string program, string gates = "") => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = program == "kubelet" ? HostRole.Worker : HostRole.Controller,
            ReportedAt = Now,
            Programs =
            [
                new HostProgram
                {
                    Name = program,
                    Unit = program + ".service",
                    Version = "1.35.4",
                    Flags = new Dictionary<string, string> { ["feature-gates"] = gates },
                },
            ],
        },
    };

    /// <returns>The first task that is no question; null when the upgrade waits.</returns>
    private HostTaskSpec? RunUntilChange()
    {
        HostTask[] tasks = [];
        Node[] nodes = [.. _hosts[1..].Select(host => new Node { Metadata = host.Metadata, Status = new NodeStatus { Ready = true } })];
        for (var round = 0; round < 30; round++)
        {
            var seen = new UpgradeSeen(
                _upgrade, [], _hosts, nodes, tasks, new Dictionary<string, Drain>(), [ModelBackup.Fresh(Now)], HasTurn: true);
            var decision = UpgradeDecisions.Decide(seen, Now);
            _upgrade = _upgrade with { Status = decision.Status };
            var effects = (decision.Effect as UpgradeEffect.Several)?.Effects ?? [decision.Effect!];
            var orders = effects.OfType<MachineEffect.Order>().ToArray();
            if (orders.FirstOrDefault(order => order.Spec.TrySettings is null) is { } change)
            {
                return change.Spec;
            }

            tasks = [.. orders.Select(Answer)];
        }

        return null;
    }

    private HostTask Answer(MachineEffect.Order order)
    {
        _asked.Add(string.Join(' ', [order.Host.Metadata.Name, .. order.Spec.TrySettings!.Releases]));
        var isRefused = order.Host.Status.Programs![0].Flags!["feature-gates"].Length > 0;
        var result = new SettingsResult { Findings = isRefused ? [new RehearsalFinding { Name = Gate, Message = "refused" }] : [] };
        return new HostTask
        {
            Metadata = new ObjectMeta { Name = order.Host.Metadata.Name, CreationTimestamp = Now },
            Spec = order.Spec,
            Status = Failure is not null
                ? new HostTaskStatus { State = HostTaskState.Failed, Message = Failure, CompletedAt = Now }
                : new HostTaskStatus { State = HostTaskState.Succeeded, Settings = result, CompletedAt = Now },
        };
    }
}
