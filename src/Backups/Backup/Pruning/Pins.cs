using System.Globalization;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Pruning;

/// <summary>
/// Keeps single snapshots from being deleted. A pin is a file beside the manifest whose name says all, so a listing shows it, and no damage
/// to its content lifts it.
/// </summary>
public static class Pins
{
    public static readonly DateTimeOffset ForEver = DateTimeOffset.MaxValue;

    /// <summary>How long the snapshots stay with which a restore can be repeated or taken back.</summary>
    public static readonly TimeSpan AfterRestore = TimeSpan.FromDays(30);

    private const int AtOnce = 16;
    private const string Lasting = "pin", Limited = "'pin-until-'yyyyMMdd't'HHmmss'z'";

    /// <returns>Null when the file is no pin.</returns>
    public static DateTimeOffset? EndOf(string file)
    {
        if (file == Lasting)
        {
            return ForEver;
        }

        return DateTimeOffset.TryParseExact(file, Limited, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var end)
            ? end
            : null;
    }

    public static string Describe(DateTimeOffset until) =>
        until == ForEver ? "pinned" : string.Create(CultureInfo.InvariantCulture, $"pinned until {until:u}");

    /// <exception cref="StoreException">The store failed.</exception>
    public static async Task Add(IObjectStore store, IEnumerable<SnapshotId> ids, DateTimeOffset until, CancellationToken ct)
    {
        var file = until == ForEver ? Lasting : until.UtcDateTime.ToString(Limited, CultureInfo.InvariantCulture);
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = ct };
        await Parallel.ForEachAsync(ids, options, async (id, token) =>
            await store.Put(ObjectKey.Of(SnapshotLayout.Folder(id) + file), "{}"u8.ToArray(), PutOptions.Json, token));
    }

    /// <summary>All pins of a snapshot, also those that have expired.</summary>
    /// <exception cref="StoreException">The store failed.</exception>
    public static async Task<IReadOnlyList<(ObjectKey Key, DateTimeOffset Until)>> Of(
        IObjectStore store, SnapshotId id, CancellationToken ct)
    {
        var (folder, pins) = (SnapshotLayout.Folder(id), new List<(ObjectKey, DateTimeOffset)>());
        await foreach (var stored in store.List(folder, ct))
        {
            if (EndOf(stored.Key.Value[folder.Length..]) is { } until)
            {
                pins.Add((stored.Key, until));
            }
        }

        return pins;
    }
}
