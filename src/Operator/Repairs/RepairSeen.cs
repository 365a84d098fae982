using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.Repairs;

/// <summary>Everything that a decision about the repair of a worker depends on.</summary>
/// <param name="Node">Null when no Node has the name of the Host.</param>
internal sealed record RepairSeen(Host Host, Node? Node)
{
    /// <summary>Null outside pools.</summary>
    public NodeClaim? Claim { get; init; }

    /// <summary>Null outside pools.</summary>
    public NodePool? Pool { get; init; }

    /// <summary>The types of the Node's conditions that are True. Read only if the policy names some.</summary>
    public IReadOnlyList<string> TrueConditions { get; init; } = [];

    /// <summary>The machine's task, whichever operation ordered it.</summary>
    public HostTask? Task { get; init; }

    /// <summary>What EC2 has answered to this process about the last attempt; null when it was not asked.</summary>
    public RebootAnswer? Answer { get; init; }

    public FilteredHosts Machines { get; init; } = new([], null);

    public IReadOnlyList<Node> Nodes { get; init; } = [];

    public IReadOnlyList<NodeClaim> Claims { get; init; } = [];

    public IReadOnlyList<NodeUpgrade> Upgrades { get; init; } = [];

    public OperationGate Gate { get; init; } = OperationGate.Idle;

    /// <summary>When this process began to lead.</summary>
    public DateTimeOffset? WatchedSince { get; init; }

    public string Name => Host.Metadata.Name;

    /// <summary>Null when repair is off, and while the worker joins or leaves its pool.</summary>
    public RepairSpec? Policy => Claim is null || IsMember(Claim) ? Pool?.Spec.Repair ?? Host.Spec.Repair : null;

    /// <summary>The field of a Host allows only what its agent does.</summary>
    public bool MayUseCloud => Pool?.Spec.Repair is not null;

    public HostTask? OwnTask => Task is not null && Operations.IsRepair(Task) ? Task : null;

    /// <summary>What is wrong with the Node; null when nothing is, or there is none.</summary>
    public string? Symptom
    {
        get
        {
            if (Node is not null && Node.Status?.Ready != true)
            {
                return "its Node is not Ready";
            }

            return Policy?.Conditions?.FirstOrDefault(TrueConditions.Contains) is { } problem ? $"its Node has the condition {problem}" : null;
        }
    }

    public static bool IsMember(NodeClaim claim) => claim is { Status.ReadyAt: not null, Metadata.DeletionTimestamp: null };
}

/// <param name="Refusal">Null when EC2 has accepted the request.</param>
internal sealed record RebootAnswer(string? Refusal);

/// <summary>Asks EC2 to reboot the worker.</summary>
internal sealed record RebootInstance(RepairAttempt Attempt) : MachineEffect;
