using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Decides when the newest snapshot is restored to see that it could be, and on which controller.</summary>
public sealed class DrillDecisions : IRules<DrillSeen, LastDrill, MachineEffect>
{
    /// <summary>How long controllers may be busy with something else.</summary>
    private static readonly TimeSpan OrderLimit = TimeSpan.FromHours(1);

    private static readonly TimeSpan Round = TimeSpan.FromMinutes(1);

    /// <summary>In place of a drill that was called off. The next one is due at once.</summary>
    private static readonly LastDrill NotBegun = new();

    public static Decision<LastDrill, MachineEffect> Decide(DrillSeen seen, DateTimeOffset wall)
    {
        var (backup, last) = (seen.Backup, seen.Backup.Status.LastDrill ?? new LastDrill());
        if (seen.Task is { } task)
        {
            return Follow(seen, last, task, wall);
        }

        var hold = seen.Gate.Decide(new GateRequest(OperationKind.Drill, Operations.DrillOf(backup.Metadata.Name)), seen.Hosts, wall);
        if (last is { StartedAt: { } startedAt, CompletedAt: null })
        {
            // An upgrade may take longer than a drill may wait for its machine.
            return hold is null ? Order(seen, last, startedAt, wall) : Wait(NotBegun, hold.WakeAt ?? wall + Round);
        }

        // Nothing would ever try it again, so the failure would stay a concern for good.
        if (backup.Spec.Drill is null && last.Result == RunResult.Failed)
        {
            return Wait(NotBegun, null);
        }

        if (backup.Spec is not { Drill: { } drill, Suspend: false } || backup.Status.LastSuccess is not { Id: not null } newest)
        {
            return Wait(last with { NextTryAt = null }, null);
        }

        // The first one shows at once whether it works.
        var schedule = Schedule(drill, backup.Spec.TimeZone);
        var isRetry = last.Result == RunResult.Failed
            && (last.ObservedGeneration < backup.Metadata.Generation || WasRequested(backup, last.CompletedAt, wall));
        var retryAt = InterruptedRuns.AllowRetry(last.Interruptions) ? last.CompletedAt + InterruptedRuns.RetryDelay : null;
        var isRepetition = retryAt <= wall;
        // A drill that found no machine has tested nothing, so it does not wait for its schedule.
        var lackedMachine = last is { Result: RunResult.Failed, Host: null };
        var isMadeUp = lackedMachine && Fittest(seen.Controllers, wall) is not null;
        if (last.StartedAt is { } before && !(schedule?.Previous(wall) > before) && !isRetry && !isRepetition && !isMadeUp)
        {
            var next = retryAt ?? schedule?.Next(wall);
            var wakeAt = lackedMachine ? Moments.Earliest(next, wall + Round) : next;
            return Wait(last with { NextTryAt = last.Result == RunResult.Failed ? next : null }, wakeAt);
        }

        // A machine that has just restarted is not Ready at once.
        if (hold is not null || (isRepetition && Fittest(seen.Controllers, wall) is null))
        {
            return Wait(last, hold?.WakeAt ?? wall + Round);
        }

        return Begin(seen, newest, isRepetition ? last.Interruptions : null, wall);
    }

    /// <summary>The machine that can best spare the time; null when none is well. The leader of etcd has the most to do.</summary>
    public static Host? Fittest(IEnumerable<Host> controllers, DateTimeOffset wall) => controllers
        .Where(host => !host.Spec.Paused && host.Health(wall).State == PartState.Working)
        .OrderBy(host => host.Status.Etcd?.Role == "Leader")
        .ThenBy(host => host.Metadata.Name, StringComparer.Ordinal)
        .FirstOrDefault();

    /// <summary>Whoever asks for a backup after a failed test has probably removed its cause.</summary>
    private static bool WasRequested(EtcdBackup backup, DateTimeOffset? since, DateTimeOffset wall) =>
        RunRequest.TimeOf(backup.Metadata) is { } at && at > since && at <= wall;

