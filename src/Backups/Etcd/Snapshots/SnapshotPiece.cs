using System.Buffers;
using Daytwo.Protobuf;
using Etcdserverpb;
using Grpc.Core;

namespace Daytwo.Etcd.Snapshots;

/// <summary>A message of a snapshot. One object takes all in turn: the generated class would allocate an array for each.</summary>
internal sealed class SnapshotPiece
{
    private byte[] _buffer = new byte[32 << 10];

    public ulong Remaining { get; private set; }

    public string Version { get; private set; } = "";

    /// <summary>Valid until the next message is read.</summary>
    public ReadOnlyMemory<byte> Blob { get; private set; }

    public SnapshotPiece Read(DeserializationContext context)
    {
        var payload = context.PayloadAsReadOnlySequence();
        var reader = new ProtoReader(payload.IsSingleSegment ? payload.FirstSpan : payload.ToArray());
        (Remaining, Blob) = (0, default);
        while (reader.Next())
        {
            switch (reader.Field)
            {
                case SnapshotResponse.RemainingBytesFieldNumber: Remaining = reader.Varint(); break;
                case SnapshotResponse.BlobFieldNumber: Keep(reader.Bytes()); break;
                case SnapshotResponse.VersionFieldNumber when Version.Length == 0: Version = reader.Text(); break;
                default: reader.Skip(); break;
            }
        }

        return this;
    }

    // The library takes its buffer back as soon as the message is read.
    private void Keep(ReadOnlySpan<byte> blob)
    {
        _buffer = blob.Length > _buffer.Length ? new byte[blob.Length] : _buffer;
        blob.CopyTo(_buffer);
        Blob = _buffer.AsMemory(0, blob.Length);
    }
}
