using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Status;

/// <summary>Says whether a NodeUpgrade needs a person.</summary>
internal sealed class UpgradeConcerns
{
    /// <summary>Longer than the backup takes that an upgrade may begin with.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    private readonly NodeUpgrade _upgrade;
    private readonly NodeUpgradeStatus _status;
    private readonly Condition? _ready, _stalled;

    private UpgradeConcerns(NodeUpgrade upgrade)
    {
        (_upgrade, _status) = (upgrade, upgrade.Status);
        _ready = _status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        _stalled = _status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Stalled);
    }

    /// <param name="others">Whether another upgrade is under way, for which this one waits by itself.</param>
    /// <returns>Null when it needs nobody.</returns>
    public static Concern? Of(NodeUpgrade upgrade, bool others, IReadOnlyList<Host> hosts, DateTimeOffset now)
    {
        var concerns = new UpgradeConcerns(upgrade);
        if (concerns.OfMachines() is { } failed)
        {
            return failed;
        }

        return concerns.OfProgress(others, now) is { } held ? held with { Machines = concerns.Awaited(hosts) } : null;
    }

    /// <summary>A failure stays until its machine has passed, whatever happens to the spec.</summary>
    private Concern? OfMachines()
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

    private Concern? OfProgress(bool others, DateTimeOffset now)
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

    private Concern Saying(string finding) =>
        Concern.Described(nameof(NodeUpgrade), _upgrade.Metadata.Name, finding) with { Since = _stalled?.LastTransitionTime };

    private Concern Quoting(string lead) => Saying(lead + _ready?.Message) with { Quotes = _ready?.Type };
}
