using Daytwo.Etcd;
using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Cluster.Tests.Support;

/// <summary>Several changes at one revision, as kube-apiserver makes them. Daytwo itself makes none.</summary>
internal static class Transactions
{
    public static RequestOp Put(byte[] key, byte[] value) =>
        new() { RequestPut = new() { Key = ByteString.CopyFrom(key), Value = ByteString.CopyFrom(value) } };

    public static RequestOp Delete(byte[] key) => new() { RequestDeleteRange = new() { Key = ByteString.CopyFrom(key) } };

    public static async Task Commit(EtcdClient client, IEnumerable<RequestOp> changes, CancellationToken ct)
    {
        var request = new TxnRequest { Success = { changes } };
        await client.Once("KV/Txn", (calls, options) => new KV.KVClient(calls).TxnAsync(request, options), ct);
    }
}
