using Daytwo.Backup.Catalog;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pruning;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Display;

namespace Daytwo.Cli.Restoring;

/// <summary>Chooses the snapshot to restore.</summary>
internal static class SnapshotChoice
{
    /// <summary>Whether it may be restored although the user did not name it.</summary>
    public static bool IsUsable(InventoryEntry snapshot) => snapshot is { Health: SnapshotHealth.Verified, Archive: null };

    /// <returns>Null unless newer snapshots were passed over for their key, as they are with an outdated kit.</returns>
    public static string? OtherKeyWarning(Inventory inventory, SnapshotManifest chosen)
    {
        var newer = inventory.Snapshots
            .Where(snapshot => snapshot.Signature == SignatureState.OtherKey && snapshot.Manifest.CreatedAt > chosen.CreatedAt).ToArray();
        return newer.Length == 0
            ? null
            : $"using {chosen.Id}, because the key {newer[0].Manifest.KeyId} of {Human.Count(newer.Length, "newer snapshot")} is not the "
                + "given one. If you have a later key or kit, use that";
    }

    /// <param name="store">The store's address, for messages.</param>
    /// <param name="wanted">The id of a snapshot; null for the newest that was verified.</param>
    /// <exception cref="CliException">There is none, or it is damaged.</exception>
    public static RestoreSource Of(Inventory inventory, string store, string? wanted)
    {
        var chosen = wanted is null
            ? inventory.Snapshots.FirstOrDefault(IsUsable)
                ?? throw new CliException(
                    $"{store} has no verified snapshot that can be read now; 'daytwo backup list' shows what it has, 'daytwo backup verify' checks one",
                    ExitCode.NotFound)
            : inventory.Snapshots.FirstOrDefault(snapshot => snapshot.Id.Value == wanted)
                ?? throw new CliException($"{store} has no snapshot {wanted}; 'daytwo backup list' shows what it has", ExitCode.NotFound);
        return (chosen.Damage ?? chosen.Archive?.Remedy) is { } obstacle
            ? throw new CliException($"{chosen.Id} cannot be restored: {obstacle}", ExitCode.VerificationFailed)
            : new RestoreSource(chosen.Manifest, inventory.Snapshots.Max(snapshot => snapshot.Manifest.Revision ?? 0));
    }
}