    private static Decision<LastDrill, MachineEffect> Begin(DrillSeen seen, LastSuccess snapshot, int? interruptions, DateTimeOffset wall)
    {
        var fit = Fittest(seen.Controllers, wall);
        var begun = new LastDrill
        {
            Snapshot = snapshot.Id,
            Sha256 = snapshot.Sha256,
            Interruptions = interruptions,
            Host = fit?.Metadata.Name,
            StartedAt = ApiTime.Of(wall),
            ObservedGeneration = seen.Backup.Metadata.Generation,
        };
        return fit is not null
            ? new Decision<LastDrill, MachineEffect>(begun, new OrderDrill(fit, snapshot.Id!, snapshot.Sha256), null, [])
            : Fail(begun, WhyNoneIsFit(seen, wall), wall);
    }

    private static string WhyNoneIsFit(DrillSeen seen, DateTimeOffset wall)
    {
        if (!seen.Controllers.Any())
        {
            return seen.ClusterUnknown
                ?? "no control plane machine has an agent that could do it: 'daytwo install --spec cluster.yaml' puts them there";
        }

        return string.Join(
            "; ", seen.Controllers.Select(host => host.Health(wall).Trouble ?? $"spec.paused of Host {host.Metadata.Name} is true"));
    }

    /// <summary>For a drill that is in the status, and whose order is still to be given.</summary>
    private static Decision<LastDrill, MachineEffect> Order(DrillSeen seen, LastDrill last, DateTimeOffset startedAt, DateTimeOffset wall)
    {
        if (startedAt + OrderLimit <= wall)
        {
            return Fail(last, $"{last.Host} did not begin within an hour; the operator's log says why", wall);
        }

        if (seen.Controllers.FirstOrDefault(host => host.Metadata.Name == last.Host) is { } host)
        {
            return new Decision<LastDrill, MachineEffect>(last, new OrderDrill(host, last.Snapshot!, last.Sha256), null, []);
        }

        return seen.ClusterUnknown is { } unknown ? Fail(last, unknown, wall) : Wait(NotBegun, wall + Round);
    }

    private static Decision<LastDrill, MachineEffect> Follow(DrillSeen seen, LastDrill last, HostTask task, DateTimeOffset wall)
    {
        var followed = TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall);
        if (followed.End is not { } end || last is not { StartedAt: not null, CompletedAt: null })
        {
            return new Decision<LastDrill, MachineEffect>(last, followed.Effect, followed.WakeAt, []);
        }

        if (end.Kind == TaskEnding.Obsolete)
        {
            return new Decision<LastDrill, MachineEffect>(NotBegun, followed.Effect, null, []);
        }

        if (end.Kind != TaskEnding.Succeeded)
        {
            var failed = Fail(last, end.Message, wall);
            var status = failed.Status with { Interruptions = InterruptedRuns.Count(task, last.Interruptions) };
            return failed with { Status = status, Effect = followed.Effect };
        }

        var done = last with
        {
            CompletedAt = ApiTime.Of(wall),
            // The machine's clock may have been set back meanwhile.
            Duration = task.Status.CompletedAt >= task.Status.StartedAt ? task.Status.CompletedAt - task.Status.StartedAt : null,
            Result = RunResult.Succeeded,
            Interruptions = null,
            Message = end.Message,
        };
        var notice = Notice.Normal("DrillSucceeded", "Drill", $"{last.Host}: {end.Message}");
        return new Decision<LastDrill, MachineEffect>(done, followed.Effect, null, [notice]);
    }

    private static Decision<LastDrill, MachineEffect> Fail(LastDrill last, string message, DateTimeOffset wall) => new(
        last with { CompletedAt = ApiTime.Of(wall), Result = RunResult.Failed, Message = message, Interruptions = null },
        null,
        wall + Round,
        [
            Notice.Warning(
                "DrillFailed",
                "Drill",
                $"{last.Snapshot} failed its restore test: {(last.Host is { Length: > 0 } host ? host + ": " : "")}{message}"),
        ]);

    private static Decision<LastDrill, MachineEffect> Wait(LastDrill last, DateTimeOffset? until) => new(last, null, until, []);

    /// <returns>Null when the schedule cannot be used; the apiserver refuses most of these.</returns>
    private static CronSchedule? Schedule(DrillSpec drill, string? timeZone) =>
        CronSchedule.TryRead("spec.drill", drill.Schedule, timeZone, out var schedule, out _) ? schedule : null;
}
