using System.Globalization;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>What pools have, and what it costs.</summary>
internal sealed class PoolMetrics(MetricsRegistry registry)
{
    private readonly ObjectGauge _poolReady = new(
        registry, "daytwo_nodepool_ready", "Whether the pool can start and end workers: 1 or 0; absent while it is paused.");

    private readonly ObjectGauge _workers = new(registry, "daytwo_nodepool_workers", "Workers that there are or will be soon.");
    private readonly ObjectGauge _ready = new(registry, "daytwo_nodepool_workers_ready", "Workers whose Node is Ready.");
    private readonly ObjectGauge _price = new(registry, "daytwo_nodepool_dollars_per_hour", "What all workers of the pool cost.");
    private readonly ObjectGauge _failed = new(
        registry, "daytwo_nodepool_last_failure_timestamp_seconds", "When a worker last failed to join, or terminated unexpectedly.");

    public void Show(NodePool pool, NodePoolStatus status)
    {
        var name = pool.Metadata.Name;
        _poolReady.Set(name, pool.Spec.Paused ? null : status.Conditions, ConditionTypes.Ready);
        _workers.Set(name, status.Workers ?? 0);
        _ready.Set(name, status.Ready ?? 0);
        _price.Set(name, double.Parse(status.PricePerHour ?? "0", CultureInfo.InvariantCulture));
        _failed.Set(name, status.Failures is [.., var last] ? last.At : null);
    }

    /// <summary>The pool is gone.</summary>
    public void Forget(string pool)
    {
        foreach (var gauge in (ObjectGauge[])[_poolReady, _workers, _ready, _price, _failed])
        {
            gauge.Remove(pool);
        }
    }
}
