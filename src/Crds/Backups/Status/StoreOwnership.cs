namespace Daytwo.Crds.Backups.Status;

/// <summary>Whose the snapshots in the store are.</summary>
public sealed record StoreOwnership
{
    public const int MostOthers = 32;

    /// <summary>This EtcdBackup of this cluster, as 'daytwo backup list' names it.</summary>
    public string? Owner { get; init; }

    /// <summary>Changes with each restore and take-over. Only the newest generation deletes from the store.</summary>
    public string? Generation { get; init; }

    /// <summary>Further owners whose snapshots are its own.</summary>
    public IReadOnlyList<string>? TakenOver { get; init; }

    /// <summary>Owners in the same store that belong to other clusters.</summary>
    public IReadOnlyList<string>? Others { get; init; }

    /// <summary>True when spec.source names an etcd that does not hold this cluster, such as a separate one for events.</summary>
    public bool? OtherEtcd { get; init; }
}
