using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.EtcdBackups.Effects;

/// <summary>The metrics of EtcdBackups. Times are Unix seconds, so that an alert subtracts them from time().</summary>
internal sealed class BackupMetrics(MetricsRegistry registry, TimeProvider time)
{
    private const string Prefix = "daytwo_etcdbackup_";
    private readonly ConcurrentDictionary<(string Name, string Reason), byte> _failures = new();
    private readonly ObjectGauge _ready = new(
        registry, Prefix + "ready", "Whether runs are scheduled and etcd, key and store can be reached; of a one-off, whether it has succeeded: 1 or 0.");

    private readonly ObjectGauge _degraded = new(
        registry, Prefix + "degraded", "Whether something is wrong although runs continue, such as a failed prune: 1 or 0.");

    private readonly ObjectGauge _otherEtcd = new(
        registry, Prefix + "other_etcd", "Whether spec.source names an etcd that does not hold this cluster: 1 or 0.");

    private readonly ObjectGauge _nextRun = new(registry, Prefix + "next_run_timestamp_seconds", "When the next run is due.");
    private readonly ObjectGauge _lastSuccess = new(
        registry, Prefix + "last_success_timestamp_seconds", "When the newest good backup was completed.");

    private readonly ObjectGauge _duration = new(registry, Prefix + "duration_seconds", "How long the last good backup took.");
    private readonly ObjectGauge _databaseBytes = new(
        registry, Prefix + "database_bytes", "Size of the etcd database in the last good backup.");

    private readonly ObjectGauge _storedBytes = new(registry, Prefix + "stored_bytes", "Size of the last good backup in its store.");
    private readonly ObjectGauge _revision = new(registry, Prefix + "revision", "The etcd revision in the last good backup.");
    private readonly GaugeFamily _verifiedAge = registry.Gauge(
        Prefix + "verified_age_seconds", "Age of the data in the newest verified backup.", "name");

    private readonly ObjectGauge _rpoMet = new(
        registry,
        Prefix + "rpo_met",
        "Whether the newest good backup is as recent as spec.rpo or the schedule requires: 1 or 0; absent while unknown.");

    private readonly ObjectGauge _running = new(registry, Prefix + "running", "Whether a run is in progress: 1 or 0.");
    private readonly ObjectGauge _stuck = new(
        registry, Prefix + "attempt_stuck", "Whether a cancelled attempt is still running: 1 or 0.");

    private readonly CounterFamily _failed = registry.Counter(
        Prefix + "failures_total", "Attempts that failed, by reason.", "name", "reason");

    public void Show(Seen seen)
    {
        var name = seen.Object.Metadata.Name;
        _stuck.Set(name, seen.Run is { IsRunning: true, CancellingFor: { } since } && since >= Waits.Cancellation);
        Show(name, seen.Object.Status);
    }

    /// <summary>Call it with every status that was read or written, so that metrics and conditions agree.</summary>
    public void Show(string name, EtcdBackupStatus status)
    {
        _ready.Set(name, Is(status, ConditionTypes.Ready));
        _degraded.Set(name, Is(status, ConditionTypes.Degraded));
        _otherEtcd.Set(name, status.Ownership?.OtherEtcd == true);
        _nextRun.Set(name, status.NextRunTime);
        _running.Set(name, status.CurrentRun is not null);
        _rpoMet.Set(name, status.Conditions, ConditionTypes.RpoMet);
        var success = status.LastSuccess;
        _lastSuccess.Set(name, success?.CompletedAt);
        _duration.Set(name, success?.Duration?.TotalSeconds);
        _databaseBytes.Set(name, success?.DatabaseBytes);
        _storedBytes.Set(name, success?.StoredBytes);
        _revision.Set(name, success?.Revision);
        if (success is { VerifiedAt: not null, StartedAt: { } begun })
        {
            _verifiedAge.With(name).ReadFrom(() => (time.GetUtcNow() - begun).TotalSeconds);
        }
        else
        {
            _verifiedAge.Remove(name);
        }
    }

    /// <summary>Counts the failure that a written status reports, if there is one.</summary>
    public void Count(string name, EtcdBackupStatus before, EtcdBackupStatus after)
    {
        var retried =
            after.CurrentRun is { RetryAt: not null } run && before.CurrentRun is { RetryAt: null } ? run.LastFailureReason : null;
        var ended =
            after.LastRun is { Result: RunResult.Failed } last && last != before.LastRun && before.CurrentRun is { RetryAt: null }
                ? last.Reason
                : null;
        if ((retried ?? ended) is { } reason)
        {
            _failures[(name, reason)] = 0;
            _failed.With(name, reason).Increment();
        }
    }

    /// <summary>The object is gone.</summary>
    public void Forget(string name)
    {
        ObjectGauge[] gauges =
        [
            _ready, _degraded, _otherEtcd, _nextRun, _lastSuccess, _duration, _databaseBytes, _storedBytes, _revision, _rpoMet,
            _running, _stuck,
        ];
        foreach (var gauge in gauges)
        {
            gauge.Remove(name);
        }

        _verifiedAge.Remove(name);
        foreach (var key in _failures.Keys.Where(k => k.Name == name))
        {
            _failures.TryRemove(key, out _);
            _failed.Remove(key.Name, key.Reason);
        }
    }

    /// <summary>Like 'daytwo status', this takes what is unknown for not true.</summary>
    private static bool Is(EtcdBackupStatus status, string type) =>
        status.Conditions?.Any(condition => condition.Type == type && condition.Status == ConditionStatus.True) == true;
}
