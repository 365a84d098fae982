using System.Text.Json.Serialization;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one machine.</summary>
/// <param name="Problem">What needs a person; null when nothing does.</param>
public sealed record HostState(string Name, HostRole? Role, string? Problem)
{
    /// <summary>Whether it runs and can be reached. One whose certificates expire soon still does.</summary>
    [JsonIgnore]
    public bool Works { get; init; } = true;

    /// <summary>Whether it is not heard, as is expected during a reboot. That is no problem, but it is not ready.</summary>
    [JsonIgnore]
    public bool IsAway { get; init; }

    public string? KubernetesVersion { get; init; }

    /// <inheritdoc cref="MachineHealth.Overall"/>
    public PartState State { get; init; }

    /// <inheritdoc cref="MachineHealth.Plan"/>
    public WorkKind? PlannedBy { get; init; }

    /// <inheritdoc cref="PlannedWork.Until"/>
    public DateTimeOffset? PlannedUntil { get; init; }

    public bool Good => Problem is null;

    [JsonPropertyName("ready")]
    public bool IsReady => Problem is null && !IsAway;

    /// <param name="concerns">Of the whole cluster, causes first.</param>
    public static IReadOnlyList<HostState> Of(IEnumerable<MachineHealth> machines, IEnumerable<Concern> concerns)
    {
        var byMachine = concerns
            .Where(concern => concern.Kind is "Host" or "Node" && concern.Reason is not (ConcernReasons.Restored or ConcernReasons.KeyCopy))
            .ToLookup(concern => concern.Name, StringComparer.Ordinal);
        return
        [
            .. machines.Select(machine => new HostState(machine.Name, machine.Role, byMachine[machine.Name].FirstOrDefault()?.Problem)
            {
                KubernetesVersion = machine.Host?.Status.KubernetesVersion,
                State = machine.Overall,
                PlannedBy = machine.Plan?.Kind,
                PlannedUntil = machine.Plan?.Until,
                Works = byMachine[machine.Name].All(concern => concern.Reason == ConcernReasons.Expiring),
                IsAway = machine is { MayBeAway: true, Hearing: not Hearing.Heard },
            }),
        ];
    }
}
