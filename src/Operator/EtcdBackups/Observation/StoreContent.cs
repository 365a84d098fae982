using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>What a store holds.</summary>
/// <param name="Address">The store, for people.</param>
/// <param name="Snapshots">The complete snapshots of this object, and those that no EtcdBackup took.</param>
/// <param name="State">Everything, also of other owners.</param>
/// <param name="ObservedAt">When it was listed.</param>
internal sealed record StoreContent(
    string Address, IReadOnlyList<StoredSnapshot> Snapshots, StoreState State, Ownership Ownership, DateTimeOffset ObservedAt)
{
    /// <summary>Objects that look like snapshots and cannot be used as one.</summary>
    public IReadOnlyList<InventoryProblem> Unreadable { get; init; } = [];

    /// <summary>Ids of snapshots that were archived with their manifests, each with the way to restore it.</summary>
    public IReadOnlyDictionary<string, string> Archived { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether a restore waited for a person then. Its beginning and its end can both change the generation.</summary>
    public bool WasHeld { get; init; }

    /// <summary>The id of the key that has judged the signatures; null for none.</summary>
    public string? KeyId { get; init; }

    /// <summary>When this process last removed what killed runs left; null before the first time.</summary>
    public DateTimeOffset? SweptAt { get; init; }

    /// <summary>The changes that lie between snapshots, oldest first.</summary>
    public IReadOnlyList<HistoryLine> Lines => State.Lines;

    public static StoreContent Of(string address, Inventory inventory, StoreState state, Ownership ownership, DateTimeOffset observedAt)
    {
        var own = state.Snapshots.Where(snapshot => ownership.Claim.Has(snapshot, state.Generations)).Select(one => one.Id).ToHashSet();
        StoredSnapshot[] visible =
            [.. inventory.Snapshots.Where(entry => entry.Manifest.Owner is null || own.Contains(entry.Id)).Select(StoredSnapshot.Of)];
        return new StoreContent(address, visible, state, ownership, observedAt)
        {
            Unreadable = inventory.Problems,
            Archived = inventory.Archived.ToDictionary(a => a.Id.Value, a => a.Remedy, StringComparer.Ordinal),
        };
    }

    public StoreContent Without(IReadOnlySet<string> ids) => this with
    {
        Snapshots = [.. Snapshots.Where(copy => !ids.Contains(copy.Id))],
        State = State with { Snapshots = [.. State.Snapshots.Where(snapshot => !ids.Contains(snapshot.Id.Value))] },
    };

    public StoreContent Locking(IReadOnlyDictionary<string, DateTimeOffset> locks) => this with
    {
        Snapshots =
        [
            .. Snapshots.Select(copy => locks.TryGetValue(copy.Id, out var until)
                ? copy with { Facts = copy.Facts with { LockedUntil = StoredSnapshot.Seconds(until) } }
                : copy),
        ],
        State = State with
        {
            Snapshots =
                [.. State.Snapshots.Select(one => locks.TryGetValue(one.Id.Value, out var until) ? one with { LockedUntil = until } : one)],
        },
    };
}
