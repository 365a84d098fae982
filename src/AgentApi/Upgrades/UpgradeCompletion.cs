using Daytwo.Crds;

namespace Daytwo.AgentApi.Upgrades;

/// <summary>The one definition of "Complete", for the operator, agents and commands.</summary>
public static class UpgradeCompletion
{
    /// <summary>Whether all stages were done for the present spec. Unless it repeats, the object then does nothing any more.</summary>
    public static bool IsComplete(this NodeUpgrade upgrade) => upgrade.Status.Conditions?.Any(condition =>
        condition is { Type: ConditionTypes.Complete, Status: "True" }
        && condition.ObservedGeneration == upgrade.Metadata.Generation) == true;

    /// <summary>Whether it is complete, and no further run follows.</summary>
    public static bool IsOver(this NodeUpgrade upgrade) => upgrade.IsComplete() && upgrade.Spec.Repeat != true;
}
