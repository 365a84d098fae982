using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>Everything that a decision about a machine depends on.</summary>
/// <param name="Node">Null until it registers, and after it was deleted.</param>
public sealed record ClaimSeen(NodeClaim Claim, Node? Node)
{
    /// <summary>EC2 shows a new instance after this time at the latest, and a terminated one for longer.</summary>
    private static readonly TimeSpan Shown = TimeSpan.FromMinutes(10);

    /// <summary>Its instance as EC2 showed it last; null when EC2 showed none, or could not be asked.</summary>
    public Instance? Instance { get; init; }

    /// <summary>Why nothing may be done for the machine; null when it may.</summary>
    public string? Hold { get; init; }

    /// <summary>When EC2 takes the machine back, as it told the machine; null when it did not.</summary>
    public DateTimeOffset? TakenBackAt { get; init; }

    /// <summary>Why EC2 could not be asked about the instance; null when it could. Nothing is ended then.</summary>
    public string? Fault { get; init; }

    /// <summary>Why other subnets cannot reach its pods yet, as the end of a sentence; null when they can.</summary>
    public string? MissingRoute { get; init; }

    /// <summary>The pods that it was bought for, while they wait and other pods could take their place.</summary>
    public IReadOnlyList<PlacedPod> Contested { get; init; } = [];

    /// <summary>The result of its present attempt; null when this process has not asked for it.</summary>
    public LaunchAnswer? Answer { get; init; }

    /// <summary>The last lines of its console; null when nobody has looked.</summary>
    public string? Console { get; init; }

    /// <summary>When EC2 was told to end the instance; null when this process did not.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Its pods, once it ends.</summary>
    public Drain? Drain { get; init; }

    /// <summary>All of the cluster, while it is drained.</summary>
    public IReadOnlyList<PersistentVolume> PersistentVolumes { get; init; } = [];

    /// <summary>Its pool, once it ends; null when that is deleted.</summary>
    public NodePool? Pool { get; init; }

    /// <summary>Why its repair asks for another machine; null when it does not.</summary>
    public string? GivenUp { get; init; }

    /// <summary>All machines, once it ends with a Node that is not Ready. They show whether it only looks dead.</summary>
    public FilteredHosts Machines { get; init; } = new([], null);

    /// <summary>All Nodes, in the same case.</summary>
    public IReadOnlyList<Node> Nodes { get; init; } = [];

    /// <summary>The names of its VolumeAttachments, once its instance shuts down.</summary>
    public IReadOnlyList<string> Volumes { get; init; } = [];

    /// <summary>Whether the instance ended so long ago that EC2 has forgotten it.</summary>
    public bool IsForgotten(DateTimeOffset wall) => Fault is null && Instance is null && Claim.Status.LaunchedAt + Shown < wall;
}

/// <summary>What EC2 said to an attempt.</summary>
/// <param name="Result">Null when it refused, or did not answer.</param>
/// <param name="Fault">Why there is no result.</param>
public sealed record LaunchAnswer(int Attempt, LaunchResult? Result, string? Fault, DateTimeOffset At)
{
    /// <summary>EC2's code for a refusal that stays as long as the same is asked for; null when asking again may help.</summary>
    public string? Refusal { get; init; }

    public static LaunchAnswer Of(InstanceAttempt attempt, CloudException failure, DateTimeOffset at) =>
        new(attempt.Number, null, failure.Message, at) { Refusal = failure.IsTransient ? null : failure.Code };
}

/// <summary>What is done for a machine.</summary>
public abstract record ClaimEffect
{
    private ClaimEffect()
    {
    }

    /// <summary>Asks EC2 for an instance. Doing it again gives the same one.</summary>
    public sealed record Launch(InstanceAttempt Attempt) : ClaimEffect;

    /// <summary>Gives the Node its labels, its provider and the range of its pods.</summary>
    public sealed record SetUp(Node Node, string ProviderId) : ClaimEffect;

    /// <summary>Lets only these pods run there.</summary>
    public sealed record Reserve(Node Node, IReadOnlyList<PlacedPod> Pods) : ClaimEffect;

    /// <summary>Lets all pods run there. The machine's right to join ends.</summary>
    public sealed record Admit(Node Node) : ClaimEffect;

    public sealed record ReadConsole : ClaimEffect;

    /// <summary>Deletes the claim, because its Node was deleted.</summary>
    public sealed record Release : ClaimEffect;

    public sealed record Cordon(Node Node) : ClaimEffect;

    /// <summary>Asks pods to leave, as far as their budgets allow.</summary>
    public sealed record Evict(IReadOnlyList<PlacedPod> Pods) : ClaimEffect;

    /// <summary>Lets pods go, whatever their budgets say.</summary>
    public sealed record Delete(IReadOnlyList<PlacedPod> Pods) : ClaimEffect;

    /// <summary>Ends the instance.</summary>
    /// <param name="AtOnce">Without waiting for its operating system.</param>
    public sealed record Terminate(bool AtOnce = false) : ClaimEffect;

    /// <summary>Frees the pods and volumes of a machine that is off.</summary>
    public sealed record Fence(Node Node, IReadOnlyList<PlacedPod> Pods) : ClaimEffect;

    /// <summary>Removes what is left in the API of a machine that is gone.</summary>
    public sealed record Forget(Node? Node) : ClaimEffect;
}
