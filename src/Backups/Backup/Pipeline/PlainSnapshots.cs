using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Pipeline;

/// <summary>A forgotten key must not put all Secrets as plain text into a store that people take for encrypted.</summary>
internal static class PlainSnapshots
{
    /// <returns>Null when the snapshot may be stored.</returns>
    public static async Task<BackupOutcome?> Refusal(BackupRequest request, CancellationToken ct)
    {
        if (request.Key is not null || request.MayBePlain || !await request.Store.List(SnapshotLayout.Root, ct).AnyAsync(IsEncrypted, ct))
        {
            return null;
        }

        return new BackupOutcome.Failed(
            BackupFailure.KeyMissing, $"{request.Store.Address} has encrypted snapshots, and this one would be plain text.");
    }

    private static bool IsEncrypted(StoredObject stored) => stored.Key.Value.EndsWith(".enc", StringComparison.Ordinal);
}
