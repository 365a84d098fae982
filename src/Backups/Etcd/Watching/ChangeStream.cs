using Daytwo.Etcd.Grpc;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Mvccpb;

namespace Daytwo.Etcd.Watching;

/// <summary>Every change of a cluster from one revision on, as one member sees it. One reader at a time.</summary>
/// <remarks>
/// Guarantees: a revision is given out whole or not at all, in ascending order. The member ends the watch when it has no leader, since it
/// would stay silent otherwise. Where nothing comes for the client's stall timeout, reading ends in an error.
/// </remarks>
public sealed class ChangeStream : IAsyncDisposable
{
    private readonly GrpcStream<WatchResponse> _answers;
    private (long Revision, List<ChangedKey> Changes)? _open;

    private ChangeStream(GrpcStream<WatchResponse> answers) => _answers = answers;

    public Uri Endpoint => _answers.Endpoint;

    public ulong ClusterId { get; private set; }

    /// <summary>The member's revision when the watch began. It sends all up to then without waiting.</summary>
    public long BeganAt { get; private set; }

    internal static async ValueTask<ChangeStream> Open(GrpcStream<WatchResponse> answers, CancellationToken ct)
    {
        var stream = new ChangeStream(answers);
        try
        {
            var created = await stream.Next(ct).ConfigureAwait(false);
            (stream.ClusterId, stream.BeganAt) = (created.Header?.ClusterId ?? 0, created.Header?.Revision ?? 0);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>The next revisions, ascending; waits until there are any.</summary>
    /// <exception cref="EtcdException">
    /// The watch ended. <see cref="EtcdFailure.Compacted"/>: the next revision is gone, and no other member has it either.
    /// </exception>
    public async ValueTask<IReadOnlyList<ChangedRevision>> Read(CancellationToken ct)
    {
        var whole = new List<ChangedRevision>();
        while (true)
        {
            var answer = await Next(ct).ConfigureAwait(false);
            foreach (var (revision, change) in answer.Events.Select(Stored))
            {
                if (_open is { } open && open.Revision != revision)
                {
                    whole.Add(new ChangedRevision(open.Revision, open.Changes));
                    _open = null;
                }

                _open ??= (revision, []);
                _open.Value.Changes.Add(change);
            }

            if (!answer.Fragment && _open is { } last)
            {
                whole.Add(new ChangedRevision(last.Revision, last.Changes));
                _open = null;
            }

            if (whole.Count > 0)
            {
                return whole;
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        _answers.Dispose();
        return default;
    }

    private async ValueTask<WatchResponse> Next(CancellationToken ct)
    {
        var answer = await _answers.Read(ct).ConfigureAwait(false)
            ?? throw new EtcdException(Endpoint, EtcdFailure.Unreachable, StatusCode.Unavailable, "the member closed the watch");
        _answers.Progressed();
        return answer.Canceled ? throw Ended(answer) : answer;
    }

    private static (long Revision, ChangedKey Change) Stored(Event change)
    {
        var record = change.Kv ?? new KeyValue();
        // A watch adds the revision to a deletion; in the database it has only the key.
        return change.Type == Event.Types.EventType.Delete
            ? (record.ModRevision, new ChangedKey(true, new KeyValue { Key = record.Key }.ToByteArray()))
            : (record.ModRevision, new ChangedKey(false, record.ToByteArray(), record.Lease));
    }

    private EtcdException Ended(WatchResponse answer) => answer.CompactRevision > 0
        ? new EtcdException(
            Endpoint,
            EtcdFailure.Compacted,
            StatusCode.OutOfRange,
            $"the wanted changes are gone: history before revision {answer.CompactRevision} was compacted")
        : new EtcdException(
            Endpoint,
            answer.CancelReason.Contains("leader", StringComparison.OrdinalIgnoreCase) ? EtcdFailure.NoLeader
                : answer.CancelReason.Contains("permission", StringComparison.OrdinalIgnoreCase) ? EtcdFailure.PermissionDenied
                : EtcdFailure.Refused,
            StatusCode.Unavailable,
            $"the member closed the watch: {(answer.CancelReason.Length > 0 ? answer.CancelReason : "it gave no reason")}");
}
