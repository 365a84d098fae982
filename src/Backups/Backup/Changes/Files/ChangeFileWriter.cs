using System.Buffers.Binary;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.Backup.Envelope;
using Daytwo.Backup.Pipeline;

namespace Daytwo.Backup.Changes.Files;

/// <summary>Writes one file of changes: blocks, compressed, in the envelope that snapshots have. The envelope also signs it.</summary>
internal sealed class ChangeFileWriter : IAsyncDisposable
{
    private readonly LineId _line;
    private readonly EnvelopeWriter _envelope;
    private readonly GZipStream _gzip;
    private readonly HashSet<long> _leases = [];
    private readonly byte[] _header = new byte[ChangeBlock.HeaderLength];
    private ArrivedRevision? _first;
    private ArrivedRevision? _last;
    private bool _begun;

    /// <param name="output">Gets the encrypted bytes; it stays the caller's.</param>
    public ChangeFileWriter(LineId line, EncryptionKey key, Stream output)
    {
        _line = line;
        _envelope = new EnvelopeWriter(output, key, RandomNumberGenerator.Fill);
        _gzip = new GZipStream(_envelope, CompressionLevel.Fastest, leaveOpen: true);
    }

    /// <summary>The bytes that its blocks have, uncompressed.</summary>
    public long PlainBytes { get; private set; }

    /// <summary>When its first revision arrived; null while there is none.</summary>
    public DateTimeOffset? Since => _first?.At;

    /// <param name="seconds">What the lease was granted for; 0 when it had expired before it was read.</param>
    public async ValueTask AddLease(long lease, long seconds, CancellationToken ct)
    {
        if (_leases.Add(lease))
        {
            var block = new byte[2 * sizeof(long)];
            BinaryPrimitives.WriteInt64BigEndian(block, lease);
            BinaryPrimitives.WriteInt64BigEndian(block.AsSpan(sizeof(long)), seconds);
            await Write(ChangeBlock.Lease, block, ct);
        }
    }

    /// <summary>Adds the revision after the last one.</summary>
    public async ValueTask Add(ArrivedRevision revision, CancellationToken ct)
    {
        if (_last is { } last && revision.Content.Revision != last.Content.Revision + 1)
        {
            throw new InvalidOperationException($"Revision {revision.Content.Revision} does not follow {last.Content.Revision}.");
        }

        await Write(ChangeBlock.Revision, revision.ToBlock(), ct);
        _first ??= revision;
        _last = revision;
    }

    /// <returns>The name that its content has earned.</returns>
    public async ValueTask<ChangeFileName> Complete(CancellationToken ct)
    {
        var name = new ChangeFileName(_line, _first!.Content.Revision, _last!.Content.Revision, _last.At);
        var end = new ChangeFileEnd(_line.ToString(), name.First, name.Last, BackupPipeline.Tool);
        await Write(ChangeBlock.End, JsonSerializer.SerializeToUtf8Bytes(end, ChangesJson.Default.ChangeFileEnd), ct);
        await _gzip.DisposeAsync();
        await _envelope.Complete(ct);
        return name;
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await _gzip.DisposeAsync();
        }
        catch (IOException)
        {
            // What it still held belongs to a file that is given up.
        }

        await _envelope.DisposeAsync();
    }

    private async ValueTask Write(byte type, ReadOnlyMemory<byte> content, CancellationToken ct)
    {
        if (!_begun)
        {
            _begun = true;
            await _gzip.WriteAsync(new[] { ChangeBlock.Magic.ToArray(), [ChangeBlock.Version] }.SelectMany(part => part).ToArray(), ct);
        }

        _header[0] = type;
        BinaryPrimitives.WriteInt32BigEndian(_header.AsSpan(1), content.Length);
        await _gzip.WriteAsync(_header, ct);
        await _gzip.WriteAsync(content, ct);
        PlainBytes += _header.Length + content.Length;
    }
}

/// <summary>The last block of a file of changes. It binds the content to the name, so that no file can take another's place.</summary>
internal sealed record ChangeFileEnd(string Line, long First, long Last, string Tool);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ChangeFileEnd))]
internal sealed partial class ChangesJson : JsonSerializerContext;
