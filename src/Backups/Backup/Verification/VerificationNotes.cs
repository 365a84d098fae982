using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Verification;

/// <summary>Stores the latest verification of a snapshot in a small object next to its manifest, which itself never changes.</summary>
public static class VerificationNotes
{
    /// <summary>
    /// Records a result; later inventories show it. Does nothing for a signed snapshot without its
    /// key, because nobody would trust the result.
    /// </summary>
    /// <returns>False when nothing was recorded.</returns>
    /// <exception cref="StoreException">The store failed.</exception>
    public static async Task<bool> Record(
        IObjectStore store, SnapshotManifest manifest, VerificationOutcome outcome, EncryptionKey? key, CancellationToken ct)
    {
        if (manifest.KeyId != key?.Id || outcome.Record.Level == VerificationLevel.None || !ConcernsTheSnapshot(outcome))
        {
            return false;
        }

        var note = new VerificationNote(manifest.Id, manifest.Stored.Sha256, outcome.Record);
        var document = SignedDocument.Write("verification", note, DocumentJson.Default.VerificationNote, key);
        await store.Put(SnapshotLayout.Verification(SnapshotId.Parse(manifest.Id)), document, PutOptions.Json, ct);
        return true;
    }

    /// <summary>A missing key says nothing about the snapshot.</summary>
    private static bool ConcernsTheSnapshot(VerificationOutcome outcome) => outcome.Fault is null or Reading.SnapshotFault.Damaged;
}
