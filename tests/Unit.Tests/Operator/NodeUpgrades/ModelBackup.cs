using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>The scheduled EtcdBackup of a <see cref="RunWorld"/>.</summary>
internal sealed class ModelBackup
{
    private DateTimeOffset? _asked;
    private DateTimeOffset? _taken;

    /// <summary>
    /// "fresh" always has a new snapshot, and "astray" one of another etcd. "idle", "failing" and "hanging" run on request only. Or "missing".
    /// </summary>
    public string State { get; set; } = "fresh";

    public static EtcdBackup Fresh(DateTimeOffset now) => new ModelBackup().At(now).Single();

    public void Request(DateTimeOffset at) => (_asked, _taken) = (at, State == "idle" ? at : _taken);

    public IEnumerable<EtcdBackup> At(DateTimeOffset now)
    {
        if (State == "missing")
        {
            return [];
        }

        var taken = State is "fresh" or "astray" ? now : _taken;
        var status = new EtcdBackupStatus
        {
            LastSuccess = taken is null ? null : new() { StartedAt = taken, VerifiedAt = taken },
            CurrentRun = State == "hanging" && _asked is not null ? new() { StartedAt = _asked } : null,
            LastRun = State == "failing" ? new() { StartedAt = _asked, Result = RunResult.Failed, Message = "the store is down" } : null,
            Ownership = State == "astray" ? new() { Owner = "nightly@1a2b3c4d", Generation = "1", OtherEtcd = true } : null,
        };
        var annotations = new Dictionary<string, string> { [Kinds.RunAnnotation] = $"{_asked:O}" };
        var backup = new EtcdBackup { Metadata = new() { Name = "nightly", Annotations = annotations }, Status = status };
        return [backup with { Spec = new() { Schedule = "@daily" } }];
    }
}
