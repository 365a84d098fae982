using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Bootstrap.Building;
using Daytwo.Etcd.Bolt;
using Daytwo.Storage;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>What to restore from.</summary>
/// <param name="HighestRevision">The highest of all snapshots in the store; clients may have seen it.</param>
public sealed record RestoreSource(SnapshotManifest Snapshot, long HighestRevision)
{
    /// <summary>The controller whose own data it is, which takes the snapshot only when the restore begins; null for a store.</summary>
    public string? Host { get; init; }

    /// <summary>Where the plan reads snapshots. Without it, their content is only checked on the machines, before anything stops.</summary>
    public IObjectStore? Store { get; init; }

    /// <summary>That of the snapshots in <see cref="Store"/>; null when they are not encrypted.</summary>
    public EncryptionKey? Key { get; init; }

    /// <summary>The database of a moment, which is in no store; null for a snapshot. It stays the caller's.</summary>
    public IPageSource? Database { get; init; }

    /// <summary>The snapshots of <see cref="Store"/> that may be suggested when the machines lack a key for this one.</summary>
    public IReadOnlyList<SnapshotManifest> Alternatives { get => field ?? []; init; }

    /// <summary>For the temporary file of a snapshot that the plan reads; null for the system's folder.</summary>
    public string? SpoolDirectory { get; init; }

    /// <inheritdoc cref="RestoreOrder.Kubernetes"/>
    internal string? Kubernetes { get; init; }
}

/// <summary>What a restore does, and what it costs.</summary>
/// <param name="Order">The same for all members.</param>
/// <param name="Restorer">The <c>etcdutl</c> of their release.</param>
/// <param name="Receivers">The controllers that get the snapshot. Those that were prepared before an interruption need nothing.</param>
/// <param name="Continues">Whether the control plane was stopped for this restore already.</param>
public sealed record RestorePlan(
    RestoreOrder Order, ProgramFile Restorer, SnapshotManifest Snapshot, IReadOnlyList<string> Receivers, bool Continues)
{
    /// <summary>What was written in this time is lost.</summary>
    public required TimeSpan LostTime { get; init; }

    /// <summary>The folder on controllers that keeps the data from before.</summary>
    public required string Kept { get; init; }

    /// <summary>The last revision that each controller has, apart from those that cannot tell.</summary>
    public IReadOnlyDictionary<string, long> Revisions { get => field ?? new Dictionary<string, long>(); init; }

    /// <summary>The controllers that are gone for good. They are no members of the restored etcd.</summary>
    public IReadOnlyList<string> Without { get => field ?? []; init; }

    /// <summary>How many revisions are lost; null when no etcd member can tell.</summary>
    public long? LostRevisions { get; init; }

    /// <summary>What could not be checked, and what will not work although the API does.</summary>
    public IReadOnlyList<string> Warnings { get => field ?? []; init; }

    /// <summary>By machine: they may have different architectures.</summary>
    internal IReadOnlyDictionary<string, ProgramFile>? Restorers { get; init; }

    internal RestoreProgress? Progress { get; init; }

    /// <summary>False when a member is known to have no data to go back to.</summary>
    public bool CanBeUndone { get; init; } = true;

    public bool IsAdopted { get; init; }

    internal ProgramFile RestorerOf(string machine) => Restorers?.GetValueOrDefault(machine) ?? Restorer;

    internal RestoreOrder OrderOf(string machine) => Order with { Restorer = RestorerOf(machine).Digest };
}

/// <summary>What taking back a restore does.</summary>
/// <param name="Restore">The id of the restore.</param>
/// <param name="Snapshot">What it restored.</param>
/// <param name="Machines">The controllers that know of it.</param>
/// <param name="Exchanges">Whether etcd may have the restored data; else only what was prepared is deleted.</param>
public sealed record UndoPlan(string Restore, string Snapshot, IReadOnlyList<string> Machines, bool Exchanges)
{
    internal RestoreProgress? Progress { get; init; }

    /// <inheritdoc cref="RestoreOrder.WithoutQuorum"/>
    internal bool WithoutQuorum { get; init; }

    /// <inheritdoc cref="RestoreOrder.Kubernetes"/>
    public string? Kubernetes { get; init; }
}
