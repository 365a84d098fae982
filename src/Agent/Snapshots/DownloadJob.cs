using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Storage;

namespace Daytwo.Agent.Snapshots;

/// <summary>Reads a snapshot, or any moment of a continuous backup, from its store. It runs in a sandbox, with the network.</summary>
internal sealed class DownloadJob(Inside inside)
{
    public static SandboxJob<DownloadOrder, Download> Job { get; } =
        new(Sandbox.DownloadJob, DownloadJson.Default.DownloadOrder, DownloadJson.Default.Download) { HasNetwork = true };

    public async Task<Download> Run(DownloadOrder order, CancellationToken ct)
    {
        var access = SnapshotAccess.FromSecret(order.Access);
        using var key = access.Key is null ? null : EncryptionKey.Parse(access.Key);
        await using var store = ObjectStores.Open(access.Store, inside.Time);
        if (access.AnyMoment && key is not null && await Choose(store, key, ct) is { } moment)
        {
            return await Rebuild(store, moment, key, order.MaxBytes, ct);
        }

        var manifest = (await InventoryReader.Find(store, access.Id, key, [], ct))?.Manifest
            ?? throw new HostException($"{store.Address} has no snapshot {access.Id} any more");
        if (access.Sha256 is { } recorded && manifest.Plain.Sha256 != recorded)
        {
            throw new HostException(
                $"{access.Id} in {store.Address} is not the snapshot that the operator took, whose SHA-256 is {recorded}. It was not opened: "
                + "check who can write to the store, and run 'daytwo backup now'");
        }

        if (manifest.Plain.Size <= order.MaxBytes)
        {
            await Save(await SnapshotReader.Open(store, manifest, key, ct), ct);
        }

        return new Download(manifest.Plain.Size, Moment: null);
    }

    /// <summary>A random moment; null when there is no window to choose from.</summary>
    private static async Task<Moment?> Choose(IObjectStore store, EncryptionKey key, CancellationToken ct)
    {
        var inventory = await InventoryReader.Read(store, key, ct);
        var windows = RestorableWindow.Of(inventory, await HistoryReader.Read(store, ct));
        if (windows.Count == 0)
        {
            return null;
        }

        var window = windows[RandomNumberGenerator.GetInt32(windows.Count)];
        var count = (int)Math.Min(int.MaxValue - 1, window.Changes.Last - window.FirstRevision);
        var revision = window.Changes.Last - RandomNumberGenerator.GetInt32(count + 1);
        return await MomentFinder.Find(store, inventory, key, new WantedMoment.Revision(revision), ct);
    }

    private static async Task<Download> Rebuild(IObjectStore store, Moment moment, EncryptionKey key, long maxBytes, CancellationToken ct)
    {
        var manifest = moment.Snapshot.Manifest;
        var name = $"{moment.Snapshot.Id} with the changes up to {moment.At ?? manifest.CreatedAt:u}";
        if (manifest.Plain.Size > maxBytes)
        {
            return new Download(manifest.Plain.Size, name);
        }

        using var database = await MomentDatabase.Build(store, moment, key, SandboxPaths.Work, progress: null, ct);
        if (database.Length <= maxBytes)
        {
            await Save(database.OpenRead(), ct);
        }

        return new Download(database.Length, name);
    }

    private static async Task Save(Stream content, CancellationToken ct)
    {
        await using (content)
        {
            await using var file = File.Create(SandboxPaths.Snapshot);
            await content.CopyToAsync(file, ct);
        }
    }
}

/// <param name="Access">As <see cref="SnapshotAccess.ToSecret"/> gives it.</param>
/// <param name="MaxBytes">Of a larger snapshot, only the size is reported.</param>
internal sealed record DownloadOrder(byte[] Access, long MaxBytes);

/// <param name="Moment">Names the moment that was chosen; null for the snapshot of the order.</param>
internal sealed record Download(long Size, string? Moment);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(DownloadOrder))]
[JsonSerializable(typeof(Download))]
internal sealed partial class DownloadJson : JsonSerializerContext;
