using System.Threading.Channels;
using Daytwo.Etcd;
using Google.Protobuf;
using Rpc = Etcdserverpb;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

public sealed class WatchTests
{
    private static readonly ByteString Everything = ByteString.CopyFrom(new byte[1]);
    private readonly Random _random = new(1);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact(Timeout = 300_000)]
    public async Task Watches_see_the_same_past_and_new_changes_and_the_same_compaction()
    {
        var ct = TestContext.Current.CancellationToken;
        // With this limit etcd sends us the past in fragments.
        await using var etcd = await EtcdClients.Start(ct, "--max-request-bytes=100000");
        var from = _random.Next(2, 10);
        await Write(etcd, 150);
        var answers = await TheirWatch(etcd, from);
        await using var watch = await etcd.Ours.Watch(etcd.Endpoint, from, ct);
        var last = await Write(etcd, 50);

        var (theirs, ours) = (new List<Change>(), new List<Change>());
        while (theirs.LastOrDefault()?.Revision != last)
        {
            theirs.AddRange((await answers.ReadAsync(ct)).Events.Select(Stored));
        }

        while (ours.LastOrDefault()?.Revision != last)
        {
            ours.AddRange((await watch.Read(ct)).SelectMany(
                revision => revision.Changes,
                (revision, key) => new Change(revision.Revision, key.IsDeletion, key.Lease, ByteString.CopyFrom(key.Record.Span))));
        }

        Assert.Equal(theirs, ours);
        Assert.Contains(ours, change => change.IsDeletion);

        await etcd.Ours.Compact(last, physical: true, ct);
        var cancellation = await (await TheirWatch(etcd, from)).ReadAllAsync(ct).FirstAsync(answer => answer.Canceled, ct);
        var refusal = await Assert.ThrowsAsync<EtcdException>(async () =>
        {
            await using var late = await etcd.Ours.Watch(etcd.Endpoint, from, ct);
            await late.Read(ct);
        });
        Assert.Equal((last, EtcdFailure.Compacted), (cancellation.CompactRevision, refusal.Failure));
    }

    /// <summary>Our watch returns records as etcd stores them, where a deletion has only its key.</summary>
    private static Change Stored(Mvccpb.Event change)
    {
        var isDeletion = change.Type == Mvccpb.Event.Types.EventType.Delete;
        var record = isDeletion ? new Mvccpb.KeyValue { Key = change.Kv.Key } : change.Kv;
        return new Change(change.Kv.ModRevision, isDeletion, change.Kv.Lease, record.ToByteString());
    }

    private static async Task<ChannelReader<Rpc.WatchResponse>> TheirWatch(EtcdClients etcd, long from)
    {
        var answers = Channel.CreateUnbounded<Rpc.WatchResponse>();
        var request = new Rpc.WatchRequest { CreateRequest = new() { Key = Everything, RangeEnd = Everything, StartRevision = from } };
        await etcd.Theirs.WatchAsync(request, (Rpc.WatchResponse answer) => answers.Writer.TryWrite(answer), cancellationToken: Ct);
        return answers.Reader;
    }

    private async Task<long> Write(EtcdClients etcd, int count)
    {
        await etcd.Fill(_random, count, Ct);
        await PutWithLease(etcd);
        return (await etcd.Ours.Status(etcd.Endpoint, Ct)).Revision;
    }

    private async Task PutWithLease(EtcdClients etcd)
    {
        var lease = _random.NextInt64(long.MinValue, long.MaxValue);
        await etcd.Theirs.LeaseGrantAsync(new() { ID = lease, TTL = _random.NextInt64(3600, 5_000_000_000) }, cancellationToken: Ct);
        await etcd.Theirs.PutAsync(new Rpc.PutRequest { Key = ByteString.CopyFromUtf8($"{lease}"), Lease = lease }, cancellationToken: Ct);
    }

    private sealed record Change(long Revision, bool IsDeletion, long Lease, ByteString Record);
}
