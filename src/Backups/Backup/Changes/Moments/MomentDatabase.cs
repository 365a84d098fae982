using System.Buffers;
using System.Security.Cryptography;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Verification;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Rebuilding;
using Daytwo.Etcd.Snapshots;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>
/// The database of a moment, as if etcd had sent a snapshot then: <c>etcdutl snapshot restore</c> takes it. It lies in an encrypted
/// temporary file until this is disposed.
/// </summary>
public sealed class MomentDatabase : IPageSource, IDisposable
{
    private const int BufferSize = 256 * 1024;

    private readonly EncryptedSpool _pages;
    private readonly byte[] _start;
    private readonly byte[] _digest;

    private MomentDatabase(byte[] start, EncryptedSpool pages)
    {
        (_start, _pages) = (start, pages);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(start);
        var buffer = ArrayPool<byte>.Shared.Rent(BufferSize);
        for (var offset = 0L; offset < pages.Length; offset += BufferSize)
        {
            var piece = buffer.AsSpan(0, (int)Math.Min(BufferSize, pages.Length - offset));
            pages.Read(offset, piece);
            hash.AppendData(piece);
        }

        ArrayPool<byte>.Shared.Return(buffer, clearArray: true);
        _digest = hash.GetCurrentHash();
        hash.AppendData(_digest);
        Sha256 = Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Bytes, with the digest that etcd would append.</summary>
    public long Length => _start.Length + _pages.Length + _digest.Length;

    /// <summary>Of all bytes, in lowercase hexadecimal. The same moment of the same snapshot always gives the same.</summary>
    public string Sha256 { get; }

    /// <param name="spoolDirectory">For temporary files: twice the database and the changes; null for the system's.</param>
    /// <param name="progress">Gets the bytes read so far.</param>
    /// <exception cref="SnapshotUnreadableException">The snapshot or a file of changes is missing, damaged or of another key.</exception>
    /// <exception cref="StoreException">The store failed.</exception>
    /// <exception cref="SpoolException">A temporary file failed.</exception>
    public static async Task<MomentDatabase> Build(
        IObjectStore store, Moment moment, EncryptionKey key, string? spoolDirectory, IProgress<long>? progress, CancellationToken ct)
    {
        using var snapshot = await SnapshotDatabase.Open(store, moment.Snapshot.Manifest, key, spoolDirectory, progress, ct);
        using var changes = new ChangeSpool(spoolDirectory);
        await Fetch(store, moment, key, changes, ct);
        var pages = EncryptedSpool.Create(spoolDirectory);
        try
        {
            var start = DatabaseRebuild.Write(snapshot, changes.Read(), changes.Leases, pages.Append, ct);
            pages.Finish();
            return new MomentDatabase(start, pages);
        }
        catch (SnapshotDamagedException e)
        {
            pages.Dispose();
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged,
                $"Snapshot {moment.Snapshot.Id} cannot be brought to revision {moment.Revision}: {e.Message}",
                null,
                e);
        }
        catch
        {
            pages.Dispose();
            throw;
        }
    }

    /// <summary>All bytes from the start. One reader at a time.</summary>
    public Stream OpenRead() => new Content(this);

    public void Read(long offset, Span<byte> into)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset + into.Length, Length);
        while (into.Length > 0)
        {
            var count = offset < _start.Length ? Copy(_start, offset, into)
                : offset < _start.Length + _pages.Length ? Pages(offset - _start.Length, into)
                : Copy(_digest, offset - _start.Length - _pages.Length, into);
            offset += count;
            into = into[count..];
        }
    }

    public void Dispose() => _pages.Dispose();

    private static int Copy(byte[] from, long offset, Span<byte> into)
    {
        var count = Math.Min(into.Length, from.Length - (int)offset);
        from.AsSpan((int)offset, count).CopyTo(into);
        return count;
    }

    private int Pages(long offset, Span<byte> into)
    {
        var count = (int)Math.Min(into.Length, _pages.Length - offset);
        _pages.Read(offset, into[..count]);
        return count;
    }

    private static async Task Fetch(IObjectStore store, Moment moment, EncryptionKey key, ChangeSpool spool, CancellationToken ct)
    {
        var next = moment.Snapshot.Manifest.Revision!.Value;
        foreach (var file in await HistoryReader.Find(store, moment.Line, next, moment.Revision, ct))
        {
            if (file.Last < next)
            {
                continue;
            }

            await foreach (var revision in ChangeFileReader.Read(store, file, key, spool.Leases, ct))
            {
                if (revision.Content.Revision == next && next <= moment.Revision)
                {
                    spool.Add(revision);
                    next++;
                }
            }
        }

        spool.Finish();
        if (next <= moment.Revision)
        {
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged, $"The changes of revision {next} are missing from {store.Address}. {ChangeFileReader.Remedy(next)}");
        }
    }

    private sealed class Content(MomentDatabase database) : ReadOnlyStream
    {
        private long _position;

        public override long Length => database.Length;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var count = (int)Math.Min(buffer.Length, Length - _position);
            database.Read(_position, buffer.Span[..count]);
            _position += count;
            return ValueTask.FromResult(count);
        }
    }
}
