using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one NodeUpgrade.</summary>
/// <param name="Problem">What needs a person; null when nothing does.</param>
internal sealed record UpgradeState(string Name, string Version, int Upgraded, int Hosts, bool Complete, string? Problem)
{
    /// <summary>Longer than the backup takes that an upgrade may begin with.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    public bool Good => Problem is null;

    /// <inheritdoc cref="Concern.Since"/>
    [JsonIgnore]
    public DateTimeOffset? Since { get; init; }

    /// <summary>Of an upgrade that repeats, between two runs.</summary>
    public DateTimeOffset? NextRunAt { get; init; }

    public UpgradeTrial? Trial { get; init; }

    /// <inheritdoc cref="RunScope.Goal(NodeUpgradeSpec)"/>
    [JsonIgnore]
    public string Goal { get; init; } = "";

    /// <inheritdoc cref="Concern.Machines"/>
    [JsonIgnore]
    public IReadOnlyList<string> Machines { get; init; } = [];

    /// <param name="others">Whether another upgrade is under way, for which this one waits by itself.</param>
    public static UpgradeState Of(NodeUpgrade upgrade, bool others, DateTimeOffset now)
    {
        var status = upgrade.Status;
        return new UpgradeState(
            upgrade.Metadata.Name,
            upgrade.Spec.Version,
            status.Upgraded ?? 0,
            status.Hosts ?? 0,
            upgrade.IsComplete(),
            ProblemOf(upgrade, others, now))
        {
            Goal = RunScope.Goal(upgrade),
            Since = status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Stalled)?.LastTransitionTime,
            Trial = status.Trial,
            NextRunAt = RunSchedule.NextRunAt(upgrade.Spec, status),
        };
    }

    /// <summary>The machines that it has failed on. If there are none, it may wait for any that it covers.</summary>
    public static IReadOnlyList<string> MachinesOf(NodeUpgrade upgrade, IReadOnlyList<Host> hosts)
    {
        if (upgrade.Status.Failure is { } failure)
        {
            return [failure.Host];
        }

        if (Untested(upgrade.Status) is [_, ..] untested)
        {
            return untested;
        }

        var waitsForMachines = upgrade.Status.Blockers is null && upgrade.Status.Trial?.Fault is null
            && !RehearsalGate.HasFailed(upgrade.Spec, upgrade.Status);
        return waitsForMachines ? [.. RunScope.Covered(upgrade.Spec, hosts).Select(host => host.Metadata.Name)] : [];
    }

    /// <summary>The machines that were changed, have not passed their test since, and are not being worked on.</summary>
    private static string[] Untested(NodeUpgradeStatus status) =>
    [
        .. (status.Run?.Machines ?? []).Where(machine => machine.Untested).Select(machine => machine.Name)
            .Except((status.Working ?? []).Select(host => host.Name)),
    ];

    private static string? ProblemOf(NodeUpgrade upgrade, bool others, DateTimeOffset now)
    {
        var ready = upgrade.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        if (upgrade.Status.Failure is not null)
        {
            return ready?.Message ?? $"{upgrade.Status.Failure.Host}: {upgrade.Status.Failure.Message}";
        }

        if (Untested(upgrade.Status) is [var untested, ..])
        {
            return $"{untested} was changed and has not passed its test since, and the next try waits: {ready?.Message}";
        }

        if (upgrade.Status.Trial is { Fault: not null } failed)
        {
            return TrialText.Of(failed);
        }

        var isStalled = upgrade.Status.Conditions?.Any(condition => condition.Type == ConditionTypes.Stalled) == true;
        if (upgrade.Status.Trial is { } trial && TrialCourse.ShowsProgress(trial))
        {
            return isStalled && trial.Stage != TrialStage.Undone ? ready?.Message : null;
        }

        if (RunSchedule.DueAt(upgrade) is { } due && due < now)
        {
            return $"should have succeeded by {due:u}, so machines may lack security updates: {ready?.Message ?? "the operator has not seen it"}";
        }

        if (upgrade is { Spec.Paused: false, Status.Run.Obstacle: { } obstacle })
        {
            return $"a machine has failed its check: {obstacle}";
        }

        if (!upgrade.Spec.Paused && RehearsalGate.HasFailed(upgrade.Spec, upgrade.Status))
        {
            var cause = upgrade.Status.Blockers is null ? RehearsalGate.Describe(upgrade.Status.Rehearsal!) : ready?.Message;
            return $"has not passed its rehearsal: {cause}";
        }

        // A pause is deliberate, and waiting for a window or another upgrade needs no attention.
        if (upgrade.Spec is { Paused: true } || upgrade.Status.StartedAt is not null || ready is not { Status: "False" })
        {
            return null;
        }

        return upgrade.Status.Blockers is [_, ..]
            || (isStalled && RunScope.CoversServers(upgrade.Spec))
            || (upgrade.Spec.Window is null && !others && now - ready.LastTransitionTime > LongestWait)
            ? "has not begun: " + ready.Message
            : null;
    }
}
