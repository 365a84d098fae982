namespace Daytwo.Unit.Tests.Backup.Pruning.Histories;

// What really happened to a store. Neither this file nor the judge uses anything of the product.

/// <summary>A running cluster, from its creation or restore to its end.</summary>
internal sealed class Life(string cluster, DateTimeOffset clusterCreatedAt, string etcd, long revision)
{
    public string Cluster => cluster;

    public DateTimeOffset ClusterCreatedAt => clusterCreatedAt;

    public string Etcd => etcd;

    public long Revision { get; set; } = revision;

    public long Epoch { get; set; }

    /// <summary>What it was restored from.</summary>
    public Snapshot? Source { get; init; }

    /// <summary>Whether its operator is of a release that records no cluster.</summary>
    public bool HasOldOperator { get; set; }

    public List<BackupObject> Objects { get; init; } = [];

    public bool DescendsFrom(Life other) => this == other || Source?.Taker.DescendsFrom(other) == true;

    public bool HadDataOf(Snapshot snapshot) =>
        this == snapshot.Taker || (snapshot.At <= Source?.At && Source.Taker.HadDataOf(snapshot));

    public override string ToString() => $"cluster {cluster} on etcd {etcd}";
}

/// <summary>An EtcdBackup with its status. A snapshot holds a copy of it.</summary>
internal sealed record BackupObject(string Name, string Uid, string? Key, Rules? Rules)
{
    public string? Generation { get; set; }

    public IReadOnlyList<string> TakenOver { get; set; } = [];

    public string? LastSuccess { get; set; }

    public string? CurrentRun { get; set; }

    public string? TakeOver { get; set; }
}

/// <summary>Retention. A one-off has none.</summary>
internal sealed record Rules(int Last, int Daily, TimeSpan? MaxAge, TimeSpan? Window);

internal enum Cause
{
    Schedule,
    BackupNow,
    OneOff,
    WithoutKubernetes,
}

/// <param name="Name">Of its EtcdBackup; null without Kubernetes.</param>
/// <param name="Content">The EtcdBackups in it.</param>
internal sealed record Snapshot(
    string Id, Life Taker, string? Name, Cause Cause, string? Key, DateTimeOffset At, long Revision, BackupObject[] Content)
{
    public bool IsOfOldOperator { get; } = Taker.HasOldOperator;

    /// <summary>One that names no cluster stays with whoever has taken it over, also when its cluster is restored.</summary>
    public (string Cluster, string Name)? TakenBy { get; set; }

    public bool IsPinned { get; set; }

    /// <summary>Because a restore used it, or it was the last before one.</summary>
    public DateTimeOffset StaysUntil { get; set; }

    public bool IsRequested => Cause is Cause.BackupNow or Cause.WithoutKubernetes;
}

/// <summary>Changes without a gap, in files of <see cref="PerFile"/> revisions.</summary>
internal sealed class Line(Life writer, string name, string key, DateTimeOffset since)
{
    public const int PerFile = 10;

    public Life Writer => writer;

    public string Name => name;

    public string Key => key;

    public DateTimeOffset Since => since;

    public long First { get; set; } = writer.Revision;

    public List<(DateTimeOffset At, long Revision)> Moments { get; } = [(since, writer.Revision)];

    public bool IsWritten { get; set; } = true;
}

/// <summary>Who deletes: an EtcdBackup of a cluster, or without one a person at that cluster's etcd.</summary>
/// <param name="Rules">Null when the EtcdBackup is deleted with everything.</param>
internal sealed record Actor(Life Life, string? Name, string? Key, Rules? Rules);

internal sealed class Truth
{
    public DateTimeOffset Now { get; set; } = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Oldest first.</summary>
    public List<Snapshot> Snapshots { get; } = [];

    public List<Line> Lines { get; } = [];

    /// <summary>For each EtcdBackup of each cluster: the life and name that were last restored or told to take over, and when.</summary>
    public Dictionary<(string Cluster, string Name), (Life Life, string Name, DateTimeOffset Since)> Heirs { get; } = [];
}
