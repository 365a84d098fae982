using Daytwo.Storage;

namespace Daytwo.Backup.Changes.History;

/// <summary>Deletes files of changes.</summary>
public static class HistoryPruner
{
    /// <summary>Deletes oldest first, so that what stays has no gap. Locked files stay until their lock expires.</summary>
    /// <param name="mayDelete">Asked before each file.</param>
    /// <returns>How many files were deleted.</returns>
    /// <exception cref="StoreException">The store failed; what was deleted until then stays deleted.</exception>
    public static async Task<int> Delete(IObjectStore store, ObsoleteChanges changes, Func<bool> mayDelete, CancellationToken ct)
    {
        var deleted = 0;
        foreach (var file in await HistoryReader.Find(store, changes.Line, 0, changes.Before, ct))
        {
            if (file.Last >= changes.Before || !mayDelete())
            {
                continue;
            }

            try
            {
                await store.Delete(file.Key, ct);
                deleted++;
            }
            catch (StoreException e) when (e.Failure == StoreFailure.Locked)
            {
                return deleted;
            }
        }

        return deleted;
    }
}
