using System.Globalization;
using System.Text;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Etcd;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Changes;

/// <summary>Writes, deletions, transactions and leases on few keys, so that each has many versions. The seed decides everything.</summary>
internal sealed class Writes(EtcdCluster cluster, EtcdClient client, int seed)
{
    private readonly Random _random = new(seed);

    /// <returns>The revision after them.</returns>
    public async Task<long> Some(int count, CancellationToken ct)
    {
        var granted = await EtcdTools.Ctl(cluster, "lease", "grant", _random.Next(600, 900).ToString(CultureInfo.InvariantCulture));
        await EtcdTools.Ctl(cluster, "put", "--lease=" + granted.Split(' ')[1], $"/leased/{_random.Next(5)}", "value");
        for (var i = 0; i < count; i++)
        {
            await Write(ct);
        }

        return await client.Put(Key(), Value(), ct);
    }

    /// <summary>Writes until it is cancelled, as fast as wanted; what etcd refuses during an election is left out.</summary>
    /// <returns>How many writes there were.</returns>
    public async Task<int> Steadily(int perSecond, CancellationToken ct)
    {
        var (done, begun) = (0, TimeProvider.System.GetTimestamp());
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await Write(ct);
                done++;
            }
            catch (Exception e) when (e is EtcdException or OperationCanceledException)
            {
                // The next one.
            }

            var early = TimeSpan.FromSeconds((double)done / perSecond) - TimeProvider.System.GetElapsedTime(begun);
            if (early > TimeSpan.FromMilliseconds(10))
            {
                await Task.Delay(early, CancellationToken.None);
            }
        }

        return done;
    }

    private async Task Write(CancellationToken ct)
    {
        switch (_random.Next(10))
        {
            case < 6: await client.Put(Key(), Value(), ct); break;
            case < 8: await client.Delete(Key(), default, ct); break;
            case 8: await client.Delete("/registry/1"u8.ToArray(), "/registry/2"u8.ToArray(), ct); break;
            default:
                var keys = Enumerable.Range(0, 9).Select(i => Encoding.UTF8.GetBytes($"/registry/{i}"));
                await Transactions.Commit(client, keys.Select(key => Transactions.Put(key, Value())), ct);
                break;
        }
    }

    private byte[] Key() => Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"/registry/{_random.Next(60)}"));

    private byte[] Value()
    {
        var value = new byte[_random.Next(20) == 0 ? _random.Next(30_000) : _random.Next(300)];
        _random.NextBytes(value);
        return value;
    }
}
