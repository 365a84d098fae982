using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using Daytwo.Backup.Envelope;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;

namespace Daytwo.Backup.Reading;

/// <summary>
/// Opens a snapshot's data that was downloaded by other means, without its manifest. Its first bytes show whether it is encrypted and
/// compressed.
/// </summary>
public static class DetachedSnapshot
{
    private const int BufferSize = 128 * 1024;

    /// <summary>Daytwo's own, and one that a copy got on its way.</summary>
    private const int MaxGzipLayers = 2;

    private static int FirstBytes => Math.Max(ForeignFormat.HeaderSize, DatabaseStart.Length);

    private static ReadOnlySpan<byte> GzipMagic => [0x1f, 0x8b];

    /// <summary>The snapshot as etcd sent it.</summary>
    /// <remarks>Reading to the end has checked every frame of the encryption, gzip's checksum and
    /// etcd's own digest; nothing vouches for its origin.</remarks>
    /// <exception cref="SnapshotUnreadableException">It is encrypted and there is no key or another
    /// one, or no snapshot at all; later, on reads: damage.</exception>
    public static async Task<Stream> Open(Stream stored, EncryptionKey? key, CancellationToken ct) =>
        new SelfCheckedStream((await Unpack(stored, key, ct)).Limited());

    /// <inheritdoc cref="Open(Stream, EncryptionKey?, CancellationToken)"/>
    /// <param name="directory">Where the caller writes the snapshot.</param>
    /// <exception cref="IOException">There is no room for it.</exception>
    public static async Task<Stream> Open(Stream stored, EncryptionKey? key, string directory, CancellationToken ct) =>
        new SelfCheckedStream((await Unpack(stored, key, ct)).Limited(directory));

    /// <summary>
    /// Walks the database in a file, be it packed as it is stored or not, or a member's own file.
    /// What is packed passes through an encrypted temporary file.
    /// </summary>
    /// <exception cref="SnapshotUnreadableException">It is encrypted and there is no key or another
    /// one, or it is packed by something else.</exception>
    /// <exception cref="SnapshotDamagedException">The bytes are not an intact etcd database; the message says where.</exception>
    public static async Task<SnapshotInspection> Inspect(string path, EncryptionKey? key, CancellationToken ct)
    {
        await using var stored = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0, useAsync: true);
        var unpacked = await Unpack(stored, key, ct);
        await using (unpacked.Plain)
        {
            if (!unpacked.IsPacked && stored.CanSeek)
            {
                return SnapshotFile.Inspect(path, ct);
            }

            using var spool = await SnapshotDatabase.Spool(unpacked.Limited(directory: null), directory: null, progress: null, ct);
            return SnapshotFile.Inspect(spool, ct);
        }
    }

    internal static async Task<UnpackedFile> Unpack(Stream stored, EncryptionKey? key, CancellationToken ct)
    {
        var (first, plain) = await Peek(stored, ct);
        var isEncrypted = first.AsSpan().StartsWith(EnvelopeFormat.Magic);
        var packed = isEncrypted;
        if (isEncrypted)
        {
            var envelope = new EnvelopeReader(
                plain,
                key ?? throw new SnapshotUnreadableException(SnapshotFault.KeyMissing, "The snapshot is encrypted and no key was given."));
            (first, plain) = await Peek(envelope, ct);
        }

        for (var layers = 0; first.AsSpan().StartsWith(GzipMagic); layers++)
        {
            if (layers == MaxGzipLayers)
            {
                throw new SnapshotUnreadableException(
                    SnapshotFault.FormatUnknown,
                    $"The file has more than {MaxGzipLayers} layers of gzip. Unpack it first, with 'gzip -dc'.");
            }

            (first, plain) = await Peek(new GZipStream(plain, CompressionMode.Decompress), ct);
            packed = true;
        }

        return ForeignFormat.Describe(first) is { } format
            ? throw new SnapshotUnreadableException(
                SnapshotFault.FormatUnknown, $"The file is not a snapshot: {(packed ? "its packed content is" : "it is")} {format}.")
            : new UnpackedFile(plain, packed, isEncrypted, DatabaseStart.DeclaredBytes(first));
    }

    private static async Task<(byte[] First, Stream All)> Peek(Stream stream, CancellationToken ct)
    {
        var reader = PipeReader.Create(stream, new StreamPipeReaderOptions(bufferSize: BufferSize));
        try
        {
            var result = await reader.ReadAtLeastAsync(FirstBytes, ct);
            var first = result.Buffer.Slice(0, Math.Min(FirstBytes, result.Buffer.Length)).ToArray();
            reader.AdvanceTo(result.Buffer.Start);
            return (first, reader.AsStream());
        }
        catch (InvalidDataException e)
        {
            throw new SnapshotUnreadableException(SnapshotFault.Damaged, e.Message, 0, e);
        }
    }
}
