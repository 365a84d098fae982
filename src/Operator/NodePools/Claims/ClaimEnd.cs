using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>Ends a machine: its pods move elsewhere first, as their budgets allow.</summary>
/// <remarks>
/// Guarantee: a Node whose pods or volumes could move elsewhere is fenced or deleted only when EC2 says that its instance is terminated.
/// And a machine stays while local data lacks consent or a budget keeps a pod, unless EC2 takes it back.
/// A stopped or lost one has no pods that a budget could keep, but it still has its disk.
/// </remarks>
public static class ClaimEnd
{
    /// <summary>The reason of a drain that is past its limit.</summary>
    private const string DrainBlocked = "DrainBlocked";

    /// <summary>For the pods to leave, before a person has to look.</summary>
    private static readonly TimeSpan DrainLimit = TimeSpan.FromHours(1);

    /// <summary>Until EC2 shows every instance that it has started. A later one is found as a leftover.</summary>
    private static readonly TimeSpan Visible = TimeSpan.FromMinutes(2);

    /// <summary>For a Node to be Ready again. No pod ends without its kubelet, so a longer drain would only keep them down.</summary>
    private static readonly TimeSpan NotReadyLimit = TimeSpan.FromMinutes(2);

    /// <summary>For the pods of a Node that is Ready, and has a fault that no repair has cured.</summary>
    private static readonly TimeSpan UnrepairedLimit = TimeSpan.FromMinutes(5);

    /// <summary>Kubernetes detaches volumes at once only while the fenced Node exists.</summary>
    private static readonly TimeSpan DetachLimit = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan ScarceFor = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    public static ClaimStep Next(ClaimSeen seen, DateTimeOffset wall)
    {
        var status = seen.Claim.Status;
        if (seen.Fault is { } fault)
        {
            return Ending(seen, fault) with { WakeAt = wall + RetryDelay };
        }

        if (status.InstanceID is null)
        {
            return seen.Answer?.Result is LaunchResult.Launched { Instance: var started } ? ClaimLaunch.Launched(status, started)
                : seen.Instance is { } found ? ClaimLaunch.Launched(status, found)
                : status.Attempt is { } attempt && seen.Answer?.Result is null && attempt.At + Visible > wall
                    ? Ending(seen, "Waits until EC2 shows whether an instance was started") with { WakeAt = wall + PollInterval }
                : Forget(seen);
        }

        // That EC2 does not list an instance proves nothing: only one that was terminated by its id is forgotten.
        if (seen.Instance is { State: InstanceState.ShuttingDown or InstanceState.Terminated }
            || (seen.IsForgotten(wall) && seen.EndedAt is not null))
        {
            return FreePods(seen, wall);
        }

        if (seen.EndedAt + RetryDelay > wall)
        {
            return Ending(seen, $"Terminating instance {status.InstanceID}") with { WakeAt = wall + PollInterval };
        }

        if (status.ReadyAt is null || seen.EndedAt is not null || seen.IsForgotten(wall))
        {
            return Terminate(seen);
        }

        if (seen.Instance is { State: InstanceState.Stopping or InstanceState.Stopped })
        {
            return EndStopped(seen, wall);
        }

        if (seen is { Node: { } node, Drain: { } drain })
        {
            return DrainUnlessDead(seen, node, drain, wall);
        }

        return OnDisk(seen).LosesData ? HoldForDisk(seen, "has no Node", wall) : Terminate(seen);
    }

    /// <summary>Pods have two minutes to move, and those that then wait get another worker meanwhile.</summary>
    public static ClaimStep TakenBack(NodeClaim claim, DateTimeOffset at, DateTimeOffset wall)
    {
        var (status, offering) = (claim.Status, claim.Status.Attempt?.Offering ?? claim.Spec.Offerings[0]);
        var message = $"EC2 reclaims spot instance {status.InstanceID} at {at:HH:mm:ss} UTC; draining it";
        // EC2 is short of these just now, and would soon take the next one back, too.
        var scarce = new SoldOutOffering
        {
            Type = offering.Type,
            Zone = offering.Zone,
            Capacity = offering.Capacity,
            Reason = message,
            Until = ApiTime.Of(wall + ScarceFor),
        };
        return new ClaimStep(status with { SoldOut = [.. status.SoldOut ?? [], scarce] }, "SpotInterruption", message)
        {
            Effect = new ClaimEffect.Release(),
            Event = Notice.Warning("SpotInterruption", "Terminate", message),
        };
    }

    /// <summary>Whether the end of a machine waits for a person. It then holds up no other machine.</summary>
    public static bool IsHeld(NodeClaim claim) => ReasonOf(claim) is LocalData.Reason or DrainBlocked;

    public static bool IsDraining(NodeClaim claim) => claim.Metadata.DeletionTimestamp is not null && !IsHeld(claim);

