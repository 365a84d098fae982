using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>Lets the canaries go first, and the other machines only when the canaries still work after their soak.</summary>
internal static class CanaryStage
{
    public static StageStep Next(StageView view)
    {
        var (turns, canaries) = (view.Turns, Canaries(view));
        if (turns.Waiting.Count == 0)
        {
            return new StageStep.Done();
        }

        Host[] waiting = [.. turns.Waiting.Where(host => canaries.Contains(host.Metadata.Name))];
        if (waiting.Length > 0)
        {
            return turns.Begin(waiting);
        }

        var mustWait = turns.Busy.Any(name => canaries.Contains(name) || turns.IsUntested(name) || turns.IsServer(name));
        return mustWait ? new StageStep.Wait() : Soak(view);
    }

    /// <summary>When the canaries were done; null before, and where there are none.</summary>
    public static DateTimeOffset? DoneAt(StageView view)
    {
        if (Canaries(view) is not [_, ..] canaries || view.Plan.ControlPlane.Count > 0 || view.Turns.Unfinished.Any(canaries.Contains))
        {
            return null;
        }

        // A soak goes on while a changed spec is checked.
        var known = view.Status.CanaryDoneAt;
        return known is null && RunChecks.AreDone(view.Seen.Upgrade) ? ApiTime.Of(view.Wall) : known;
    }

    /// <summary>While all canaries are held, another machine goes first, so that the rest neither wait nor go untried.</summary>
    /// <returns>Null when none is needed.</returns>
    public static string? StandIn(StageView view)
    {
        if (view.Spec.Canary is not { } canary)
        {
            return null;
        }

        var (known, turns) = (view.Status.StandIn, view.Turns);
        var hasBegun = view.Plan.Hosts.Except(turns.Waiting).Any(host => host.Metadata.Name == known) && !IsHeld(view, known!);
        if (hasBegun)
        {
            return known;
        }

        if (!canary.Hosts.All(name => IsHeld(view, name)) || !RunChecks.AreDone(view.Seen.Upgrade))
        {
            return null;
        }

        // In the order of an upgrade. One that has failed its test goes first there, too.
        return turns.Due
            .OrderByDescending(host => turns.IsUntested(host.Metadata.Name))
            .ThenBy(host => (turns.IsServer(host.Metadata.Name), host.Status.Role == HostRole.Balancer))
            .FirstOrDefault()?.Metadata.Name;
    }

    private static string[] Canaries(StageView view) =>
        [.. (view.Spec.Canary?.Hosts ?? []).Where(name => !IsHeld(view, name)).Append(StandIn(view)).OfType<string>().Distinct()];

    private static bool IsHeld(StageView view, string name) => view.Held.Any(machine => machine.Name == name);

    private static StageStep Soak(StageView view)
    {
        var canaries = Canaries(view);
        if (view.Spec.Canary?.Soak is not { } soak || DoneAt(view)?.AddSafely(soak) is not { } end)
        {
            return new StageStep.Done();
        }

        if (end > view.Wall)
        {
            var state = RunScope.IsTested(view.Spec) ? "is done, and the other machines" : "runs the release, and the other workers";
            return StageStep.WaitFor($"{string.Join(", ", canaries)} {state} start at {end:yyyy-MM-dd'T'HH:mm:ss'Z'} (spec.canary.soak)", end);
        }

        var due = canaries.Where(name => view.Status.Run.Machine(name)?.TestedAt < ApiTime.Of(end));
        if (view.Seen.Hosts.IntersectBy(due, host => host.Metadata.Name).FirstOrDefault() is not { } canary)
        {
            return new StageStep.Done();
        }

        return MachineVisit.Obstacle(canary, view.Status.Run, view.Wall) is { } obstacle
            ? StageStep.WaitFor($"a canary cannot be tested after its soak: {obstacle}")
            : StageStep.Do(MachineVisit.Of(view.Seen, canary, new UpgradingHost()).TestOrder());
    }
}
