using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Operator.Repairs;

/// <summary>The reasons to leave an unhealthy worker alone. Each method returns one in words, or null.</summary>
internal static class RepairHolds
{
    private static readonly NumberOrPercent UsualMaxUnhealthy = new(30, IsPercent: true);

    /// <summary>Kubelets back off while the API is down, and people uncordon machines that are still booting.</summary>
    private static readonly TimeSpan AfterHold = TimeSpan.FromMinutes(2);

    /// <summary>An outage may have ended the last operator before that could record it.</summary>
    private static readonly TimeSpan AfterStart = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan OtherTaskLimit = TimeSpan.FromMinutes(10);

    /// <summary>Why the cause is probably not on this machine.</summary>
    public static string? Outage(RepairSeen seen, DateTimeOffset wall)
    {
        if (BalancerOutage.Of(seen.Machines, seen.Nodes, wall) is { } balancer)
        {
            return balancer;
        }

        var claims = seen.Claims.ToDictionary(claim => claim.Metadata.Name, StringComparer.Ordinal);
        var inRepair = seen.Machines.All.Where(host => host.Status.Repair?.UnhealthySince is not null)
            .Select(host => host.Metadata.Name).Append(seen.Name).ToHashSet(StringComparer.Ordinal);
        var workers = BalancerOutage.WorkersAmong(seen.Nodes, seen.Machines).Where(ShouldWork).ToArray();
        var peers = workers.Where(node => claims.GetValueOrDefault(node.Metadata.Name)?.Spec.Pool == seen.Claim?.Spec.Pool).ToArray();
        var limit = seen.Policy?.MaxUnhealthy ?? UsualMaxUnhealthy;
        if (peers.Count(IsUnhealthy) > limit.Of(peers.Length))
        {
            var group = seen.Claim is null ? "outside pools" : "of its pool";
            return $"more workers {group} are unhealthy than repair.maxUnhealthy ({limit}) allows";
        }

        // Each of many small pools may be within its limit.
        return BalancerOutage.AffectsMost(workers, IsUnhealthy) ? "more than half of all workers are unhealthy" : null;

        bool ShouldWork(Node node) =>
            !FenceTaints.IsFenced(node) && (!claims.TryGetValue(node.Metadata.Name, out var claim) || MayBeMember(claim));

        static bool MayBeMember(NodeClaim claim) => claim.Metadata.Unreadable is not null || RepairSeen.IsMember(claim);

        bool IsUnhealthy(Node node) => node.Status?.Ready != true || inRepair.Contains(node.Metadata.Name);
    }

    /// <summary>Who else has a say about this machine.</summary>
    public static string? OfMachine(RepairSeen seen, DateTimeOffset wall)
    {
        if (FenceTaints.IsFenced(seen.Node!))
        {
            return "it is fenced";
        }

        if (seen.Node!.Spec?.Unschedulable == true)
        {
            return $"it is cordoned; 'kubectl uncordon {seen.Name}' allows a repair";
        }

        if (seen.Upgrades.FirstOrDefault(upgrade => IsCanary(seen.Name, upgrade)) is { } tried)
        {
            return $"it is a canary of {Operations.NameOf(tried)}, whose fault a repair would hide";
        }

        if (seen.Pool is { Spec.Paused: true } pool)
        {
            return $"spec.paused of NodePool {pool.Metadata.Name} is true";
        }

        if (seen is { Task: { } task, OwnTask: null } && MayExplainFault(task, seen.Host, wall))
        {
            return $"it has another task, which 'kubectl get hosttask {seen.Name}' shows";
        }

        var request = new GateRequest(OperationKind.WorkerRepair, Operations.RepairOf(seen.Name)) { Machine = seen.Host };
        return seen.Gate.Decide(request, seen.Machines.All, wall)?.Message;
    }

    public static string? Recovery(RepairSeen seen, RepairStatus status, DateTimeOffset wall)
    {
        if (status.HoldEndedAt + AfterHold > wall)
        {
            return "it gets two minutes to return by itself";
        }

        return seen.WatchedSince + AfterStart > wall ? "the operator has just started" : null;
    }

    private static bool IsCanary(string host, NodeUpgrade upgrade) =>
        upgrade.Status is { StartedAt: not null, Phase: not (UpgradePhase.Trial or UpgradePhase.Undone) }
        && !upgrade.IsComplete()
        && (upgrade.Spec.Canary?.Hosts.Contains(host) == true || upgrade.Status.StandIn == host)
        && !HeldMachines.AreAllThatIsLeft(upgrade.Status);

    /// <summary>Only a reboot explains a silent agent.</summary>
    private static bool MayExplainFault(HostTask task, Host host, DateTimeOffset wall) =>
        task.Metadata.CreationTimestamp + OtherTaskLimit > wall && (task.Spec.Reboot is not null || !host.Health(wall).IsSilent);
}
