namespace Daytwo.Crds.Backups.Status;

/// <summary>The sealed copies of an adopted cluster's machines that lie beside the snapshots.</summary>
public sealed record StoredMachines
{
    /// <summary>The names in the store of the copies that the machines report now, and that were read back from it.</summary>
    public IReadOnlyList<string>? Files { get; init; }

    /// <summary>Why a current copy is not in the store.</summary>
    public string? Problem { get; init; }

    /// <summary>Why the kit for which the machines seal their files would not find or open the snapshots of this backup.</summary>
    public string? KitProblem { get; init; }
}
