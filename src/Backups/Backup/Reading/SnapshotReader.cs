using System.IO.Compression;
using Daytwo.Backup.Envelope;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Reading;

/// <summary>Opens stored snapshots: decrypted, decompressed, checked.</summary>
public static class SnapshotReader
{
    /// <summary>The snapshot as etcd sent it, ready for <c>etcdutl snapshot restore</c>.</summary>
    /// <remarks>
    /// Reading to the end has proven every digest: of the stored bytes, of the plain bytes, and etcd's own. Bytes read before the end
    /// prove nothing: write them to a temporary name and rename after the end. Reads raise <see cref="SnapshotUnreadableException"/> on
    /// damage and <see cref="StoreException"/> when the store fails.
    /// </remarks>
    /// <exception cref="SnapshotUnreadableException">No key or the wrong one, or the data is missing.</exception>
    public static async Task<Stream> Open(IObjectStore store, SnapshotManifest manifest, EncryptionKey? key, CancellationToken ct)
    {
        CheckKey(manifest, key);
        var stored = await StoredStream.Open(store, manifest, ct);
        Stream decrypted = manifest.KeyId is null ? stored : new EnvelopeReader(stored, key!);
        Stream plain = manifest.Compression == Compression.Gzip ? new GZipStream(decrypted, CompressionMode.Decompress) : decrypted;
        return new VerifiedStream(plain, decrypted, stored, manifest.Plain);
    }

    /// <summary>
    /// For sending a snapshot over a network: a <see cref="CompressedSnapshot"/> where it was stored compressed, else as <see cref="Open"/>.
    /// </summary>
    /// <inheritdoc cref="Open" path="/exception"/>
    public static async Task<Stream> OpenForSending(IObjectStore store, SnapshotManifest manifest, EncryptionKey? key, CancellationToken ct)
    {
        if (manifest.Compression != Compression.Gzip)
        {
            return await Open(store, manifest, key, ct);
        }

        CheckKey(manifest, key);
        var stored = await StoredStream.Open(store, manifest, ct);
        if (manifest.KeyId is null)
        {
            return new CompressedSnapshot(stored, manifest.Stored.Size);
        }

        var envelope = new EnvelopeReader(stored, key!);
        try
        {
            return new CompressedSnapshot(envelope, await envelope.ContentLength(manifest.Stored.Size, ct));
        }
        catch
        {
            await envelope.DisposeAsync();
            throw;
        }
    }

    private static void CheckKey(SnapshotManifest manifest, EncryptionKey? key)
    {
        SnapshotTrust.Check(manifest, key);
        if (manifest.KeyId is { } needed && key is null)
        {
            throw new SnapshotUnreadableException(
                SnapshotFault.KeyMissing, $"Snapshot {manifest.Id} is encrypted with key {needed} and no key was given.");
        }
    }
}

/// <summary>Whether a snapshot can be trusted with the given key. The signature of its manifest was checked when it was read.</summary>
internal static class SnapshotTrust
{
    /// <exception cref="SnapshotUnreadableException">A key was given and the snapshot was made without or with another.</exception>
    public static void Check(SnapshotManifest manifest, EncryptionKey? key)
    {
        if (key is null || manifest.KeyId == key.Id)
        {
            return;
        }

        throw manifest.KeyId is null
            ? new SnapshotUnreadableException(
                SnapshotFault.Untrusted,
                $"Snapshot {manifest.Id} is neither signed nor encrypted, but a key was given. To accept it, omit the key.")
            : new SnapshotUnreadableException(
                SnapshotFault.KeyWrong, $"Snapshot {manifest.Id} was made with key {manifest.KeyId}, but the given key is {key.Id}.");
    }
}
