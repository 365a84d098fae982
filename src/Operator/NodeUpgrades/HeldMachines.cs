using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Finds the machines whose drain would delete local data. An upgrade leaves them out, and goes on with all others.</summary>
public static class HeldMachines
{
    /// <summary>No event tells that a pod has gone, or has got its annotation.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(1);

    /// <summary>Also those that have not been checked for updates yet, so that their pods are named long before the window.</summary>
    public static IReadOnlyList<HeldMachine> Of(UpgradeSeen seen, UpgradePlan plan)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        var entries = status.Run?.Machines ?? [];
        var notChecked = entries.Where(machine => RunScope.IsTested(spec) && !machine.Checked).Select(machine => machine.Name);
        var cordoned = seen.Cordoned.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        // A machine that has changed cannot be left as it is.
        var changed = entries.Where(machine => machine.Untested).Select(machine => machine.Name)
            .Concat((status.Working ?? []).Where(host => host.Done is [_, ..]).Select(host => host.Name).Where(cordoned.Contains));
        // The pods of a drain were read just now.
        var pods = (seen.Load?.Pods ?? seen.Pods).Where(pod => !cordoned.Contains(pod.Spec?.NodeName ?? ""))
            .Concat(seen.Drains.Where(drain => cordoned.Contains(drain.Key)).SelectMany(drain => drain.Value.Pods));
        var due = plan.Visits.Select(host => host.Metadata.Name).Union(notChecked).Except(changed);
        return Of(spec, due, pods, [.. seen.Nodes.Select(AfterItsTurn)]);

        // The upgrade's own cordons pass, and pods then have a place to go again.
        Node AfterItsTurn(Node node) =>
            cordoned.Contains(node.Metadata.Name) && node.Spec is { } own ? node with { Spec = own with { Unschedulable = false } } : node;
    }

    /// <param name="machines">Those that would be drained.</param>
    public static IReadOnlyList<HeldMachine> Of(
        NodeUpgradeSpec spec, IEnumerable<string> machines, IEnumerable<PlacedPod> pods, IReadOnlyList<Node> nodes)
    {
        var policy = (spec.Drain ?? new DrainSpec()).ToPolicy();
        var byNode = pods.Where(DrainedPods.HasLocalData).ToLookup(pod => pod.Spec?.NodeName, StringComparer.Ordinal);
        return
        [
            .. from name in machines.Where(byNode.Contains).Order(StringComparer.Ordinal)
               let kept = DrainPlan.Of(PodDestinations.Movable(name, byNode[name], nodes), policy).WithData
               where kept.Count > 0
               let sorted = kept.OrderBy(DrainedPods.Name, StringComparer.Ordinal).ToArray()
               select new HeldMachine { Name = name, Pods = DrainedPods.Names(sorted) },
        ];
    }

    /// <summary>The last stage: all else is done.</summary>
    public static StageStep Next(StageView view) => Describe(view.Held, view.Seen.Postponed) is { } message
        ? new StageStep.Watch(new(message, view.Wall + PollInterval)) { AreOthersDone = true }
        : new StageStep.Done();

    /// <summary>Whether an upgrade has nothing left but what is held or postponed.</summary>
    public static bool AreAllThatIsLeft(NodeUpgradeStatus status) =>
        status is { OthersDoneAt: not null, Working: null, Failure: null } && (status.Held is not null || status.Postponed is not null);

    /// <summary>What is left out, and what to set for it.</summary>
    /// <returns>Null when nothing is.</returns>
    public static string? Describe(IReadOnlyList<HeldMachine>? held, string? postponed)
    {
        if (held is not [var first, ..])
        {
            return postponed;
        }

        var others = held.Count == 1 ? "" : $". The same holds for {UpgradeBlockers.List(held.Skip(1).Select(machine => machine.Name))}";
        return Describe(first) + others + (postponed is null ? "" : $". Also, {postponed}");
    }

    public static string Describe(HeldMachine machine) => $"{machine.Name} is left out, because {LocalData.Objection(machine.Pods)}";

    /// <summary>One for all that have not been held before.</summary>
    public static IEnumerable<Notice> Events(IReadOnlyList<HeldMachine>? before, IReadOnlyList<HeldMachine> held)
    {
        HeldMachine[] added = [.. held.ExceptBy((before ?? []).Select(machine => machine.Name), machine => machine.Name)];
        return Describe(added, null) is { } message ? [Notice.Warning(LocalData.Reason, "Upgrade", message)] : [];
    }
}
