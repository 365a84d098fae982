using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Decides whether a NodeUpgrade needs a person, for the operator and for commands.</summary>
public sealed class NeedsPerson
{
    /// <summary>Longer than the backup takes that an upgrade may begin with.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    private readonly NodeUpgrade _upgrade;
    private readonly NodeUpgradeStatus _status;
    private readonly Condition? _ready, _stalled;

    private NeedsPerson(NodeUpgrade upgrade)
    {
        (_upgrade, _status) = (upgrade, upgrade.Status);
        _ready = _status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        _stalled = _status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Stalled);
    }

    /// <summary>For <c>daytwo status</c>. It relays Stalled, and adds what Daytwo still retries or what has become overdue since.</summary>
    /// <param name="others">Whether another upgrade is under way, for which this one waits by itself.</param>
    /// <returns>Null when it needs nobody.</returns>
    public static UpgradeNeed? ToLook(NodeUpgrade upgrade, bool others, IReadOnlyList<Host> hosts, DateTimeOffset now)
    {
        var needs = new NeedsPerson(upgrade);
        if (needs.OfMachines() is { } failed)
        {
            return failed;
        }

        return needs.OfProgress(others, now) is { } held ? held with { Machines = needs.Awaited(hosts) } : null;
    }

    /// <summary>Whether the upgrade cannot go on by itself, which is the condition Stalled.</summary>
    internal static bool ToGoOn(StageView view, StageStep step, NodeUpgradeStatus status)
    {
        var (seen, spec) = (view.Seen, view.Spec);
        var hasNoWindow = status is { CompletedAt: null, Working: null } && WindowState.Of(spec.Window, view.Wall).Problem is not null;
        if (status.Failure is not null || hasNoWindow || status.Phase == UpgradePhase.Undone)
        {
            return true;
        }

        if (spec.Paused || status.Phase == UpgradePhase.Undoing)
        {
            return false;
        }

        // What keeps an upgrade from starting may go by itself while an earlier one is unfinished, or agents are new.
        var cannotStart = TrialCourse.Refusal(seen, view.Plan) is not null || view.Plan.Refusal is not null || status.Blockers is not null;
        var isKnown = seen.ClusterUnknown is null && seen.Hosts.All(host => host.Status.ReportedAt is not null);
        return step.AreOthersDone || (cannotStart && isKnown && UpgradeGate.Earlier(seen) is null);
    }

    /// <summary>The hold of a restore is not the upgrade's own.</summary>
    internal static bool AfterRestore(NodeUpgradeStatus status) => status.Failure is not null;

    /// <summary>A failure stays until its machine has passed, whatever happens to the spec.</summary>
    private UpgradeNeed? OfMachines()
    {
        if (_status.Failure is { } failure)
        {
            return (_ready is null ? Saying($"{failure.Host}: {failure.Message}") : Quoting("")) with { Machines = [failure.Host] };
        }

        string[] working = [.. (_status.Working ?? []).Select(host => host.Name)];
        string[] untested = [.. (_status.Run?.Machines ?? []).Where(one => one.Untested).Select(one => one.Name).Except(working)];
        if (untested.Length > 0)
        {
            return Quoting($"{untested[0]} was changed and has not passed its test since, and the next try waits: ") with { Machines = untested };
        }

        var earlier = _status.Retrying?.FirstOrDefault(failed => !working.Contains(failed.Host));
        return earlier is not null && _ready is { Status: "False" }
            ? Quoting($"{earlier.Host} has failed ({earlier.Message}) and is not done yet, and the upgrade waits: ") with { Machines = [earlier.Host] }
            : null;
    }

    private UpgradeNeed? OfProgress(bool others, DateTimeOffset now)
    {
        var spec = _upgrade.Spec;
        if (_status.Trial is { Fault: not null } failed)
        {
            // The condition has this very text while the upgrade rests.
            return Saying(TrialText.Of(failed)) with { Quotes = failed.Stage == TrialStage.Undone ? _ready?.Type : null };
        }

        if (_status.Trial is { } trial && TrialCourse.ShowsProgress(trial))
        {
            return _stalled is not null && _ready is not null && trial.Stage != TrialStage.Undone ? Quoting("") : null;
        }

        if (RunSchedule.DueAt(_upgrade) is { } due && due < now)
        {
            var late = $"should have succeeded by {due:u}, so machines may lack security updates: ";
            return (_ready is null ? Saying(late + "the operator has not seen it") : Quoting(late)) with { Since = due };
        }

        // A pause is deliberate, and waiting for a window or another upgrade needs no attention.
        if (spec.Paused)
        {
            return null;
        }

        if (_status.Run?.Obstacle is { } obstacle)
        {
            return Saying($"a machine has failed its check: {obstacle}");
        }

        if (RehearsalGate.HasFailed(spec, _status))
        {
            const string Lead = "has not passed its rehearsal: ";
            return _status.Blockers is null ? Saying(Lead + RehearsalGate.Describe(_status.Rehearsal!)) : Quoting(Lead);
        }

        if (_status.Blockers is null && HeldMachines.Describe(_status.Held, _status.Postponed) is { } leftOut)
        {
            return Saying(leftOut) with { Quotes = _ready?.Message == leftOut ? _ready.Type : null };
        }

        if (_ready is not { Status: "False" })
        {
            return null;
        }

        if (_status.StartedAt is not null)
        {
            return _stalled is null ? null : Quoting("cannot go on: ");
        }

        var isOverdue = spec.Window is null && !others && now - _ready.LastTransitionTime > LongestWait;
        var isStuck = _status.Blockers is [_, ..] || _stalled is not null;
        return isStuck || isOverdue ? Quoting("has not begun: ") : null;
    }

    /// <summary>Unless something else is known to hold it, it may wait for any machine that it covers.</summary>
    private string[] Awaited(IReadOnlyList<Host> hosts)
    {
        var waitsForMachines = _status is { Blockers: null, Held: null, Postponed: null } && _status.Trial?.Fault is null
            && !RehearsalGate.HasFailed(_upgrade.Spec, _status);
        return waitsForMachines ? [.. RunScope.Covered(_upgrade.Spec, hosts).Select(host => host.Metadata.Name)] : [];
    }

    private UpgradeNeed Saying(string finding) => new(finding, _stalled?.LastTransitionTime);

    private UpgradeNeed Quoting(string lead) => Saying(lead + _ready?.Message) with { Quotes = _ready?.Type };
}

/// <summary>Why a person should look at an upgrade.</summary>
/// <param name="Since">Null when that is unknown.</param>
public sealed record UpgradeNeed(string Finding, DateTimeOffset? Since)
{
    /// <summary>The type of the condition that the finding repeats; null when it repeats none.</summary>
    public string? Quotes { get; init; }

    /// <summary>Those that the upgrade has failed on, or waits for.</summary>
    public IReadOnlyList<string> Machines { get; init; } = [];
}
