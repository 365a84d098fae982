using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Display;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Upgrades: how far each is, and what it cost the clients.</summary>
internal static class UpgradeSection
{
    private const int MostMachines = 10;

    public static Html Of(ClusterView view, int most)
    {
        var upgrades = view.Objects.NodeUpgrades;
        var html = Parts.Lack(upgrades, "upgrades", "There is no upgrade. See which releases can follow:", "daytwo upgrade plan") ?? new Html();
        // What is under way first, then the last that were done.
        foreach (var upgrade in upgrades.Items
            .OrderBy(UpgradeCompletion.IsComplete)
            .ThenByDescending(upgrade => upgrade.Status.CompletedAt ?? upgrade.Metadata.CreationTimestamp)
            .Take(most))
        {
            html.Card(view, nameof(NodeUpgrade), upgrade.Metadata.Name, State(view, upgrade), Progress(view, upgrade));
        }

        return html.More(upgrades.Items.Count - most, "kubectl get nodeupgrades");
    }

    public static Html State(ClusterView view, NodeUpgrade upgrade) => upgrade switch
    {
        _ when upgrade.IsComplete() => Show.Good("Complete"),
        { Status.Failure: not null } => Show.Bad("Stopped"),
        { Status.Trial.Fault: not null } => Show.Bad("Trial failed"),
        _ when view.NeedsAttention(nameof(NodeUpgrade), upgrade.Metadata.Name) => Show.Bad("Blocked"),
        { Status.Phase: UpgradePhase.Undone } => Show.Neutral("Undone"),
        { Status.Phase: UpgradePhase.Trial } => Show.Busy("On trial"),
        { Spec.Paused: true } => Show.Neutral("Paused"),
        _ => IsMoving(view, upgrade) ? Show.Busy("In progress") : Show.Neutral("Waiting"),
    };

    public static Html Progress(ClusterView view, NodeUpgrade upgrade)
    {
        var status = upgrade.Status;
        var html = Html.From($"<progress max=\"{Math.Max(1, status.Hosts ?? 0)}\" value=\"{status.Upgraded ?? 0}\"></progress><ol class=\"steps\">");
        var phases = PhasesOf(upgrade);
        foreach (var phase in phases)
        {
            var seconds = status.Parts?.FirstOrDefault(part => part.Name == phase)?.Seconds;
            html.Add($"<li class=\"{Step(view, upgrade, phase, phases)}\">{(phase == UpgradePhase.ControlPlane ? "Control plane" : phase.ToString())}")
                .Add($"{(seconds is { } took ? $", {Human.Duration(TimeSpan.FromSeconds(took))}" : "")}</li>");
        }

        html.Add($"</ol>").Append(Parts.Facts(
            ("Kubernetes", new[] { status.Run?.Version, upgrade.Spec.Version }.FirstOrDefault(version => version is [_, ..])),
            ("Current step", status.Target),
            ("Trial ends", Show.Relative(status.Trial?.EndsAt)),
            ("System updates", upgrade.Spec.System?.Updates.ToString()),
            ("Next run", Show.Relative(RunSchedule.NextRunAt(upgrade.Spec, status))),
            ("Upgraded", status.Hosts is { } hosts ? $"{status.Upgraded ?? 0} of {Human.Count(hosts, "machine")}" : null),
            ("Began", Show.Relative(status.StartedAt)),
            ("Finished", Show.Relative(status.CompletedAt)),
            ("API availability", status.Probe is { } probe ? Requests(probe) : null)));
        if (upgrade.IsComplete() || view.NeedsAttention(nameof(NodeUpgrade), upgrade.Metadata.Name))
        {
            return html;
        }

        foreach (var host in (status.Working ?? []).Take(MostMachines))
        {
            html.Add($"<p class=\"working\">{view.MachineLink(host.Name)} {host.Message}</p>");
        }

        return html.Append(ObjectParts.Waiting(status.Conditions));
    }

    private static UpgradePhase[] PhasesOf(NodeUpgrade upgrade)
    {
        var stages = UpgradeStages.Of(new NodeUpgrade { Spec = upgrade.Spec });
        var phases = stages.Select(stage => stage.Phase).OfType<UpgradePhase>().Distinct();
        // Every upgrade has the stage of a rehearsal, which also follows one that an edit has taken from the spec.
        return [.. phases.Where(phase => phase != UpgradePhase.Rehearsing || upgrade.Spec.Rehearse == true), UpgradePhase.Complete];
    }

    private static bool IsMoving(ClusterView view, NodeUpgrade upgrade) =>
        view.Report.UnderWay.Any(work => work.Running && work.Name == $"{nameof(NodeUpgrade)} {upgrade.Metadata.Name}");

    private static string Step(ClusterView view, NodeUpgrade upgrade, UpgradePhase phase, UpgradePhase[] phases) => upgrade.Status switch
    {
        _ when upgrade.IsComplete() => "done",
        { Phase: { } current } when Array.IndexOf(phases, phase) < Array.IndexOf(phases, current) => "done",
        var status when phase != status.Phase => "",
        { Failure: not null } => "stopped",
        _ => IsMoving(view, upgrade) ? "now" : "",
    };

    private static string Requests(UpgradeProbe probe)
    {
        if (probe.Message is { } uncounted)
        {
            return uncounted;
        }

        var text = $"{Human.Count(probe.Failed)} of {Human.Count(probe.Requests)} requests failed.";
        if (probe is { LongestGap: { } gap, Failed: > 0 })
        {
            text += $" The longest gap was {Human.Duration(gap)}.";
        }

        return probe.Restarts > 0 ? text + " None were counted while the operator restarted." : text;
    }
}
