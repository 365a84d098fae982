using System.Text;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster.Servers;
using Mvccpb;

namespace Daytwo.Cluster.Tests.Support;

/// <summary>
/// What a cluster held at a moment. It is brought back for the next test while apiservers run, which takes a second where a new control
/// plane takes ten: they follow their etcd by watches.
/// </summary>
internal sealed class SavedData : IDisposable
{
    /// <summary>What apiservers renew by themselves. One that misses its note of the last compaction panics at the next.</summary>
    private static readonly string[] OfApiservers = ["/registry/leases/kube-system/", "/registry/masterleases/", "compact_rev_key"];

    private readonly EtcdTls _tls;
    private readonly EtcdClient _client;
    private readonly Dictionary<string, KeyValue> _saved = new(StringComparer.Ordinal);

    private SavedData(EtcdCluster etcd)
    {
        _tls = EtcdTools.Tls(etcd);
        _client = EtcdTools.Client(etcd, _tls);
    }

    public static async Task<SavedData> Of(EtcdCluster etcd, CancellationToken ct)
    {
        var data = new SavedData(etcd);
        foreach (var (name, value) in await data.Read(ct))
        {
            data._saved.Add(name, value);
        }

        return data;
    }

    /// <summary>Deletes what came later, and writes again what was changed or deleted.</summary>
    public async Task BringBack(CancellationToken ct)
    {
        var found = await Read(ct);
        foreach (var (name, value) in found.Where(item => !_saved.ContainsKey(item.Key)))
        {
            await _client.Delete(value.Key.Memory, default, ct);
        }

        foreach (var (name, value) in _saved)
        {
            if (found.GetValueOrDefault(name)?.ModRevision != value.ModRevision)
            {
                value.ModRevision = await _client.Put(value.Key.Memory, value.Value.Memory, ct);
            }
        }
    }

    public void Dispose()
    {
        _client.Dispose();
        _tls.Dispose();
    }

    private async Task<Dictionary<string, KeyValue>> Read(CancellationToken ct) => (await _client.Range(KeyRange.All(), ct)).Kvs
        .Select(item => (Name: Encoding.UTF8.GetString(item.Key.Span), Item: item))
        .Where(item => !OfApiservers.Any(prefix => item.Name.StartsWith(prefix, StringComparison.Ordinal)))
        .ToDictionary(item => item.Name, item => item.Item, StringComparer.Ordinal);
}
