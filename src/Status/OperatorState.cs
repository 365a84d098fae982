using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

internal enum OperatorPresence
{
    /// <summary>Its Lease may not be read, is from the future, or does not exist, as with <c>--leader-elect=false</c>.</summary>
    Unknown,
    Running,
    Absent,
}

/// <summary>Whether an operator runs, by its Lease and the clock. Conditions are evidence only while one does.</summary>
/// <param name="Leader">Who holds the Lease; null unless it runs.</param>
internal sealed record OperatorState(OperatorPresence State, string? Leader = null)
{
    public const string Kind = "Operator";

    /// <summary>Of its Lease and its Deployment.</summary>
    public const string Name = Kinds.OperatorName;

    private const string Kubectl = $"kubectl -n {Kinds.SecretsNamespace}";

    /// <summary>After the Lease has expired, another replica gets this long to take over.</summary>
    private static readonly TimeSpan Takeover = TimeSpan.FromSeconds(25);

    /// <summary>A new installation has to pull its image first.</summary>
    private static readonly TimeSpan FirstStart = TimeSpan.FromMinutes(2);

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    public static OperatorState Of(ClusterObjects seen, DateTimeOffset now)
    {
        var deployment = seen.Deployments.Items.SingleOrDefault();
        if (seen.Lease(Name) is { RenewTime: { } renewed } lease)
        {
            if (renewed > now + AgentSilence.ClockTolerance)
            {
                // It may have died since.
                return new OperatorState(OperatorPresence.Unknown);
            }

            return renewed + Duration(lease) + Takeover > now
                ? new OperatorState(OperatorPresence.Running, lease.HolderIdentity is { Length: > 0 } holder ? holder : null)
                : Absent($"no operator has run since {renewed:u}", renewed, deployment);
        }

        if (seen.Leases is { Refusal: null, IsRead: true } && deployment?.Metadata.CreationTimestamp + FirstStart < now)
        {
            return Absent("no operator has started yet", deployment?.Metadata.CreationTimestamp, deployment);
        }

        return new OperatorState(OperatorPresence.Unknown);
    }

    private static TimeSpan Duration(LeaseSpec lease) => TimeSpan.FromSeconds(lease.LeaseDurationSeconds ?? 0);

    private static OperatorState Absent(string finding, DateTimeOffset? since, OperatorDeployment? deployment)
    {
        var (problem, command) = ($"{finding}: nothing is backed up, renewed or upgraded", $"{Kubectl} describe pods");
        if (deployment?.Spec?.Replicas == 0)
        {
            (problem, command) = ($"{problem}. Its Deployment is scaled to 0", $"{Kubectl} scale deployment {Name} --replicas=2");
        }

        var concern = new Concern(Kind, Name, problem, command) { Reason = ConcernReasons.NoOperator, Since = since };
        return new OperatorState(OperatorPresence.Absent) { Concern = concern };
    }
}
