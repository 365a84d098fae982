using Daytwo.Cloud;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>What EC2 lacks of a cluster.</summary>
public sealed record InstancePlan
{
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(15);

    /// <summary>The instances to start, in the order of the spec.</summary>
    public required IReadOnlyList<MachineInstance> Missing { get; init; }

    /// <summary>Those that there are.</summary>
    public required IReadOnlyList<MachineInstance> Present { get; init; }

    public required GroupPlan Group { get; init; }

    /// <summary>Dollars for all of them; unknown prices count as nothing.</summary>
    public decimal PricePerHour => Missing.Concat(Present).Sum(instance => instance.PricePerHour ?? 0);

    /// <summary>The machines that may still boot: those without an instance, and those whose instance is young.</summary>
    public IEnumerable<string> Booting(DateTimeOffset now) =>
        Missing.Concat(Present.Where(instance => !instance.IsStopped && instance.Launched > now - BootTime))
            .Select(instance => instance.Machine);

    public bool IsNothing => Missing.Count == 0 && Group.IsNothing;
}

/// <summary>The instance of a machine.</summary>
/// <param name="Id">Null as long as there is none.</param>
/// <param name="PricePerHour">In dollars, on demand; null when it is unknown.</param>
public sealed record MachineInstance(string Machine, string? Id, string Type, string Address, string Zone, decimal? PricePerHour)
{
    public DateTimeOffset? Launched { get; init; }

    internal bool IsStopped { get; init; }
}

/// <summary>What to do with the security group of a cluster.</summary>
/// <param name="Id">Null to create it.</param>
public sealed record GroupPlan(
    string Name, string NetworkId, string? Id, IReadOnlyList<FirewallRule> Missing, IReadOnlyList<FirewallRule> Outdated)
{
    public bool IsNothing => Id is not null && Missing.Count + Outdated.Count == 0;
}
