using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Upgrades;

/// <summary>A machine that an upgrade leaves out.</summary>
public sealed record HeldMachine
{
    /// <summary>The Host's name.</summary>
    [Required]
    public string Name { get => field ?? ""; init; }

    /// <summary>The first of its pods with local data.</summary>
    [Required]
    public string Pods { get => field ?? ""; init; }
}
