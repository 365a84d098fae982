using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Operator.Draining;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one NodePool.</summary>
public sealed record PoolState(string Name, int Workers, int Ready, string? PricePerHour)
{
    /// <summary>What needs a person; null when nothing does.</summary>
    public string? Problem => Concern?.Problem;

    public bool Good => Problem is null;

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    /// <summary>Says what it counts: elsewhere "ready" is no number.</summary>
    public int ReadyWorkers => Ready;

    public static PoolState Of(NodePool pool)
    {
        // A pause is deliberate, so it needs no attention.
        var fault = pool.Spec.Paused ? null
            : pool.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" });
        var status = pool.Status;
        fault ??= status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Degraded, Reason: LocalData.Reason });
        return new PoolState(pool.Metadata.Name, status.Workers ?? 0, status.Ready ?? 0, status.PricePerHour)
        {
            Concern = fault is null ? null : Concern.Quoting(nameof(NodePool), pool.Metadata.Name, fault),
        };
    }
}
