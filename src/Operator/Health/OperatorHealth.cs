using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Health;

/// <summary>Whether an operator runs, by its Lease and the clock. Without one, what it has written is no evidence.</summary>
/// <param name="State">Unknown if the Lease may not be read, is from the future, or is not used.</param>
public sealed record OperatorHealth(PartState State)
{
    /// <summary>After the Lease has expired, another replica gets this long to take over.</summary>
    private static readonly TimeSpan Takeover = TimeSpan.FromSeconds(25);

    /// <summary>A new installation has to pull its image first.</summary>
    private static readonly TimeSpan FirstStart = TimeSpan.FromMinutes(2);

    /// <summary>Who holds the Lease; null unless the operator works.</summary>
    public string? Leader { get; private init; }

    /// <summary>Since when none has run; null unless it has failed.</summary>
    public DateTimeOffset? Since { get; private init; }

    public bool HasNeverRun { get; private init; }

    public static OperatorHealth Of(OperatorEvidence seen, DateTimeOffset now)
    {
        if (seen.Lease is not { RenewTime: { } renewed } lease)
        {
            return seen.InstalledAt + FirstStart < now
                ? new OperatorHealth(PartState.Failed) { Since = seen.InstalledAt, HasNeverRun = true }
                : new OperatorHealth(PartState.Unknown);
        }

        if (renewed > now + AgentSilence.ClockTolerance)
        {
            // It may have died since.
            return new OperatorHealth(PartState.Unknown);
        }

        return renewed + TimeSpan.FromSeconds(lease.LeaseDurationSeconds ?? 0) + Takeover > now
            ? new OperatorHealth(PartState.Working) { Leader = lease.HolderIdentity is { Length: > 0 } holder ? holder : null }
            : new OperatorHealth(PartState.Failed) { Since = renewed };
    }
}

/// <param name="InstalledAt">When its Deployment was created; null when it has none, or when a missing Lease would not show.</param>
public sealed record OperatorEvidence(LeaseSpec? Lease, DateTimeOffset? InstalledAt);
