using Daytwo.Streams;

namespace Daytwo.Etcd.Snapshots;

/// <summary>A <see cref="SnapshotStream"/> for code that wants a <see cref="Stream"/>. Only asynchronous reads.</summary>
internal sealed class SnapshotByteStream(SnapshotStream snapshot) : ForwardStream(FileAccess.Read)
{
    private ReadOnlyMemory<byte> _piece;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_piece.IsEmpty)
        {
            _piece = await snapshot.Read(cancellationToken).ConfigureAwait(false);
        }

        var length = Math.Min(buffer.Length, _piece.Length);
        _piece[..length].CopyTo(buffer);
        _piece = _piece[length..];
        return length;
    }
}
