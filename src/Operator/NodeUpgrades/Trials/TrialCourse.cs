using Daytwo.AgentApi.Checking;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Scheduling;
using Daytwo.Releases;

namespace Daytwo.Operator.NodeUpgrades.Trials;

/// <summary>Decides the stage of a trial.</summary>
/// <remarks>The machines have the last word: they can go back without the API, and a restore brings back an old status.</remarks>
public static class TrialCourse
{
    /// <summary>On a NodeUpgrade: <c>undo/ID</c> or <c>commit/ID</c>. With the id, a wish does not outlast its trial.</summary>
    public const string Annotation = "daytwo.dev/trial";
    public const string Undo = "undo";
    public const string Commit = "commit";

    public static bool IsOpen(UpgradeTrial? trial) => trial is { Stage: not (TrialStage.Committed or TrialStage.Undone) };

    public static bool GoesBack(UpgradeTrial? trial) => trial is { Stage: TrialStage.Undoing or TrialStage.Undone };

    /// <summary>Whether its stage says more about an upgrade than the number of upgraded machines does.</summary>
    public static bool ShowsProgress(UpgradeTrial trial) => trial.Stage is not (TrialStage.Starting or TrialStage.Committed);

    /// <summary>The value of the annotation. After a failed step it also names that failure, which asks for one more try.</summary>
    public static string Request(string wish, NodeUpgrade upgrade) =>
        FailedAt(upgrade.Status) is { } time ? $"{wish}/{upgrade.Status.Trial?.Id}/{time}" : $"{wish}/{upgrade.Status.Trial?.Id}";

    public static bool IsAskedTo(string wish, NodeUpgrade upgrade) =>
        Requested(upgrade) is [var asked, var id, ..] && asked == wish && id == upgrade.Status.Trial?.Id;

    public static bool IsAskedToRetry(NodeUpgrade upgrade) => Requested(upgrade) is [_, _, var time] && time == FailedAt(upgrade.Status);

    /// <summary>Whether an upgrade rests until its spec changes.</summary>
    public static bool IsUndone(NodeUpgrade upgrade) =>
        upgrade.Status.Trial is { Stage: TrialStage.Undone } trial && trial.Generation == upgrade.Metadata.Generation;

    /// <summary>No emulation ends before all machines have reported that they are prepared.</summary>
    public static bool CanBeUndone(UpgradeTrial trial, IEnumerable<Host> hosts) =>
        trial.Stage is TrialStage.Starting or TrialStage.Running || In(HostTrialState.Running, trial, hosts) is not null;

    /// <returns>The first machine that reports this of the trial; null when none does.</returns>
    public static Host? In(HostTrialState state, UpgradeTrial trial, IEnumerable<Host> hosts) => hosts
        .Where(host => host.Status.Trial?.Id == trial.Id && host.Status.Trial.State == state)
        .MinBy(host => (host.Status.Trial!.Fault is null, host.Metadata.Name));

    /// <summary>The status to decide from.</summary>
    public static NodeUpgradeStatus Refresh(UpgradeSeen seen, DateTimeOffset wall)
    {
        var status = seen.Upgrade.Status;
        if (seen.ClusterUnknown is not null || IsUndone(seen.Upgrade))
        {
            return status;
        }

        var trial = Adopted(seen) ?? Own(seen, status.Trial, wall);
        trial = trial is null ? null : Advance(seen, trial, wall);
        var turnsBack = GoesBack(trial) && status.Trial?.Stage != trial!.Stage;
        return status with { Trial = trial, Failure = turnsBack || IsAskedToRetry(seen.Upgrade) ? null : status.Failure };
    }

    /// <returns>Why the spec does not fit the machines' trial, or cannot have one; null when all is well.</returns>
    public static string? Refusal(UpgradeSeen seen, UpgradePlan plan)
    {
        var (spec, trial) = (seen.Upgrade.Spec, seen.Upgrade.Status.Trial);
        if (seen.Hosts.OpenTrial() is { } open && (open.Id == trial?.Id ? open.To != spec.Version : spec.Version.Length > 0))
        {
            return open.Id == trial?.Id
                ? $"spec.version: {open.To} is on trial. Write that again, or go back to {open.From} with 'daytwo upgrade undo'"
                : TrialText.Blocking(open);
        }

        if (spec.Trial is not null && seen.Hosts.ObjectionTo(Jobs.Trial) is { } unbuilt)
        {
            return $"spec.trial: {unbuilt}";
        }

        // It may have been waiting behind the trial, to follow it.
        var isMinorUpgrade = plan.ControlPlane.Any(part => part.Program == "kube-apiserver" && part.Running.Minor < part.Target.Minor);
        var undone = seen.Others.Where(other => GoesBack(other.Status.Trial))
            .FirstOrDefault(other => RunScope.Parse(other.Status.Trial!.To)?.Minor == plan.Target?.Minor);
        if (spec.Trial is null && isMinorUpgrade && undone is not null)
        {
            return $"the trial of {undone.Status.Trial!.To} was undone, and this upgrade has no way back: add spec.trial, or delete "
                + $"NodeUpgrade {undone.Metadata.Name} to go ahead";
        }

        var oldest = plan.ControlPlane.Where(part => part.Program == "kube-apiserver").Min(part => part.Running);
        if (spec.Trial is not null && isMinorUpgrade && KubernetesReleases.ObjectionToTrial(oldest?.ToString()) is { } tooOld)
        {
            return $"spec.trial: {tooOld}";
        }

        return spec.Trial is not null && trial?.To != spec.Version && plan is { Refusal: null, ControlPlane: [_, ..] }
            ? $"spec.trial: an apiserver already has the minor release of {spec.Version}, so there is nothing to emulate. Leave the field "
                + "out; a NodeUpgrade can go back to an older patch release at any time"
            : null;
    }

