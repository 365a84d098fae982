using System.Threading.Channels;
using Daytwo.Etcd;
using Daytwo.Etcd.KeyValues;
using Google.Protobuf;
using Rpc = Etcdserverpb;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

public sealed class KeyValueTests
{
    private static readonly ByteString Everything = ByteString.CopyFrom(new byte[1]);
    private readonly Random _random = new(1);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Same_calls_to_two_new_etcds_get_the_same_answers_and_leave_the_same_keys()
    {
        await using var first = await EtcdClients.Start(Ct);
        await using var second = await EtcdClients.Start(Ct);
        var calls = new GeneratedCalls(_random, Ct);
        var answers = new List<string>();

        for (var i = 0; i < 400; i++)
        {
            var call = calls.Any((await first.Ours.Status(first.Endpoint, Ct)).Revision);
            var theirs = await EtcdClients.Outcome(() => call.Theirs(second.Theirs));
            var ours = await EtcdClients.Outcome(() => call.Ours(first.Ours));
            Assert.True(theirs == ours, $"call {i}, {call.Name}\ndotnet-etcd: {theirs}\nours: {ours}");
            answers.Add(theirs);
        }

        Assert.Equal(await AllKeys(second), await AllKeys(first));
        Assert.All(
            ["OutOfRange", "InvalidArgument", "more=True", "Succeeded = False", "Deleted = 1"],
            reached => Assert.Contains(answers, answer => answer.Contains(reached, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Leases_have_the_same_length_and_keys()
    {
        await using var etcd = await EtcdClients.Start(Ct);
        for (var i = 0; i < 30; i++)
        {
            var lease = await PutWithLease(etcd);
            if (_random.OneIn(3))
            {
                await etcd.Theirs.LeaseRevokeAsync(new() { ID = lease }, cancellationToken: Ct);
            }

            var theirs = await etcd.Theirs.LeaseTimeToLiveAsync(new() { ID = lease }, cancellationToken: Ct);
            Assert.Equal(theirs.GrantedTTL, await etcd.Ours.LeaseSeconds(lease, Ct));
        }

        Assert.Equal(await AllKeys(etcd), GeneratedCalls.Text(await etcd.Ours.Range(RangeRequest.All, Ct)));
    }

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

    private static async Task<string> AllKeys(EtcdClients etcd) => GeneratedCalls.Text(
        await etcd.Theirs.GetAsync(new Rpc.RangeRequest { Key = Everything, RangeEnd = Everything }, cancellationToken: Ct));

    private async Task<long> Write(EtcdClients etcd, int count)
    {
        await etcd.Fill(_random, count, Ct);
        await PutWithLease(etcd);
        return (await etcd.Ours.Status(etcd.Endpoint, Ct)).Revision;
    }

    private async Task<long> PutWithLease(EtcdClients etcd)
    {
        var lease = _random.NextInt64(long.MinValue, long.MaxValue);
        await etcd.Theirs.LeaseGrantAsync(new() { ID = lease, TTL = _random.NextInt64(3600, 5_000_000_000) }, cancellationToken: Ct);
        await etcd.Theirs.PutAsync(new Rpc.PutRequest { Key = ByteString.CopyFromUtf8($"{lease}"), Lease = lease }, cancellationToken: Ct);
        return lease;
    }

    private sealed record Change(long Revision, bool IsDeletion, long Lease, ByteString Record);
}
