using Daytwo.Etcd;
using Daytwo.Etcd.KeyValues;
using Google.Protobuf;
using Rpc = Etcdserverpb;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

/// <summary>One call as each client makes it. The text of both results is equal when the clients agree.</summary>
internal sealed record EtcdCall(string Name, Func<EtcdClient, Task<object>> Ours, Func<dotnet_etcd.EtcdClient, Task<object>> Theirs);

/// <summary>Calls about a few binary keys, so that they often meet. Some are invalid.</summary>
internal sealed class GeneratedCalls(Random random, CancellationToken ct)
{
    public EtcdCall Write(long revision) => random.Next(6) switch
    {
        0 => Delete(),
        1 or 2 => Transact(revision),
        _ => Put(),
    };

    public EtcdCall Any(long revision) => random.Next(20) switch
    {
        0 => Compact(Near(revision), physical: random.OneIn(2)),
        < 9 => Range(revision),
        _ => Write(revision),
    };

    private EtcdCall Put()
    {
        var request = new Rpc.PutRequest { Key = Key(), Value = Value() };
        return new(
            "put",
            async ours => await ours.Put(request.Key.Memory, request.Value.Memory, ct),
            async theirs => new WriteResult((await theirs.PutAsync(request, cancellationToken: ct)).Header.Revision, 0, true));
    }

    private EtcdCall Delete()
    {
        var request = new Rpc.DeleteRangeRequest { Key = Key(), RangeEnd = random.OneOf(ByteString.Empty, Key()) };
        return new($"delete {request}", async ours => await ours.Delete(request.Key.Memory, request.RangeEnd.Memory, ct), async theirs =>
        {
            var answer = await theirs.DeleteAsync(request, cancellationToken: ct);
            return new WriteResult(answer.Header.Revision, answer.Deleted, true);
        });
    }

    private EtcdCall Compact(long revision, bool physical)
    {
        var request = new Rpc.CompactionRequest { Revision = revision, Physical = physical };
        return new(
            $"compact {request}",
            async ours => await ours.Compact(revision, physical, ct),
            async theirs => new WriteResult((await theirs.CompactAsync(request, cancellationToken: ct)).Header.Revision, 0, true));
    }

    private EtcdCall Transact(long revision)
    {
        var transaction = new Transaction
        {
            If = random.UpTo(2, () => new Comparison(Key().Memory, random.OneOf(0, revision, Near(revision)))),
            Then = random.UpTo(3, Step),
            Else = random.UpTo(3, Step),
        };
        var request = new Rpc.TxnRequest();
        request.Compare.Add(transaction.If.Select(Translate));
        request.Success.Add(transaction.Then.Select(Translate));
        request.Failure.Add(transaction.Else.Select(Translate));
        return new("transact", async ours => await ours.Transact(transaction, ct), async theirs =>
        {
            var answer = await theirs.TransactionAsync(request, cancellationToken: ct);
            return new WriteResult(answer.Header.Revision, 0, answer.Succeeded);
        });
    }

    private EtcdCall Range(long revision)
    {
        var request = new Rpc.RangeRequest
        {
            Key = Key(),
            RangeEnd = random.OneOf(ByteString.Empty, ByteString.CopyFrom(new byte[1]), Key()),
            Limit = random.Next(-1, 4),
            Revision = random.OneOf(0, -1, Near(revision)),
            Serializable = random.OneIn(2),
            KeysOnly = random.OneIn(4),
            CountOnly = random.OneIn(6),
        };
        var range = new RangeRequest(request.Key.Memory)
        {
            RangeEnd = request.RangeEnd.Memory,
            Limit = request.Limit,
            Revision = request.Revision,
            Serializable = request.Serializable,
            KeysOnly = request.KeysOnly,
            CountOnly = request.CountOnly,
        };
        return new(
            $"range {request}",
            async ours => Text(await ours.Range(range, ct)),
            async theirs => Text(await theirs.GetAsync(request, cancellationToken: ct)));
    }

    public static string Text(RangeResult answer) => $"{answer.Revision} {answer.Count} more={answer.More} " + string.Concat(
        answer.KeyValues.Select(kv => (Hex(kv.Key), kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease, Hex(kv.Value))));

    public static string Text(Rpc.RangeResponse answer) => $"{answer.Header.Revision} {answer.Count} more={answer.More} " + string.Concat(
        answer.Kvs.Select(kv => (Hex(kv.Key.Memory), kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease, Hex(kv.Value.Memory))));

    private static string Hex(ReadOnlyMemory<byte> bytes) => Convert.ToHexString(bytes.Span);

    private static Rpc.Compare Translate(Comparison comparison) => new()
    {
        Key = ByteString.CopyFrom(comparison.Key.Span),
        Target = Rpc.Compare.Types.CompareTarget.Mod,
        Result = Rpc.Compare.Types.CompareResult.Equal,
        ModRevision = comparison.ModRevision,
    };

    private static Rpc.RequestOp Translate(Operation step)
    {
        var key = ByteString.CopyFrom(step.Key.Span);
        return step.Value is { } value
            ? new Rpc.RequestOp { RequestPut = new() { Key = key, Value = ByteString.CopyFrom(value.Span) } }
            : new Rpc.RequestOp { RequestDeleteRange = new() { Key = key } };
    }

    private Operation Step() => random.OneIn(3) ? Operation.Delete(Key().Memory) : Operation.Put(Key().Memory, Value().Memory);

    private long Near(long revision) => Math.Max(1, revision + random.Next(-20, 4));

    private ByteString Key() =>
        random.OneIn(40) ? ByteString.Empty : ByteString.CopyFrom(random.GetItems<byte>([0, 0x2f, 0x80, 0xff], random.Next(1, 3)));

    /// <summary>Lengths lie around those at which a varint, or the number of HTTP/2 frames, grows.</summary>
    private ByteString Value()
    {
        var bytes = new byte[random.OneOf(0, 1, 127, 128, 16_383, 16_384, random.Next(300), random.Next(70_000))];
        random.NextBytes(bytes);
        return ByteString.CopyFrom(bytes);
    }
}