    private static string? ReasonOf(NodeClaim claim) =>
        claim.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready)?.Reason;

    /// <summary>What EC2 takes back is lost in any case, and its pods are better off elsewhere.</summary>
    private static DrainPolicy PolicyOf(ClaimSeen seen)
    {
        var consent = seen.Pool is { } pool ? pool.Spec.Drain?.DeleteLocalData : seen.Claim.Spec.DeleteLocalData;
        return new DrainPolicy
        {
            Force = true,
            DeleteLocalData = consent == true || seen.TakenBackAt is not null,
            LostDisk = new LostDisk(seen.Claim.Metadata.Name, seen.PersistentVolumes),
        };
    }

    private static ClaimStep DrainUnlessDead(ClaimSeen seen, Node node, Drain drain, DateTimeOffset wall)
    {
        var (status, outage) = (seen.Claim.Status, BalancerOutage.Of(seen.Machines, seen.Nodes, wall));
        var looksDead = node.Status?.Ready != true && outage is null;
        var isUnrepaired = status.Conditions?.Any(one => one is { Type: ConditionTypes.Failed, Reason: ClaimJoin.Unrepaired }) == true;
        status = status with { NotReadySince = looksDead ? status.NotReadySince ?? ApiTime.Of(wall) : null };
        if (looksDead && OnDisk(seen).LosesLastingData)
        {
            return HoldForDisk(seen, "has a Node that is NotReady", wall) with { Status = status };
        }

        var isOverdue = status.NotReadySince + NotReadyLimit <= wall;
        var plan = DrainPlan.Of(drain.Pods, PolicyOf(seen));
        var isGivenUp = looksDead && isUnrepaired && (!plan.LosesData || IsLost(seen, wall));
        if (isGivenUp || (isOverdue && IsLost(seen, wall)))
        {
            return Terminate(seen) with { Effect = new ClaimEffect.Terminate(AtOnce: true) };
        }

        if (plan.LosesData)
        {
            return Hold(seen, plan, LocalData.Reason, plan.DataObjection(Consent(seen, plan)), wall) with { Status = status };
        }

        status = ReasonOf(seen.Claim) == LocalData.Reason ? status with { DrainResumedAt = ApiTime.Of(wall) } : status;
        var since = status.DrainResumedAt ?? seen.Claim.Metadata.DeletionTimestamp ?? wall;
        // Its pods may still run, so their budgets count. But nothing there will ever end those that were evicted.
        var isStuck = isOverdue || (isUnrepaired && outage is null && since + UnrepairedLimit <= wall);
        if (isStuck && plan.Next.Count == 0)
        {
            return Terminate(seen);
        }

        var step = DrainFirst(seen, node, drain, plan, since, wall);
        return step with { Status = status, Message = outage is null ? step.Message : $"{step.Message}; {outage}" };
    }

    /// <summary>If it is started again, the time for which it was off does not make it look dead.</summary>
    private static ClaimStep EndStopped(ClaimSeen seen, DateTimeOffset wall) => OnDisk(seen).LosesData
        ? HoldForDisk(seen, "is stopped", wall) with { Status = seen.Claim.Status with { NotReadySince = null } }
        : Terminate(seen);

    private static DrainPlan OnDisk(ClaimSeen seen) => DrainPlan.OfSilentNode(seen.Drain?.Pods ?? [], PolicyOf(seen));

    /// <param name="state">Why the machine cannot be drained, to follow its name.</param>
    private static ClaimStep HoldForDisk(ClaimSeen seen, string state, DateTimeOffset wall)
    {
        var onDisk = OnDisk(seen);
        var consent = seen.Pool is null ? "terminate the instance" : $"terminate the instance, or {Consent(seen, onDisk)}";
        var objection = $"instance {seen.Claim.Status.InstanceID} {state}, and {onDisk.DataObjection(consent)}";
        return Hold(seen, DrainPlan.Of(seen.Drain?.Pods ?? [], PolicyOf(seen)), LocalData.Reason, objection, wall);
    }

    private static string Consent(ClaimSeen seen, DrainPlan plan) => seen.Pool switch
    {
        { } pool => $"{LocalData.Consent} in NodePool {pool.Metadata.Name}",
        _ when plan.Volumes.Count > 0 => "move the data and delete these volumes",
        _ => "delete these pods",
    };

    /// <summary>No time limit runs. The other pods leave as far as their budgets allow, since the machine may be unhealthy.</summary>
    private static ClaimStep Hold(ClaimSeen seen, DrainPlan plan, string reason, string objection, DateTimeOffset wall)
    {
        var held = new ClaimStep(seen.Claim.Status, reason, objection)
        {
            Event = ReasonOf(seen.Claim) == reason ? null : Notice.Warning(reason, "Terminate", objection),
            WakeAt = wall + RetryDelay,
        };
        if (seen.Node is { } node && node.Spec?.Unschedulable != true)
        {
            return held with { Effect = new ClaimEffect.Cordon(node) };
        }

        PlacedPod[] others = [.. plan.Next.Where(pod => !Protection.IsKept(pod))];
        return others.Length == 0 || seen.Drain?.AskedAt + RetryDelay > wall ? held : held with { Effect = new ClaimEffect.Evict(others) };
    }

    /// <summary>Whether its agent is silent, too, while most other workers are well.</summary>
    private static bool IsLost(ClaimSeen seen, DateTimeOffset wall) =>
        seen.Machines.All.Where(host => host.Metadata.Name == seen.Claim.Metadata.Name).All(host => host.Health(wall).IsSilent)
        && !BalancerOutage.AffectsMost(BalancerOutage.WorkersAmong(seen.Nodes, seen.Machines), node => node.Status?.Ready != true);

    /// <summary>Deleting the Node deletes its pods by force, too. An instance that is shutting down may still run them.</summary>
    private static ClaimStep FreePods(ClaimSeen seen, DateTimeOffset wall)
    {
        var pods = (seen.Drain?.Pods ?? []).Where(DrainedPods.MustLeave).ToList();
        var status = seen.Claim.Status;
        if (seen.Node is not { } node || pods.Count + seen.Volumes.Count == 0 || status.TerminatedAt + DetachLimit <= wall)
        {
            return Forget(seen);
        }

        if (seen.Instance is { State: InstanceState.ShuttingDown })
        {
            return Ending(seen, $"Its pods and volumes move when instance {status.InstanceID} has shut down") with { WakeAt = wall + PollInterval };
        }

        if (seen.Instance is null && node.Status?.Ready == true)
        {
            var doubt = $"EC2 does not know instance {status.InstanceID}, but its Node is Ready: check that the credentials are of its account";
            return Ending(seen, doubt) with { WakeAt = wall + RetryDelay };
        }

        var state = seen.Instance is null ? "no longer exists" : "is terminated";
        var proof = $"EC2 says that instance {status.InstanceID} {state}, so its pods and volumes are freed";
        return Ending(seen, proof) with
        {
            Status = status with { TerminatedAt = status.TerminatedAt ?? ApiTime.Of(wall) },
            Effect = FenceTaints.IsFenced(node) ? null : new ClaimEffect.Fence(node, pods),
            Event = status.TerminatedAt is null ? Notice.Warning("Fenced", "Fence", proof) : null,
            WakeAt = wall + PollInterval,
        };
    }

    private static ClaimStep DrainFirst(ClaimSeen seen, Node node, Drain drain, DrainPlan plan, DateTimeOffset since, DateTimeOffset wall)
    {
        if (node.Spec?.Unschedulable != true)
        {
            return Ending(seen, "Its pods move elsewhere") with { Effect = new ClaimEffect.Cordon(node) };
        }

        if (plan.Leaving.Count == 0)
        {
            return Terminate(seen);
        }

        if (seen.TakenBackAt is null && since + DrainLimit <= wall)
        {
            return Overtime(seen, drain, plan, wall);
        }

        // A pod that must not be disturbed may have come before the node was cordoned. It ends its work, unless EC2 does not wait.
        var kept = seen.TakenBackAt is null ? plan.Leaving.Where(Protection.IsKept).ToArray() : [];
        plan = kept.Length == 0 ? plan : DrainPlan.Of(drain.Pods.Except(kept), PolicyOf(seen));
        if (plan.Leaving.Count == 0)
        {
            return Ending(seen, $"Waits for {DrainedPods.Names(kept)} to finish") with { WakeAt = wall + RetryDelay };
        }

        // Only a machine that EC2 takes back is past the limit here, however long it has waited before.
        var start = since + DrainLimit < wall ? wall - DrainLimit : since;
        return DrainStep.Of(drain, plan, DrainLimit, DrainDeadline.Delete, start, wall) switch
        {
            DrainStep.Evict evict => Ending(seen, evict.Message) with { Effect = new ClaimEffect.Evict(evict.Pods) },
            DrainStep.Delete delete => Ending(seen, delete.Message) with { Effect = new ClaimEffect.Delete(delete.Pods) },
            DrainStep.Wait wait => Ending(seen, wait.Message) with { WakeAt = wait.Until },
            _ => Terminate(seen),
        };
    }

    /// <summary>Time overrules no budget and no annotation. Only pods that were evicted and do not end are given up.</summary>
    private static ClaimStep Overtime(ClaimSeen seen, Drain drain, DrainPlan plan, DateTimeOffset wall)
    {
        if (plan.Leaving.All(pod => pod.Metadata.DeletionTimestamp + DrainStep.DeletionLimit <= wall))
        {
            return Terminate(seen);
        }

        var pods = string.Join(", ", drain.Refusals.Take(3).DefaultIfEmpty(DrainedPods.Waiting(plan.Leaving)));
        var objection = $"after an hour, its drain still waits for {pods}: let their budgets and annotations allow it, or delete the pods";
        return Hold(seen, plan, DrainBlocked, objection, wall);
    }

    private static ClaimStep Terminate(ClaimSeen seen) =>
        Ending(seen, $"Terminating instance {seen.Claim.Status.InstanceID}") with { Effect = new ClaimEffect.Terminate() };

    private static ClaimStep Forget(ClaimSeen seen) => Ending(seen, "Its instance is terminated") with { Effect = new ClaimEffect.Forget(seen.Node) };

    private static ClaimStep Ending(ClaimSeen seen, string message) => new(seen.Claim.Status, "Ending", message);
}
