using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Operator;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

public enum OperatorPresence
{
    /// <summary>Its Lease may not be read, is from the future, or does not exist, as with <c>--leader-elect=false</c>.</summary>
    Unknown,
    Running,
    Absent,
}

/// <summary>What <c>daytwo status</c> reports about the operator.</summary>
/// <param name="Leader">Who holds the Lease; null unless it runs.</param>
public sealed record OperatorState(OperatorPresence State, string? Leader = null)
{
    public const string Kind = "Operator";

    /// <summary>Of its Lease and its Deployment.</summary>
    public const string Name = Kinds.OperatorName;

    private const string Kubectl = $"kubectl -n {Kinds.SecretsNamespace}";

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    public static OperatorState Of(OperatorHealth health, OperatorDeployment? deployment) => health switch
    {
        { State: PartState.Working } => new OperatorState(OperatorPresence.Running, health.Leader),
        { HasNeverRun: true } => Absent("no operator has started yet", health.Since, deployment),
        { State: PartState.Failed } => Absent($"no operator has run since {health.Since:u}", health.Since, deployment),
        _ => new OperatorState(OperatorPresence.Unknown),
    };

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
