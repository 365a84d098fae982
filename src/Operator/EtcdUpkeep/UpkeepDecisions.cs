using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>
/// Decides when a member of etcd defragments its database: when that pays and nothing else is going on, one member after the other, and the
/// leader last.
/// </summary>
internal sealed class UpkeepDecisions : IRules<UpkeepSeen, HostDefragmentation, MachineEffect>
{
    /// <summary>After a failure, which may concern all members; and for a database that has grown again at once.</summary>
    private static readonly TimeSpan Cooldown = TimeSpan.FromHours(1);

    /// <summary>Nobody says when another member has had its turn.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    public static Decision<HostDefragmentation, MachineEffect> Decide(UpkeepSeen seen, DateTimeOffset wall)
    {
        var status = seen.Host.Status.Defragmentation ?? new HostDefragmentation();
        if (seen.Task is { } task)
        {
            return Follow(seen, status with { Waiting = null }, task, wall);
        }

        if (!IsDue(seen.Host, wall))
        {
            return new Decision<HostDefragmentation, MachineEffect>(status with { Waiting = null }, null, null, []);
        }

        if (Obstacle(seen, wall) is { } hold)
        {
            return new Decision<HostDefragmentation, MachineEffect>(
                status with { Waiting = hold.Message }, null, hold.WakeAt ?? wall + RetryDelay, []);
        }

        var order = new HostTaskSpec { Defragment = new DefragmentOrder { MemberID = seen.Host.Status.Etcd!.MemberID! } };
        return new Decision<HostDefragmentation, MachineEffect>(
            status with { Waiting = null }, new MachineEffect.Order(seen.Host, order), wall + HostOrders.ReportTimeout, []);
    }

    private static Decision<HostDefragmentation, MachineEffect> Follow(
        UpkeepSeen seen, HostDefragmentation status, HostTask task, DateTimeOffset wall)
    {
        var followed = TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall);
        if (followed.End is not { Kind: not TaskEnding.Obsolete } end)
        {
            return new Decision<HostDefragmentation, MachineEffect>(status, followed.Effect, followed.WakeAt, []);
        }

        var ended = new HostDefragmentation { CompletedAt = end.At, Message = end.Message };
        if (end.Kind != TaskEnding.Succeeded)
        {
            ended = ended with { Failed = true, ObservedGeneration = seen.Host.Metadata.Generation };
        }

        var message = $"{task.Metadata.Name}: {ended.Message}";
        var notice = ended.Failed == true
            ? Notice.Warning("DefragmentationFailed", "Defragment", message)
            : Notice.Normal("Defragmented", "Defragment", message);
        return new Decision<HostDefragmentation, MachineEffect>(ended, followed.Effect, null, ended == status ? [] : [notice]);
    }

    private static bool IsDue(Host host, DateTimeOffset wall) =>
        host.Status.Etcd is { MemberID: not null } member
        && UpkeepSeen.SpaceOf(member).IsWorthDefragmenting
        && !(host.Status.Defragmentation is { Failed: not true, CompletedAt: { } completed } && completed + Cooldown > wall);

    /// <returns>What the agent says when the disk has no room for a second copy of the database; null when it does not say so.</returns>
    private static string? FullDisk(Host host) => host.Status.Conditions
        ?.FirstOrDefault(condition => condition is { Type: ConditionTypes.EtcdHealthy, Reason: "DiskNearlyFull" })?.Message;

    /// <returns>Null unless the member's last defragmentation failed a short while ago, and its Host has the same spec as then.</returns>
    private static GateHold? RetryHold(Host member, DateTimeOffset wall)
    {
        if (member.Status.Defragmentation is not { Failed: true, CompletedAt: { } failedAt } failed
            || failed.ObservedGeneration < member.Metadata.Generation
            || failedAt + Cooldown <= wall)
        {
            return null;
        }

        var again = failedAt + Cooldown;
        var when = $"the next try is at {again:yyyy-MM-dd'T'HH:mm:ss'Z'}, or as soon as the spec of that Host changes";
        return new GateHold($"{member.Metadata.Name}: {failed.Message}; {when}", again);
    }

    /// <returns>What a defragmentation that is due waits for; null when it may begin.</returns>
    private static GateHold? Obstacle(UpkeepSeen seen, DateTimeOffset wall)
    {
        var (members, name) = (seen.Members.ToArray(), seen.Host.Metadata.Name);
        if ((seen.ClusterUnknown ?? FullDisk(seen.Host)) is { } obstacle)
        {
            return new GateHold(obstacle);
        }

        if (members.Length == 1 && seen.Host.Spec.Window is null)
        {
            return new GateHold(
                "the API does not answer while the only member defragments: run 'daytwo etcd defragment', or set spec.window");
        }

        var request = new GateRequest(OperationKind.Defragmentation, Operations.DefragmentationOf(name))
        {
            Window = seen.Host.Spec.Window,
            Machine = seen.Host,
            NeedsControlPlane = true,
        };
        if (seen.Gate.Decide(request, seen.Hosts, wall) is { } hold)
        {
            return hold;
        }

        if (members.Select(member => RetryHold(member, wall)).FirstOrDefault(found => found is not null) is { } retry)
        {
            return retry;
        }

        var first = members
            .Where(member => IsDue(member, wall) && FullDisk(member) is null && !member.Spec.Paused)
            .OrderBy(member => member.Status.Etcd!.Role == "Leader")
            .ThenBy(member => member.Metadata.Name, StringComparer.Ordinal)
            .First();
        return first.Metadata.Name == name ? null : new GateHold($"{first.Metadata.Name} goes first");
    }
}
