using System.Globalization;
using Daytwo.Storage;

namespace Daytwo.Backup.Reading;

/// <summary>The content of a snapshot's file. No manifest gives its size, so the database in it must.</summary>
/// <param name="Plain">May be endless: see <see cref="Limited()"/>.</param>
/// <param name="IsPacked">Whether the file is encrypted or compressed.</param>
/// <param name="DeclaredBytes">What the start of the database gives as its size; 0 when it is no database.</param>
internal sealed record UnpackedFile(Stream Plain, bool IsPacked, bool IsEncrypted, long DeclaredBytes)
{
    /// <summary>A snapshot has 32 bytes beyond its database. A member's own file grows 16 MiB ahead of it.</summary>
    private const long MaxBeyondDatabase = 64 << 20;

    /// <summary>The disk may be that of etcd, or of the system.</summary>
    private const int MaxPercentOfFreeSpace = 90;

    /// <summary>The content, for a caller that writes it into a directory.</summary>
    /// <param name="directory">Null for the system's temporary directory.</param>
    /// <exception cref="IOException">It would fill that disk.</exception>
    public Stream Limited(string? directory)
    {
        directory ??= Path.GetTempPath();
        // A directory that is missing is named by the write that follows. Some network file systems report no size at all.
        if (Directory.Exists(directory) && new DriveInfo(directory) is { TotalSize: > 0 } disk)
        {
            var room = disk.AvailableFreeSpace / 100 * MaxPercentOfFreeSpace;
            if (DeclaredBytes > room)
            {
                var sizes = string.Create(
                    CultureInfo.InvariantCulture,
                    $"The database has {DeclaredBytes >> 20:N0} MiB, and {directory} has room for {room >> 20:N0} MiB");
                throw new IOException(
                    $"{sizes} ({MaxPercentOfFreeSpace} % of what is free). "
                    + "Free space, or choose another directory; TMPDIR names the one for temporary files.");
            }
        }

        return Limited();
    }

    /// <summary>The content; reading far beyond the end of the database throws <see cref="SnapshotUnreadableException"/>.</summary>
    public Stream Limited() => new Content(Plain, DeclaredBytes);

    private sealed class Content(Stream plain, long declaredBytes) : ReadOnlyStream
    {
        private long _count;

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var read = await plain.ReadAsync(buffer, cancellationToken);
            _count += read;
            if (_count - declaredBytes > MaxBeyondDatabase)
            {
                throw new SnapshotUnreadableException(
                    SnapshotFault.Damaged,
                    $"The file holds more than {MaxBeyondDatabase >> 20} MiB beyond the database of {declaredBytes} bytes that its start "
                    + "declares: it is no snapshot of etcd, or damaged. Use a file from 'etcdctl snapshot save', or from a store.");
            }

            return read;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                plain.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
