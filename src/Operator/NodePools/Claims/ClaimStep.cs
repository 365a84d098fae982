using Daytwo.Crds.Pools;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>What comes next for a machine.</summary>
/// <param name="Status">Without its conditions.</param>
/// <param name="Reason">Of the condition Ready.</param>
public sealed record ClaimStep(NodeClaimStatus Status, string Reason, string Message)
{
    public ClaimEffect? Effect { get; init; }

    /// <summary>When to look again; null when a change says so.</summary>
    public DateTimeOffset? WakeAt { get; init; }

    public bool IsReady { get; init; }

    /// <summary>Whether the machine is given up.</summary>
    public bool IsFailed { get; init; }

    public Notice? Event { get; init; }

    public static ClaimStep Fail(NodeClaimStatus status, string reason, string message) => new(status, reason, message)
    {
        IsFailed = true,
        Event = Notice.Warning(reason, "Join", message),
    };
}
