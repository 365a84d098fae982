using Daytwo.Backup.Manifests;
using Daytwo.Backup.Verification;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using Daytwo.Storage;

namespace Daytwo.Backup.Reading;

/// <summary>
/// The database of a snapshot, proven whole and ready to be read anywhere in it. What is packed or elsewhere passes through a temporary
/// file that is encrypted and has no name.
/// </summary>
public sealed class SnapshotDatabase : IPageSource, IDisposable
{
    private const int BufferSize = 256 * 1024;

    private readonly IPageSource _pages;

    /// <param name="pages">Verified by the caller. Disposed with this object.</param>
    public SnapshotDatabase(IPageSource pages) => _pages = pages;

    public long Length => _pages.Length;

    /// <summary>Whether <see cref="OpenFile"/> decrypted it, which also proves that it was made with that key.</summary>
    public bool IsEncryptedFile { get; private init; }

    /// <param name="spoolDirectory">For the temporary file; null for the system's folder.</param>
    /// <param name="progress">Gets the bytes of the database read so far.</param>
    /// <exception cref="SnapshotUnreadableException">No key or the wrong one, or something is not as it was stored.</exception>
    public static async Task<SnapshotDatabase> Open(
        IObjectStore store,
        SnapshotManifest manifest,
        EncryptionKey? key,
        string? spoolDirectory,
        IProgress<long>? progress,
        CancellationToken ct)
    {
        await using var plain = await SnapshotReader.Open(store, manifest, key, ct);
        return new SnapshotDatabase(await Spool(plain, spoolDirectory, progress, ct));
    }

    /// <summary>Opens a file: from <c>etcdctl snapshot save</c>, a member's own, or as a store has it.</summary>
    /// <inheritdoc cref="Open"/>
    public static async Task<SnapshotDatabase> OpenFile(
        string path, EncryptionKey? key, string? spoolDirectory, IProgress<long>? progress, CancellationToken ct)
    {
        await using var stored = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0, useAsync: true);
        var unpacked = await DetachedSnapshot.Unpack(stored, key, ct);
        await using (unpacked.Plain)
        {
            IPageSource pages = unpacked.IsPacked || !stored.CanSeek
                ? await Spool(unpacked.Limited(spoolDirectory), spoolDirectory, progress, ct)
                : new FilePageSource(path);
            try
            {
                return new SnapshotDatabase(Checked(pages, ct)) { IsEncryptedFile = unpacked.IsEncrypted };
            }
            catch
            {
                (pages as IDisposable)?.Dispose();
                throw;
            }
        }
    }

    public void Read(long offset, Span<byte> into) => _pages.Read(offset, into);

    public void Dispose() => (_pages as IDisposable)?.Dispose();

    /// <summary>Writes a stream into a temporary file. The caller disposes it.</summary>
    internal static async Task<EncryptedSpool> Spool(Stream plain, string? directory, IProgress<long>? progress, CancellationToken ct)
    {
        var spool = EncryptedSpool.Create(directory);
        try
        {
            var buffer = new byte[BufferSize];
            while (await plain.ReadAsync(buffer, ct) is > 0 and var count)
            {
                spool.Append(buffer.AsSpan(0, count));
                progress?.Report(spool.Length);
            }

            spool.Finish();
            return spool;
        }
        catch (InvalidDataException e)
        {
            spool.Dispose();
            throw new SnapshotUnreadableException(SnapshotFault.Damaged, e.Message, null, e);
        }
        catch
        {
            spool.Dispose();
            throw;
        }
    }

    /// <summary>No manifest vouches for the bytes, but etcd's own digest does, where there is one.</summary>
    private static IPageSource Checked(IPageSource pages, CancellationToken ct)
    {
        if (SnapshotFile.CarriesDigest(pages.Length))
        {
            try
            {
                SnapshotFile.CheckDigest(pages, ct);
            }
            catch (SnapshotDamagedException e)
            {
                throw new SnapshotUnreadableException(SnapshotFault.Damaged, $"The file is damaged: {e.Message}.", e.Offset, e);
            }
        }

        return pages;
    }
}
