using System.Collections.Concurrent;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.NodePools.Clouds;

/// <summary>Asks AWS for the prices of the regions that pools use. Nothing waits for the answer: until then prices are estimates.</summary>
internal sealed class PriceWatch(Informer<NodePool> pools, CloudConnections clouds, TimeProvider time)
{
    private static readonly TimeSpan Age = TimeSpan.FromHours(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<CloudAccount, (long At, RegionPrices Prices)> _known = new();

    public RegionPrices Of(Ec2Spec ec2) => _known.TryGetValue(CloudAccount.Of(ec2), out var known) ? known.Prices : RegionPrices.Estimates;

    /// <summary>Keeps prices up to date until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            var readable = pools.Store.List().Where(pool => pool.Metadata.Unreadable is null);
            foreach (var ec2 in readable.Select(pool => pool.Spec.Ec2).DistinctBy(CloudAccount.Of))
            {
                if (!_known.TryGetValue(CloudAccount.Of(ec2), out var known) || time.GetElapsedTime(known.At) > Age)
                {
                    _known[CloudAccount.Of(ec2)] = (time.GetTimestamp(), await Read(ec2, known.Prices ?? RegionPrices.Estimates, ct));
                }
            }

            await Task.Delay(PollInterval, time, ct);
        }
    }

    /// <param name="present">Stays where AWS does not answer.</param>
    private async Task<RegionPrices> Read(Ec2Spec ec2, RegionPrices present, CancellationToken ct)
    {
        var (onDemand, fault) = await Ask(cloud => cloud.Prices(ct));
        var (spot, spotFault) = await Ask(cloud => cloud.SpotPrices(ct));
        return new RegionPrices { OnDemand = onDemand ?? present.OnDemand, Spot = spot ?? present.Spot, Fault = fault ?? spotFault };

        async Task<(T? Prices, string? Fault)> Ask<T>(Func<ICloud, Task<T?>> ask)
            where T : class
        {
            try
            {
                return (await ask(await clouds.Get(ec2, ct)), null);
            }
            catch (Exception e) when (e is CloudException or SecretProblemException)
            {
                return (null, e.Message);
            }
        }
    }
}
