using Daytwo.Cloud;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>Makes a Node out of an instance, and sees whether it stays one.</summary>
public static class ClaimJoin
{
    /// <summary>Keeps pods away until the machine can run them. Its kubelet registers with it.</summary>
    public const string Taint = "daytwo.dev/joining";

    /// <summary>The reason of the condition Failed when no milder step of a repair has helped.</summary>
    public const string Unrepaired = "Unrepaired";

    /// <summary>How often EC2 is asked about the instance of a Node that is not Ready.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan RouteInterval = TimeSpan.FromSeconds(5);

    /// <summary>Twice the scheduler's longest pause between two tries for a pod.</summary>
    private static readonly TimeSpan Reservation = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan ReservationInterval = TimeSpan.FromSeconds(1);

    public static ClaimStep Next(ClaimSeen seen, DateTimeOffset wall)
    {
        var (claim, status) = (seen.Claim, seen.Claim.Status);
        if (seen.Instance is { State: not (InstanceState.Pending or InstanceState.Running) } ended)
        {
            return ClaimStep.Fail(status, "InstanceEnded", $"Instance {ended.Id} is {ended.State}{(ended.Reason is null ? "" : ": " + ended.Reason)}");
        }

        if (status.ReadyAt is not null)
        {
            return seen.Node switch
            {
                null => new ClaimStep(status, "NodeDeleted", "Its Node was deleted; terminating the instance") { Effect = new ClaimEffect.Release() },
                _ when seen.GivenUp is { } why => ClaimStep.Fail(status, Unrepaired, $"Instance {status.InstanceID} is replaced: {why}"),
                { Status.Ready: true } => new ClaimStep(status, "Joined", $"Instance {status.InstanceID} runs pods") { IsReady = true },
                _ when seen.IsForgotten(wall) => ClaimStep.Fail(status, "InstanceEnded", $"Instance {status.InstanceID} is gone"),
                _ => new ClaimStep(status, "NodeNotReady", $"'kubectl describe node {claim.Metadata.Name}' shows why") { WakeAt = wall + PollInterval },
            };
        }

        var provider = NodeIdentity.ProviderId(status.Attempt?.Offering.Zone, status.InstanceID);
        var isLate = status.LaunchedAt + claim.Spec.JoinTimeout <= wall;
        return seen.Node switch
        {
            { } node when !IsSetUp(node, claim.Spec, provider) => isLate
                ? Wait(seen, wall)
                : Joining(status, "Its Node is set up") with { Effect = new ClaimEffect.SetUp(node, provider) },
            _ when seen.MissingRoute is not null => Wait(seen, wall),
            { Status.Ready: true } node when IsKept(node) => Admit(seen, node, wall),
            { Status.Ready: true } => new ClaimStep(status with { ReadyAt = ApiTime.Of(wall) }, "Joined", $"Instance {status.InstanceID} runs pods")
            {
                IsReady = true,
                Event = Notice.Normal("Joined", "Join", $"Instance {status.InstanceID} joined the cluster"),
            },
            _ => Wait(seen, wall),
        };
    }

    private static ClaimStep Admit(ClaimSeen seen, Node node, DateTimeOffset wall)
    {
        var status = seen.Claim.Status;
        if (seen.Contested.Count == 0 || status.ReservedAt + Reservation <= wall)
        {
            return Joining(status, "Its Node is Ready") with { Effect = new ClaimEffect.Admit(node) };
        }

        var isReserved = node.Spec!.Taints!.Any(taint => taint.Key == Taint && taint.Value == node.Metadata.Name);
        return Joining(status with { ReservedAt = status.ReservedAt ?? ApiTime.Of(wall) }, "Its Node waits for the pods that it was started for") with
        {
            Effect = isReserved ? null : new ClaimEffect.Reserve(node, seen.Contested),
            WakeAt = wall + ReservationInterval,
        };
    }

    private static ClaimStep Wait(ClaimSeen seen, DateTimeOffset wall)
    {
        var (spec, status) = (seen.Claim.Spec, seen.Claim.Status);
        var deadline = (status.LaunchedAt ?? wall) + spec.JoinTimeout;
        var what = seen.Node is null ? "has not joined the cluster"
            : seen.Node.Status?.Ready == true ? seen.MissingRoute ?? "has a Node that the API does not let take part: check spec.labels"
            : "has a Node that is not Ready";
        var next = wall + (seen.MissingRoute is null ? PollInterval : RouteInterval);
        return wall < deadline
                ? Joining(status, $"Instance {status.InstanceID} {what} yet") with { WakeAt = next < deadline ? next : deadline }
            : seen.Console is null
                ? Joining(status, $"Instance {status.InstanceID} {what} yet") with { Effect = new ClaimEffect.ReadConsole() }
            : ClaimStep.Fail(
                status with { Console = seen.Console.Length == 0 ? null : seen.Console },
                "JoinTimeout",
                $"Instance {status.InstanceID} {what} after {spec.JoinTimeout.TotalMinutes:0.#} minutes (joinTimeout)");
    }

    private static ClaimStep Joining(NodeClaimStatus status, string message) => new(status, "Joining", message);

    private static bool IsKept(Node node) => node.Spec?.Taints?.Any(taint => taint.Key == Taint) == true;

    private static bool IsSetUp(Node node, NodeClaimSpec spec, string provider) =>
        node.Spec?.ProviderId == provider
        && (spec.PodRange is null || node.Spec?.PodCidr is not null)
        && spec.Labels?.All(label => node.Metadata.Labels?.GetValueOrDefault(label.Key) == label.Value) != false;
}
