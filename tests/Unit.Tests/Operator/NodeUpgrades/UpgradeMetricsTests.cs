using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class UpgradeMetricsTests
{
    private static readonly NodeUpgradeStatus Waiting = new()
    {
        Conditions = [new Condition { Type = "Ready", Status = "False", Reason = "Waiting", Message = "because" }],
    };

    private static readonly NodeUpgradeStatus Blocked = Waiting with { Blockers = [new UpgradeBlocker { Name = "budget" }] };

    [Fact]
    public void Upgrade_that_only_a_person_can_start_is_blocked()
    {
        var window = new MaintenanceWindow();

        Assert.Equal(1, Shown(new NodeUpgradeSpec(), Waiting));
        Assert.Equal(0, Shown(new NodeUpgradeSpec { Window = window }, Waiting));
        Assert.Equal(0, Shown(new NodeUpgradeSpec(), Waiting, new NodeUpgrade()));
        Assert.Equal(1, Shown(new NodeUpgradeSpec { Window = window }, Blocked));
        Assert.Equal(0, Shown(new NodeUpgradeSpec { Paused = true }, Blocked));
        Assert.Equal(0, Shown(new NodeUpgradeSpec(), Waiting with { StartedAt = DateTimeOffset.UnixEpoch }));
        Assert.Equal(0, Shown(new NodeUpgradeSpec(), Waiting with { Failure = new UpgradeFailure() }));
        Assert.Equal(0, Shown(new NodeUpgradeSpec(), new NodeUpgradeStatus()));
    }

    [Fact]
    public void Rehearsal_without_a_result_blocks_also_while_it_is_tried_again()
    {
        var status = new NodeUpgradeStatus { Phase = UpgradePhase.Rehearsing, Rehearsal = new() { Error = "the store lacks it" } };

        Assert.Equal(1, Shown(new NodeUpgradeSpec(), status));
    }

    [Fact]
    public void Trial_is_blocked_only_when_its_commit_is()
    {
        var trial = Waiting with { Phase = UpgradePhase.Trial, StartedAt = DateTimeOffset.UnixEpoch };

        Assert.Equal(0, Shown(new NodeUpgradeSpec(), trial));
        Assert.Equal(1, Shown(new NodeUpgradeSpec(), trial with { Blockers = Blocked.Blockers }));
        Assert.Equal(0, Shown(new NodeUpgradeSpec { Paused = true }, trial with { Blockers = Blocked.Blockers }));
    }

    [Fact]
    public void Upgrade_is_blocked_once_only_held_machines_are_left()
    {
        var held = Waiting with { StartedAt = DateTimeOffset.UnixEpoch, Held = [new() { Name = "w0" }] };
        var weekly = new NodeUpgradeSpec { Window = new MaintenanceWindow() };

        Assert.Equal(0, Shown(weekly, held));
        Assert.Equal(1, Shown(weekly, held with { OthersDoneAt = DateTimeOffset.UnixEpoch }));
    }

    [Theory]
    [InlineData("a-repeating-one", true), InlineData("z-later-one", false)]
    public void Upgrade_that_holds_nothing_up_excuses_nothing(string name, bool repeats)
    {
        var other = new NodeUpgrade { Metadata = new ObjectMeta { Name = name }, Spec = new NodeUpgradeSpec { Repeat = repeats } };

        Assert.Equal(1, Shown(new NodeUpgradeSpec(), Waiting, other));
    }

    private static double Shown(NodeUpgradeSpec spec, NodeUpgradeStatus status, params NodeUpgrade[] others)
    {
        var registry = new MetricsRegistry();
        var upgrade = new NodeUpgrade { Metadata = new ObjectMeta { Name = "next" }, Spec = spec };
        var seen = new UpgradeSeen(upgrade, others, [], [], [], new Dictionary<string, Drain>(), [], false);

        new UpgradeMetrics(registry).Show(seen, status);

        return registry.Gauge("daytwo_nodeupgrade_blocked", "", "name").With("next").Value;
    }
}
