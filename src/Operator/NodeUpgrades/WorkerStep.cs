using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>The next step of a machine that has its turn.</summary>
/// <param name="Effect">Null while it waits.</param>
/// <param name="Message">What is being done.</param>
/// <param name="WakeAt">When to look again; null when a change of the machine says so.</param>
public sealed record WorkerStep(MachineEffect? Effect, string Message, DateTimeOffset? WakeAt = null)
{
    /// <summary>Null for a step outside <see cref="TurnStages"/>, such as a rollback.</summary>
    public TurnStage? Stage { get; init; }

    /// <summary>Why the machine cannot go on, and the upgrade should stop; null when it can.</summary>
    public string? Fault { get; private init; }

    public static WorkerStep Stop(string fault) => new(null, fault) { Fault = fault };
}
