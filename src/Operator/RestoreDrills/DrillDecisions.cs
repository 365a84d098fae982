using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Decides when the newest snapshot is restored to see that it could be, and on which controller.</summary>
internal sealed class DrillDecisions : IRules<DrillSeen, LastDrill, DrillEffect>
{
    /// <summary>How long controllers may be busy with something else.</summary>
    private static readonly TimeSpan OrderLimit = TimeSpan.FromHours(1);

    private static readonly TimeSpan Round = TimeSpan.FromMinutes(1);

    public static Decision<LastDrill, DrillEffect> Decide(DrillSeen seen, DateTimeOffset wall)
    {
        var (backup, last) = (seen.Backup, seen.Backup.Status.LastDrill ?? new LastDrill());
        if (seen.Task is { } task)
        {
            return HostOrders.HasEnded(task, wall) ? Ended(seen, last, task, wall) : Wait(last, wall + Round);
        }

        if (RestoreHold.Of(seen.Hosts) is not null)
        {
            return Wait(last, null);
        }

        if (last is { StartedAt: { } startedAt, CompletedAt: null })
        {
            return Order(seen, last, startedAt, wall);
        }

        if (backup.Spec is not { Drill: { } drill, Suspend: false } || backup.Status.LastSuccess?.Id is not { } snapshot)
        {
            return Wait(last, null);
        }

        // The first one shows at once whether it works.
        var schedule = Schedule(drill, backup.Spec.TimeZone);
        return last.StartedAt is { } before && !(schedule?.Previous(wall) > before)
            ? Wait(last, schedule?.Next(wall))
            : Begin(seen, snapshot, wall);
    }

    private static Decision<LastDrill, DrillEffect> Begin(DrillSeen seen, string snapshot, DateTimeOffset wall)
    {
        // The leader of etcd has the most to do.
        var fit = seen.Controllers
            .Where(host => !host.Spec.Paused && HostOrders.Trouble(host, wall) is null)
            .OrderBy(host => host.Status.Etcd?.Role == "Leader")
            .ThenBy(host => host.Metadata.Name, StringComparer.Ordinal)
            .FirstOrDefault();
        var begun = new LastDrill { Snapshot = snapshot, Host = fit?.Metadata.Name, StartedAt = ApiTime.Of(wall) };
        return fit is not null
            ? new Decision<LastDrill, DrillEffect>(begun, new DrillEffect.Order(fit, snapshot), null, [])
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
            "; ", seen.Controllers.Select(host => HostOrders.Trouble(host, wall) ?? $"spec.paused of Host {host.Metadata.Name} is true"));
    }

    /// <summary>For a drill that is in the status, and whose order is still to be given.</summary>
    private static Decision<LastDrill, DrillEffect> Order(DrillSeen seen, LastDrill last, DateTimeOffset startedAt, DateTimeOffset wall)
    {
        if (startedAt + OrderLimit <= wall)
        {
            return Fail(last, $"{last.Host} did not begin within an hour; the operator's log says why", wall);
        }

        return seen.Controllers.FirstOrDefault(host => host.Metadata.Name == last.Host) is { } host
            ? new Decision<LastDrill, DrillEffect>(last, new DrillEffect.Order(host, last.Snapshot!), null, [])
            : Fail(last, seen.ClusterUnknown ?? $"{last.Host} is gone", wall);
    }

    private static Decision<LastDrill, DrillEffect> Ended(DrillSeen seen, LastDrill last, HostTask task, DateTimeOffset wall)
    {
        var clear = new DrillEffect.Clear(task);
        if (last.CompletedAt is not null)
        {
            return new Decision<LastDrill, DrillEffect>(last, clear, null, []);
        }

        var message = HostOrders.Outcome(task, wall) ?? "";
        if (task.Status.State != HostTaskState.Succeeded)
        {
            return Fail(last, message, wall) with { Effect = clear };
        }

        var done = last with
        {
            CompletedAt = ApiTime.Of(wall),
            Duration = task.Status.CompletedAt - task.Status.StartedAt,
            Result = RunResult.Succeeded,
            Message = message,
        };
        return new Decision<LastDrill, DrillEffect>(done, clear, null, [Notice.Normal("DrillSucceeded", "Drill", $"{last.Host}: {message}")]);
    }

    private static Decision<LastDrill, DrillEffect> Fail(LastDrill last, string message, DateTimeOffset wall) => new(
        last with { CompletedAt = ApiTime.Of(wall), Result = RunResult.Failed, Message = message },
        null,
        wall + Round,
        [
            Notice.Warning(
                "DrillFailed",
                "Drill",
                $"{last.Snapshot} could not be restored as a trial: {(last.Host is { Length: > 0 } host ? host + ": " : "")}{message}"),
        ]);

    private static Decision<LastDrill, DrillEffect> Wait(LastDrill last, DateTimeOffset? until) => new(last, null, until, []);

    /// <returns>Null when the schedule cannot be used; the apiserver refuses most of these.</returns>
    private static CronSchedule? Schedule(DrillSpec drill, string? timeZone) =>
        CronSchedule.TryRead("spec.drill", drill.Schedule, timeZone, out var schedule, out _) ? schedule : null;
}
