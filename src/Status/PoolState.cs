using System.Text.Json.Serialization;
using Daytwo.Crds;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one NodePool.</summary>
/// <param name="Problem">What needs a person; null when nothing does.</param>
internal sealed record PoolState(string Name, int Workers, int Ready, string? PricePerHour, string? Problem)
{
    public bool Good => Problem is null;

    /// <inheritdoc cref="Concern.Since"/>
    [JsonIgnore]
    public DateTimeOffset? Since { get; init; }

    /// <summary>Says what it counts: elsewhere "ready" is no number.</summary>
    public int ReadyWorkers => Ready;

    public static PoolState Of(NodePool pool)
    {
        // A pause is deliberate, so it needs no attention.
        var fault = pool.Spec.Paused ? null
            : pool.Status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" });
        var status = pool.Status;
        return new PoolState(pool.Metadata.Name, status.Workers ?? 0, status.Ready ?? 0, status.PricePerHour, fault?.Message)
        {
            Since = fault?.LastTransitionTime,
        };
    }
}
