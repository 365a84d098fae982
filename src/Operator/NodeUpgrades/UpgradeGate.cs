using Daytwo.AgentApi.Upgrades;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Says what keeps an upgrade from its next step, whichever stage that is of.</summary>
public static class UpgradeGate
{
    /// <summary>What runs in the cluster is looked at again so often before an upgrade begins.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    /// <returns>The step, or what stands in its place.</returns>
    public static StageStep Admit(StageView view, StageStep step, IReadOnlyList<Blocker> blockers)
    {
        if (view.Work.Failure is not null)
        {
            return new StageStep.Failed();
        }

        if (step.GoesAlone && view.Work.Names.Count > 0)
        {
            step = new StageStep.Wait();
        }

        // An undo waits for no window, pause or other operation, and least of all for a healthy control plane.
        return !TrialCourse.GoesBack(view.Status.Trial) && Hold(view, step, blockers) is { } hold ? new StageStep.Wait(hold) : step;
    }

    /// <summary>Why the plan cannot be followed, or cannot be taken for finished; null when it can.</summary>
    public static GateHold? PlanHold(StageView view)
    {
        if (view.Seen.ClusterUnknown is { } why)
        {
            return new GateHold(why, view.Wall + HostReader.MaxAge);
        }

        if ((TrialCourse.Refusal(view.Seen, view.Plan) ?? view.Plan.Refusal?.ToString()) is { } refusal)
        {
            return new GateHold(refusal);
        }

        // What it runs is unknown, and may be older than everything else.
        return view.Seen.Hosts.FirstOrDefault(host => host.Status.ReportedAt is null)?.Health(view.Wall).Trouble is { } unknown
            ? new GateHold(unknown)
            : null;
    }

    /// <summary>Whether a new upgrade would wait for this one. One that repeats holds up others only while it runs.</summary>
    public static bool ComesFirst(NodeUpgrade upgrade) =>
        upgrade.Spec.Repeat != true && !upgrade.IsComplete() && !TrialCourse.IsUndone(upgrade);

    /// <summary>An unfinished upgrade that comes before this one; null when there is none.</summary>
    public static NodeUpgrade? Earlier(UpgradeSeen seen) => seen.Others
        // An older one that was edited waits for the trial of this one.
        .Where(_ => seen.Hosts.OpenTrial() is not { } open || open.Id != seen.Upgrade.Status.Trial?.Id)
        .Where(ComesFirst)
        .FirstOrDefault(other => seen.Upgrade.Spec.Repeat == true
            ? other.Status.StartedAt is not null && !seen.Cordoned.Any() && !MayOvertake(seen.Upgrade, other)
            : IsBefore(other, seen.Upgrade));

    /// <summary>A held machine must not keep packages from all others. A release would be taken back by the earlier upgrade.</summary>
    private static bool MayOvertake(NodeUpgrade repeating, NodeUpgrade earlier) =>
        repeating.Spec.Version.Length == 0 && HeldMachines.AreAllThatIsLeft(earlier.Status);

    private static GateHold? Hold(StageView view, StageStep step, IReadOnlyList<Blocker> blockers)
    {
        var hold = PlanHold(view);
        if (hold is not null || step is StageStep.Watch)
        {
            return hold;
        }

        return OtherUpgrade(view.Seen)
            ?? (step.OnlyAsks ? null : Blocked(view, blockers))
            ?? view.Seen.Gate.Decide(Request(view), view.Seen.Hosts, view.Wall);
    }

    private static GateHold? OtherUpgrade(UpgradeSeen seen)
    {
        // This one would uncordon it, whether it works or not.
        if (seen.Others.FirstOrDefault(other => other.Spec.Repeat == true && !seen.Cordoned.Any() && Keeps(other, seen)) is { } keeper)
        {
            return new GateHold($"NodeUpgrade {keeper.Metadata.Name} keeps a worker cordoned: let it finish, or delete it");
        }

        return Earlier(seen) is { } earlier
            ? new GateHold($"NodeUpgrade {earlier.Metadata.Name} comes first: wait for it, or delete it")
            : null;
    }

    private static GateHold? Blocked(StageView view, IReadOnlyList<Blocker> blockers)
    {
        if (view.Spec.Paused || blockers is not [var blocker, ..])
        {
            return null;
        }

        var more = blockers.Count == 1 ? "" : $" (and {blockers.Count - 1} more in status.blockers)";
        if (view.Status.Rehearsal is { Result.Findings: { } found } rehearsal && found.Any(finding => finding.Name == blocker.Reason))
        {
            more += $". That is in the snapshot {rehearsal.Snapshot}, so run 'daytwo backup now' after a repair";
        }

        return new GateHold($"{blocker}{more}. To start anyway, add '{blocker.Reason}' to spec.acknowledge", view.Wall + PollInterval);
    }

    private static GateRequest Request(StageView view)
    {
        // Nothing is prepared for a machine that could not take its turn afterwards.
        var next = view.NextInControlPlane;
        // A fixed package may be what a server needs that the last one has broken.
        var broken = view.Seen.Hosts.FirstOrDefault(host => HostOrders.NeedsTurn(host) && view.Turns.IsUntested(host.Metadata.Name));
        return new GateRequest(OperationKind.Upgrade, Operations.NameOf(view.Seen.Upgrade))
        {
            IsPaused = view.Spec.Paused,
            Window = view.Spec.Window,
            NeedsControlPlane = true,
            Machine = next ?? broken,
            MayCure = next is null && broken is not null,
        };
    }

    private static bool Keeps(NodeUpgrade other, UpgradeSeen seen) => (seen with { Upgrade = other }).Cordoned.Any();

    private static bool IsBefore(NodeUpgrade one, NodeUpgrade other) =>
        (one.Metadata.CreationTimestamp, one.Metadata.Name).CompareTo((other.Metadata.CreationTimestamp, other.Metadata.Name)) < 0;
}
