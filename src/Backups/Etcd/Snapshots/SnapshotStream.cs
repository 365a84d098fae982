using System.Runtime.CompilerServices;
using Daytwo.Etcd.Grpc;

namespace Daytwo.Etcd.Snapshots;

/// <summary>
/// A snapshot as one member sends it: the bytes of the file that <c>etcdctl snapshot save</c> would write, etcd's
/// digest at the end included and checked.
/// </summary>
/// <remarks>
/// The end is reported only after the length, the digest and etcd's final status were found right; until then the
/// bytes are unproven. One reader at a time. etcd keeps old pages while a snapshot is read: read it at full speed.
/// </remarks>
public sealed class SnapshotStream : IAsyncDisposable
{
    /// <summary>
    /// So much of the database ends a stall: what etcd puts into one message. Less in the whole stall timeout is a trickle that never ends.
    /// </summary>
    private const int ProgressBytes = 32 << 10;

    /// <summary>
    /// So many messages without any of the database mean that none will come: a member that cannot read its file sends empty messages for
    /// ever, as fast as the network takes them.
    /// </summary>
    private const int MostIdleMessages = 50_000;

    private readonly GrpcStream<SnapshotPiece> _answer;
    private readonly SnapshotDigest _digest = new();
    private readonly SnapshotObserver _observer = new();
    private SnapshotPiece? _first;
    private int _progress;

    private SnapshotStream(GrpcStream<SnapshotPiece> answer) => _answer = answer;

    public Uri Endpoint => _answer.Endpoint;

    /// <summary>
    /// The format version of the database, <c>3.6.0</c>; empty before etcd 3.6. A restore needs this etcd minor or a newer one.
    /// </summary>
    public string StorageVersion { get; private set; } = "";

    /// <summary>Bytes of the whole file, as announced with the first message.</summary>
    public long FileBytes { get; private set; }

    public long ReceivedBytes => _digest.Bytes;

    public long RemainingBytes => Math.Max(0, FileBytes - ReceivedBytes);

    /// <summary>Null until the end was reached and proven.</summary>
    public SnapshotDigests? Digests { get; private set; }

    /// <summary>
    /// The revision of the snapshot, as <see cref="SnapshotObserver"/> saw it; null until the end was reached, or when
    /// the bytes are no database.
    /// </summary>
    public long? Revision => Digests is null ? null : _observer.Revision;

    internal static async ValueTask<SnapshotStream> Open(GrpcStream<SnapshotPiece> answer, CancellationToken ct)
    {
        var stream = new SnapshotStream(answer);
        try
        {
            var first = await answer.Read(ct).ConfigureAwait(false)
                ?? throw GrpcFailures.Protocol(answer.Endpoint, "the snapshot ended within its first message");
            if (first.Remaining > long.MaxValue - int.MaxValue)
            {
                throw GrpcFailures.Protocol(
                    answer.Endpoint, $"the snapshot's first message cannot be read: {first.Remaining} remaining bytes");
            }

            (stream._first, stream.StorageVersion) = (first, first.Version);
            stream.FileBytes = (long)first.Remaining + first.Blob.Length + SnapshotDigest.Length;
            return stream;
        }
        catch
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// The next bytes, valid until the next call; empty at the proven end.
    /// </summary>
    /// <exception cref="EtcdException">The connection broke, etcd ended the call with an error, or
    /// the database did not go on for too long.</exception>
    /// <exception cref="SnapshotDamagedException">All bytes came, but they are not what etcd read.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<ReadOnlyMemory<byte>> Read(CancellationToken ct)
    {
        for (var idle = 0; Digests is null; idle++)
        {
            var piece = _first ?? await _answer.Read(ct).ConfigureAwait(false);
            _first = null;
            if (piece is null)
            {
                Digests = _digest.Verify();
            }
            else if (!piece.Blob.IsEmpty)
            {
                Advance(piece.Blob.Span);
                return piece.Blob;
            }
            else if (idle > MostIdleMessages)
            {
                throw GrpcFailures.Protocol(
                    Endpoint,
                    $"the member sends messages without data, {RemainingBytes} bytes before the snapshot's end: it cannot read its database; check its disk and log");
            }
        }

        return default;
    }

    /// <summary>The same bytes as a forward-only stream; disposing it leaves this open.</summary>
    public Stream AsStream() => new SnapshotByteStream(this);

    public ValueTask DisposeAsync()
    {
        _answer.Dispose();
        _digest.Dispose();
        return default;
    }

    private void Advance(ReadOnlySpan<byte> piece)
    {
        _digest.Append(piece);
        _observer.Append(piece);
        if (ReceivedBytes > FileBytes)
        {
            throw GrpcFailures.Protocol(Endpoint, $"the snapshot continues after the {FileBytes} bytes that were announced");
        }

        _progress += piece.Length;
        if (_progress >= ProgressBytes)
        {
            _progress = 0;
            _answer.Progressed();
        }
    }
}
