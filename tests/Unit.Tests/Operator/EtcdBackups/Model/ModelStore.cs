using Daytwo.Backup;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Snapshots;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

/// <summary>A store of the model: what it holds survives every crash.</summary>
internal sealed class ModelStore
{
    public const string Address = "s3://backups/etcd";

    private const string Owner = "nightly@here";

    private static readonly Generation First = new(
        "1-first", new GenerationRecord { Number = 1, Owner = Owner, EtcdId = "cafe", BeganAt = default }, IsSigned: true);

    private readonly Dictionary<string, string> _owners = [];

    public List<StoredSnapshot> Copies { get; } = [];

    /// <summary>The ids of the copies that somebody asked for.</summary>
    public HashSet<string> Requested { get; } = [];

    public HashSet<string> Pinned { get; } = [];

    /// <summary>When set, a listing cannot tell whose the copies are.</summary>
    public (string Reason, string Message)? Obstacle { get; set; }

    private List<Generation> Later { get; } = [];

    /// <summary>The changes between them.</summary>
    public List<HistoryLine> Lines { get; } = [];

    /// <summary>When set, every work with the store fails so.</summary>
    public (string Reason, string Message)? Broken { get; set; }

    public StoredSnapshot Add(
        string id, string? owner, DateTimeOffset begun, DateTimeOffset done, SnapshotHealth health = SnapshotHealth.Verified)
    {
        if (Copies.Find(c => c.Id == id) is { } present)
        {
            return present;
        }

        var copy = new StoredSnapshot
        {
            Id = id,
            IsOwn = owner is not null,
            CompletedAt = StoredSnapshot.Seconds(done),
            Health = health,
            Facts = new EtcdSnapshotStatus
            {
                CreatedAt = StoredSnapshot.Seconds(begun),
                VerifiedAt = health == SnapshotHealth.Verified ? StoredSnapshot.Seconds(done) : null,
                Digests = new SnapshotDigests { Stored = $"sha-{id}-{begun.Ticks}" },
                Revision = Lines is [.., var line] ? line.Last + 10 : (Copies.Max(copy => copy.Facts.Revision) ?? 999) + 1,
                ClusterID = "cafe",
                DatabaseBytes = 4096,
                StoredBytes = 1024,
            },
        };
        Copies.Add(copy);
        _owners[id] = owner is null ? "etcd:cafe" : owner + (owner.Contains('@', StringComparison.Ordinal) ? "" : "@here");
        return copy;
    }

    public bool IsOwn(StoredSnapshot copy) => _owners[copy.Id] == Owner;

    /// <summary>What a listing finds.</summary>
    public StoreContent Content(DateTimeOffset now)
    {
        var state = new StoreState([.. Copies.Select(Retained)], [.. Lines], new Generations([First, .. Later], []));
        var claim = Claim.OfBackup(Owner, "nightly@object", First, state.Generations);
        string[] others = [.. Succession.OtherClusters(state, Owner, claim)];
        var settled = new StoreOwnership { Owner = Owner, Generation = First.Id, Others = others.Length > 0 ? others : null };
        var ownership = new Ownership(claim, Request: null) { Settled = Obstacle is null ? settled : null, Obstacle = Obstacle };
        var visible = Copies.Where(copy => !copy.IsOwn || IsOwn(copy)).OrderByDescending(copy => copy.CreatedAt);
        return new StoreContent(Address, [.. visible], state, ownership, now);
    }

    /// <summary>A cluster was restored from these snapshots elsewhere.</summary>
    public void Clone(DateTimeOffset now) =>
        Later.Add(new Generation("2-clone", First.Record with { Number = 2, EtcdId = "beef", BeganAt = now }, IsSigned: true));

    private RetainedSnapshot Retained(StoredSnapshot copy) => new(SnapshotId.Parse(copy.Id), copy.CreatedAt, copy.Health, copy.LockedUntil)
    {
        Owner = _owners[copy.Id],
        NamesCluster = copy.IsOwn,
        EtcdId = copy.Facts.ClusterID!,
        Revision = copy.Facts.Revision,
        IsRequested = Requested.Contains(copy.Id),
        PinnedUntil = Pinned.Contains(copy.Id) ? Pins.ForEver : null,
    };

    /// <summary>A copy is found damaged.</summary>
    public void Damage(int index, string? damage = null) => Copies[index] = Copies[index] with
    {
        Health = SnapshotHealth.Damaged,
        Facts = Copies[index].Facts with { VerifiedAt = null },
        Damage = damage,
    };
}