    private static string[]? Requested(NodeUpgrade upgrade) => upgrade.Metadata.Annotations?.GetValueOrDefault(Annotation)?.Split('/');

    private static string? FailedAt(NodeUpgradeStatus status) =>
        status.Failure is not null && status.Conditions?.FirstOrDefault(one => one.Type == ConditionTypes.Stalled) is { } stalled
            ? $"{stalled.LastTransitionTime:yyyyMMddHHmmss}"
            : null;

    /// <summary>The machines' trial of this release, if its NodeUpgrade was deleted or has forgotten it in a restore.</summary>
    private static UpgradeTrial? Adopted(UpgradeSeen seen)
    {
        if (seen.Hosts.OpenTrial() is not { } open
            || open.To != seen.Upgrade.Spec.Version
            || seen.Others.Append(seen.Upgrade).Any(upgrade => upgrade.Status.Trial?.Id == open.Id && IsOpen(upgrade.Status.Trial))
            || UpgradeGate.Earlier(seen)?.Spec.Version == open.To)
        {
            return null;
        }

        return new UpgradeTrial { Id = open.Id, From = open.From ?? "", To = open.To };
    }

    /// <summary>Until a machine has begun, the trial is only a plan, which follows the spec.</summary>
    private static UpgradeTrial? Own(UpgradeSeen seen, UpgradeTrial? known, DateTimeOffset wall)
    {
        var spec = seen.Upgrade.Spec;
        var hasBegun = !IsIdle(seen) || known?.Stage == TrialStage.Undoing || seen.Hosts.Any(host => host.Status.Trial?.Id == known?.Id);
        if (known is not null && (IsOpen(known) ? hasBegun : known.To == spec.Version))
        {
            return known;
        }

        var releases = seen.Hosts.Select(host => RunScope.Parse("v" + host.Program("kube-apiserver")?.Version)).OfType<Version>().ToArray();
        if (spec.Trial is null || releases.Length == 0 || releases.Any(release => release.Minor + 1 != RunScope.FixedRelease(spec)?.Minor))
        {
            return null;
        }

        var id = known is { Stage: TrialStage.Starting } && known.To == spec.Version ? known.Id : $"{wall.ToUnixTimeSeconds()}";
        return new UpgradeTrial { Id = id, From = $"v{releases.Min()}", To = spec.Version };
    }

    private static UpgradeTrial Advance(UpgradeSeen seen, UpgradeTrial trial, DateTimeOffset wall)
    {
        var isLeft = seen.Hosts.OpenTrial()?.Id == trial.Id;
        if (In(HostTrialState.Committed, trial, seen.Hosts) is not null)
        {
            return trial with { Stage = isLeft ? TrialStage.Committing : TrialStage.Committed, EndsAt = null };
        }

        if (Undoing(seen, trial) is { } back)
        {
            return isLeft || !IsIdle(seen) ? back : back with { Stage = TrialStage.Undone, Generation = seen.Upgrade.Metadata.Generation };
        }

        if (In(HostTrialState.Prepared, trial, seen.Hosts) is not null
            || seen.Tasks.Any(task => task.Spec.Trial?.Step == TrialStep.Prepare))
        {
            return trial with { Stage = TrialStage.Committing, EndsAt = null };
        }

        if (trial.Stage == TrialStage.Starting && seen.Tasks.Count == 0 && TrialSteps.IsProven(seen, trial))
        {
            trial = trial with { Stage = TrialStage.Running, StartedAt = ApiTime.Of(wall) };
        }

        // Its time may have run out in the outage, or have been extended after the backup.
        var restored = seen.Hosts.Where(host => host.Status.Role == HostRole.Controller).Max(host => host.Status.RestoreEpoch);
        if (restored > trial.StartedAt?.ToUnixTimeSeconds())
        {
            trial = trial with { StartedAt = ApiTime.Of(wall) };
        }

        // Without the field it does not end by itself: a commit must not follow from an old manifest.
        var length = trial.Stage == TrialStage.Running ? seen.Upgrade.Spec.Trial : null;
        return trial with { EndsAt = length is null ? null : trial.StartedAt?.AddSafely(length.Value) };
    }

    /// <returns>Null when the trial goes on.</returns>
    private static UpgradeTrial? Undoing(UpgradeSeen seen, UpgradeTrial trial)
    {
        var back = trial with { Stage = TrialStage.Undoing, EndsAt = null };
        if (trial.Stage == TrialStage.Undoing)
        {
            return trial;
        }

        if (In(HostTrialState.Undone, trial, seen.Hosts) is { } first)
        {
            return back with { Fault = first.Status.Trial!.Fault is { } fault ? $"{first.Metadata.Name}: {fault}" : null };
        }

        if (trial.Id != seen.Upgrade.Status.Trial?.Id || !CanBeUndone(trial, seen.Hosts))
        {
            return null;
        }

        if (IsAskedTo(Undo, seen.Upgrade))
        {
            return back;
        }

        return UpgradeReport.TooManyFaults(seen) is { } failure ? back with { Fault = failure.Message } : null;
    }

    /// <summary>Whether all machines have reported what they did.</summary>
    private static bool IsIdle(UpgradeSeen seen) => seen.Tasks.Count == 0 && seen.Upgrade.Status.Working is null;
}
