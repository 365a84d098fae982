using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.NodePools.Claims;

/// <summary>The machine p0 in the stages of its life. Each has begun at <see cref="Now"/>.</summary>
internal static class ClaimScenes
{
    public static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    public static readonly PlacedPod Web = new() { Metadata = new() { Name = "web" } };

    public static readonly Instance Started = new()
    {
        Id = "i-1",
        Type = "m7i.large",
        Zone = "a",
        State = InstanceState.Running,
        PrivateAddress = "10.0.0.7",
        Launched = Now,
    };

    private static readonly NodeClaimSpec Spec = new()
    {
        Offerings = [Spot("m7i.large", "a"), Spot("m7i.large", "b"), Spot("c7i.large", "b"), Spot("r7i.large", "b"), Spot("t3.large", "b")],
        Labels = new Dictionary<string, string> { ["team"] = "web", ["tier"] = "front" },
        PodRange = "10.200.0.0/24",
        JoinTimeout = TimeSpan.FromMinutes(10),
    };

    public static readonly ClaimSeen Wanted = new(new NodeClaim { Metadata = new() { Name = "p0", Uid = "1" }, Spec = Spec }, null);
    public static readonly ClaimSeen Asked = Wanted.After(0);
    public static readonly ClaimSeen Booting =
        Asked.In(InstanceState.Running).With(old => old with { InstanceID = "i-1", LaunchedAt = Now });

    /// <summary>Its Node is set up, and Ready.</summary>
    public static readonly ClaimSeen Registered = Booting with
    {
        Node = new Node
        {
            Metadata = new() { Name = "p0", Labels = Spec.Labels },
            Spec = new() { ProviderId = "aws:///a/i-1", PodCidr = Spec.PodRange },
            Status = new() { Ready = true },
        },
    };

    public static readonly ClaimSeen Joined = Registered.With(old => old with { ReadyAt = Now });

    /// <summary>It is cordoned, and has the pod <see cref="Web"/>.</summary>
    public static readonly ClaimSeen Ending = Joined.Deleted().WithNode(old => old with { Unschedulable = true }).Running(Web);

    public static ClaimedOffering Spot(string type, string zone) => new() { Type = type, Zone = zone, Capacity = CapacityType.Spot };

    extension(ClaimSeen seen)
    {
        public Decision<NodeClaimStatus, ClaimEffect> At(int seconds) => ClaimDecisions.Decide(seen, Now.AddSeconds(seconds));

        public ClaimSeen After(int seconds) => seen.With(_ => seen.At(seconds).Status);

        public ClaimSeen With(Func<NodeClaimStatus, NodeClaimStatus> change) =>
            seen with { Claim = seen.Claim with { Status = change(seen.Claim.Status) } };

        public ClaimSeen WithNode(Func<NodeSpec, NodeSpec> change) =>
            seen with { Node = seen.Node! with { Spec = change(seen.Node.Spec!) } };

        public ClaimSeen Deleted() =>
            seen with { Claim = seen.Claim with { Metadata = seen.Claim.Metadata with { DeletionTimestamp = Now } } };

        public ClaimSeen Ready(bool isReady) => seen with { Node = seen.Node! with { Status = new() { Ready = isReady } } };

        public ClaimSeen In(InstanceState? state) => seen with { Instance = state is null ? null : Started with { State = state.Value } };

        public ClaimSeen Running(params PlacedPod[] pods) => seen with { Drain = new Drain(pods, null, []) };
    }

    extension(Decision<NodeClaimStatus, ClaimEffect> decision)
    {
        public string? Does =>
            decision.Effect is ClaimEffect.Terminate { AtOnce: true } ? "TerminateAtOnce" : decision.Effect?.GetType().Name;

        public string Reason => decision.Status.Conditions!.Single(condition => condition.Type == "Ready").Reason;

        public string Message => decision.Status.Conditions!.Single(condition => condition.Type == "Ready").Message;

        /// <summary>The types of the conditions that are True.</summary>
        public string Is => string.Join(' ', decision.Status.Conditions!.Where(one => one.Status == "True").Select(one => one.Type));

        /// <summary>In seconds from <see cref="Now"/>.</summary>
        public int? Wakes => (int?)(decision.WakeAt - Now)?.TotalSeconds;
    }
}
