using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>
/// Decides when a member of etcd defragments its database: when that pays and nothing else is going on, one member after the other, and the
/// leader last.
/// </summary>
internal sealed class UpkeepDecisions : IRules<UpkeepSeen, HostDefragmentation, UpkeepEffect>
{
    /// <summary>After a failure, which may concern all members; and for a database that has grown again at once.</summary>
    private static readonly TimeSpan Cooldown = TimeSpan.FromHours(1);

    /// <summary>Nobody says when an upgrade ends, or a member works again.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    public static Decision<HostDefragmentation, UpkeepEffect> Decide(UpkeepSeen seen, DateTimeOffset wall)
    {
        var status = seen.Host.Status.Defragmentation ?? new HostDefragmentation();
        if (seen.Task is { } task)
        {
            return Follow(seen, status with { Waiting = null }, task, wall);
        }

        if (!IsDue(seen.Host, wall))
        {
            return new Decision<HostDefragmentation, UpkeepEffect>(status with { Waiting = null }, null, null, []);
        }

        if (Obstacle(seen, wall) is var (obstacle, changesAt))
        {
            return new Decision<HostDefragmentation, UpkeepEffect>(
                status with { Waiting = obstacle }, null, changesAt ?? wall + RetryDelay, []);
        }

        var order = new HostTaskSpec { Defragment = new DefragmentOrder { MemberID = seen.Host.Status.Etcd!.MemberID! } };
        return new Decision<HostDefragmentation, UpkeepEffect>(
            status with { Waiting = null }, new UpkeepEffect.Order(seen.Host, order), wall + HostOrders.ReportTimeout, []);
    }

    private static Decision<HostDefragmentation, UpkeepEffect> Follow(
        UpkeepSeen seen, HostDefragmentation status, HostTask task, DateTimeOffset wall)
    {
        if (!HostOrders.HasEnded(task, wall))
        {
            UpkeepEffect? turn = task.Spec.Holder is not null && !seen.HasTurn ? new UpkeepEffect.AcquireLock() : null;
            return new Decision<HostDefragmentation, UpkeepEffect>(status, turn, wall + HostOrders.ReportTimeout, []);
        }

        var ended = new HostDefragmentation
        {
            CompletedAt = task.Status.CompletedAt ?? task.Metadata.CreationTimestamp + HostOrders.ReportTimeout ?? ApiTime.Of(wall),
            Failed = task.Status.State != HostTaskState.Succeeded ? true : null,
            Message = HostOrders.Outcome(task, wall),
        };
        var message = $"{task.Metadata.Name}: {ended.Message}";
        var notice = ended.Failed == true
            ? Notice.Warning("DefragmentationFailed", "Defragment", message)
            : Notice.Normal("Defragmented", "Defragment", message);
        return new Decision<HostDefragmentation, UpkeepEffect>(ended, new UpkeepEffect.Clear(task), null, ended == status ? [] : [notice]);
    }

    private static bool IsDue(Host host, DateTimeOffset wall) =>
        host.Status.Etcd is { MemberID: not null } member
        && UpkeepSeen.SpaceOf(member).IsWorthDefragmenting
        && !(host.Status.Defragmentation is { Failed: not true, CompletedAt: { } completed } && completed + Cooldown > wall);

    /// <returns>What the agent says when the disk has no room for a second copy of the database; null when it does not say so.</returns>
    private static string? FullDisk(Host host) => host.Status.Conditions
        ?.FirstOrDefault(condition => condition is { Type: ConditionTypes.EtcdHealthy, Reason: "DiskNearlyFull" })?.Message;

    /// <returns>What a defragmentation that is due waits for, and when that may change; null when it may begin.</returns>
    private static (string Obstacle, DateTimeOffset? ChangesAt)? Obstacle(UpkeepSeen seen, DateTimeOffset wall)
    {
        var members = seen.Members.ToArray();
        if ((RestoreHold.Of(seen.Hosts) ?? seen.Busy) is { } busy)
        {
            return (busy, null);
        }

        if (FullDisk(seen.Host) is { } full)
        {
            return (full, null);
        }

        if (members.Length == 1 && seen.Host.Spec.Window is null)
        {
            return ("the API does not answer while the only member defragments: run 'daytwo etcd defragment', or set spec.window", null);
        }

        if (WindowState.Of(seen.Host.Spec.Window, wall) is { IsOpen: false } closed)
        {
            return (closed.Problem ?? $"the window opens at {closed.ChangesAt:yyyy-MM-dd'T'HH:mm:ss'Z'}", closed.ChangesAt);
        }

        if (members.Select(member => HostOrders.Trouble(member, wall)).FirstOrDefault(trouble => trouble is not null) is { } trouble)
        {
            return (trouble, null);
        }

        if (members.FirstOrDefault(
                member => member.Status.Defragmentation is { Failed: true, CompletedAt: { } failed } && failed + Cooldown > wall)
            is { } other)
        {
            return ($"{other.Metadata.Name}: {other.Status.Defragmentation!.Message}", other.Status.Defragmentation.CompletedAt + Cooldown);
        }

        var first = members
            .Where(member => IsDue(member, wall) && FullDisk(member) is null)
            .OrderBy(member => member.Status.Etcd!.Role == "Leader")
            .ThenBy(member => member.Metadata.Name, StringComparer.Ordinal)
            .First();
        return first.Metadata.Name == seen.Host.Metadata.Name ? null : ($"{first.Metadata.Name} goes first", null);
    }
}
