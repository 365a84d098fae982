using System.Text.Json;
using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Checker;

/// <summary>Restores each snapshot soon after it was stored, since retention may delete it, and at the end all that are left.</summary>
/// <param name="space">The namespace of the run's writes.</param>
internal sealed class SnapshotTrials(Store store, BackupFormat format, ScratchEtcd etcd, string space)
{
    private readonly List<KeptSnapshot> _tried = [];

    public IReadOnlyList<KeptSnapshot> Tried => _tried;

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Clock.Wait(TimeSpan.FromSeconds(30), ct);
            try
            {
                await Try(id => !_tried.Any(snapshot => snapshot.Id == id), ct);
            }
            catch (Exception e) when (!ct.IsCancellationRequested)
            {
                Clock.Say($"checker: snapshots wait for the store: {e.Message}");
            }
        }
    }

    /// <returns>How many the store has.</returns>
    public Task<int> TryAll(CancellationToken ct) => Try(_ => true, ct);

    private async Task<int> Try(Func<string, bool> wanted, CancellationToken ct)
    {
        var kept = await store.Snapshots(ct);
        foreach (var id in kept.Select(snapshot => snapshot.Id).Where(wanted))
        {
            if (await Open(id, ct) is { } snapshot)
            {
                _tried.Add(snapshot);
            }
        }

        return kept.Count;
    }

    /// <returns>Null when retention has deleted it meanwhile.</returns>
    private async Task<KeptSnapshot?> Open(string id, CancellationToken ct)
    {
        try
        {
            if (await store.Read(id, Store.Manifest, ct) is not { } file)
            {
                return null;
            }

            var manifest = format.ReadManifest(id, file);
            if (await store.Read(id, manifest.File, ct) is not { } stored)
            {
                // Deleting removes the manifest first.
                return await store.Read(id, Store.Manifest, ct) is null ? null : new KeptSnapshot(id, null, $"{manifest.File} is missing");
            }

            var (revision, keys) = await etcd.Open(format.ReadData(manifest, stored), space, ct);
            return new KeptSnapshot(id, new OpenedSnapshot(manifest.Revision, manifest.CompletedAt, revision, keys));
        }
        catch (Exception e) when (e is InvalidDataException or JsonException or KeyNotFoundException or SoakException)
        {
            return new KeptSnapshot(id, null, e.Message);
        }
    }
}
