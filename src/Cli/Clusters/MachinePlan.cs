using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Provisioning;

namespace Daytwo.Cli.Clusters;

/// <summary>What a machine lacks, as printed.</summary>
internal sealed record MachinePlan(string Host, IReadOnlyList<HostChange> Changes)
{
    /// <summary>Null for machines that are not made on EC2.</summary>
    public PlannedInstance? Instance { get; init; }

    /// <summary>Why a worker is skipped, so that its changes are unknown; null for machines that answer.</summary>
    public string? Skipped { get; init; }

    public static MachinePlan Of(OffWorker worker) => new(worker.Name, []) { Skipped = worker.Failure };

    /// <summary>The machines to make, on which nothing can be planned yet.</summary>
    public static IReadOnlyList<MachinePlan> Of(InstancePlan plan) =>
        [.. plan.Missing.Select(instance => new MachinePlan(instance.Machine, []) { Instance = PlannedInstance.Of(instance, plan.Group) })];

    /// <param name="instances">Null when the machines are not made on EC2.</param>
    public static IReadOnlyList<MachinePlan> Of(IReadOnlyList<HostPlan> plans, InstancePlan? instances) =>
    [
        .. plans.Select(plan => new MachinePlan(plan.Host, plan.Changes)
        {
            Instance = instances?.Present.FirstOrDefault(instance => instance.Machine == plan.Host) is { } instance
                ? PlannedInstance.Of(instance, instances.Group)
                : null,
        }),
    ];
}

/// <param name="Id">Null for one that 'apply' creates.</param>
/// <param name="PricePerHour">In dollars; null when it is unknown.</param>
internal sealed record PlannedInstance(string? Id, string Type, string Address, string Zone, decimal? PricePerHour, string SecurityGroup)
{
    public static PlannedInstance Of(MachineInstance instance, GroupPlan group) =>
        new(instance.Id, instance.Type, instance.Address, instance.Zone, instance.PricePerHour, group.Name);
}
