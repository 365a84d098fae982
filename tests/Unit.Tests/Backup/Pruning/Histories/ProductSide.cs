using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Backup.Sources;
using Daytwo.Backup.Verification;

namespace Daytwo.Unit.Tests.Backup.Pruning.Histories;

/// <summary>Shows the product only what a store would hold, and asks it as the operator and <c>backup prune</c> do.</summary>
internal sealed class ProductSide(Truth truth)
{
    private readonly Dictionary<string, SnapshotManifest> _manifests = [];
    private readonly Dictionary<(string Id, string? Key), RetainedSnapshot> _read = [];
    private readonly Dictionary<string, DateTimeOffset> _pins = [];
    private readonly List<(Generation Generation, string? Key)> _generations = [];

    public static LineId IdOf(Line line) => LineId.Begin(line.Since, line.Writer.Etcd, LineId.OwnerOf(line.Name));

    public void Store(Snapshot snapshot, BackupObject? owner) => _manifests[snapshot.Id] = new SnapshotManifest
    {
        Id = snapshot.Id,
        CreatedAt = snapshot.At,
        CompletedAt = snapshot.At,
        Origin = new SnapshotOrigin(snapshot.Taker.Etcd, "1", "c0", "https://c0:2379", "3.6.16"),
        Revision = snapshot.Revision,
        Plain = new PlainBytes(1, ""),
        Stored = new StoredBytes("0.db", 1, ""),
        Compression = Compression.None,
        KeyId = snapshot.Key,
        Tool = "test",
        Owner = owner is null ? null : new SnapshotOwner("EtcdBackup", owner.Name, owner.Uid)
        {
            Cluster = snapshot.Taker.HasOldOperator ? null : snapshot.Taker.Cluster,
            Generation = owner.Generation,
        },
        Trigger = snapshot.Cause == Cause.Schedule ? SnapshotTrigger.Scheduled : SnapshotTrigger.Manual,
        ScheduledAt = snapshot.Cause == Cause.Schedule ? snapshot.At : null,
        Verification = new VerificationRecord(VerificationLevel.Full, snapshot.At, Passed: true),
    };

    public string[] OwnersOf(Snapshot snapshot) =>
        [OwnerName.Of(_manifests[snapshot.Id]), OwnerName.Of(snapshot.Name!, snapshot.Taker.Cluster)];

    public void Unpin(Snapshot snapshot) => _pins.Remove(snapshot.Id);

    /// <summary>What <c>restore apply</c> does to the store.</summary>
    public void Restore(Snapshot snapshot) => Pin(Succession.KeptByRestore(State(snapshot.Key).Snapshots, SnapshotId.Parse(snapshot.Id)));

    /// <summary>The operator lists the store.</summary>
    public DeletionPlan Look(Life life, BackupObject backup, bool isDeleted)
    {
        var (owner, withoutCluster) = (OwnerName.Of(backup.Name, life.Cluster), OwnerName.Of(backup.Name, backup.Uid));
        var claimant = new Claimant(owner, withoutCluster, life.ClusterCreatedAt, life.Etcd, life.Revision)
        {
            Generation = backup.Generation,
            TakenOver = backup.TakenOver,
            KnownSnapshots = [.. new[] { backup.CurrentRun, backup.LastSuccess }.OfType<string>()],
            ReportedEpoch = life.Epoch,
            ResumedEpoch = life.Epoch,
            TakeOver = backup.TakeOver is { } text ? new TakeOver(text) : null,
        };
        var state = State(backup.Key);
        var choice = Succession.Decide(state, claimant, truth.Now);
        if (choice is GenerationChoice.Begins(var record, var kept))
        {
            Pin(kept);
            _generations.Add((new Generation($"{record.Number}-{_generations.Count}", record, IsSigned: true), backup.Key));
            state = State(backup.Key);
        }

        var generation = (choice as GenerationChoice.Continues)?.Generation ?? state.Generations.All[^1];
        (backup.Generation, backup.TakenOver, backup.CurrentRun) = (generation.Id, generation.Record.TakenOver, null);
        DeletionGoal goal = isDeleted
            ? new DeletionGoal.Everything(IsOneOff: backup.Rules is null)
            : new DeletionGoal.Thin(Policy(backup.Rules!), new ChangesPolicy(backup.Rules!.Window, backup.Rules.Window is not null));
        return Deletions.Decide(state, Claim.OfBackup(owner, withoutCluster, generation, state.Generations), goal, truth.Now);
    }

    public DeletionPlan Prune(Actor person)
    {
        var state = State(person.Key);
        var claim = Claim.OfPerson([$"etcd:{person.Life.Etcd}"], state.Generations);
        return Deletions.Decide(state, claim, new DeletionGoal.Thin(Policy(person.Rules!), Changes: null), truth.Now);
    }

    public DeletionPlan PruneAsOwner(Life life, BackupObject backup, Rules rules)
    {
        var state = State(backup.Key);
        var claim = Claim.OfPerson([OwnerName.Of(backup.Name, life.Cluster)], state.Generations);
        var changes = rules.Window is { } window ? new ChangesPolicy(window, IsWritten: false) : null;
        return Deletions.Decide(state, claim, new DeletionGoal.Thin(Policy(rules), changes), truth.Now);
    }

    private static RetentionPolicy Policy(Rules rules) => new() { Last = rules.Last, Daily = rules.Daily, MaxAge = rules.MaxAge };

    private static SignatureState Signature(string? signer, string? reader) => (signer, reader) switch
    {
        (null, null) => SignatureState.Absent,
        (_, null) => SignatureState.Unchecked,
        (null, _) => SignatureState.Missing,
        _ => signer == reader ? SignatureState.Valid : SignatureState.OtherKey,
    };

    private void Pin(IEnumerable<SnapshotId> ids)
    {
        foreach (var id in ids)
        {
            _pins[id.Value] = truth.Now + Pins.AfterRestore;
        }
    }

    private StoreState State(string? key) => new(
        [.. truth.Snapshots.Select(snapshot => Read(snapshot, key))],
        [
            .. from line in truth.Lines
            orderby line.Since
            let last = line.Moments[^1]
            select new HistoryLine(IdOf(line), [new Stretch(line.First, line.First + Line.PerFile - 1, last.Revision, last.At, 1)]),
        ],
        new Generations([.. _generations.Select(stored => stored.Generation with { IsSigned = stored.Key == key })], []));

    private RetainedSnapshot Read(Snapshot snapshot, string? key)
    {
        if (!_read.TryGetValue((snapshot.Id, key), out var read))
        {
            var manifest = _manifests[snapshot.Id];
            var entry = new InventoryEntry(SnapshotId.Parse(snapshot.Id), manifest, Signature(snapshot.Key, key), manifest.Verification);
            _read[(snapshot.Id, key)] = read = entry.ForRetention();
        }

        if (snapshot.IsPinned)
        {
            return read with { PinnedUntil = Pins.ForEver };
        }

        return _pins.TryGetValue(snapshot.Id, out var until) ? read with { PinnedUntil = until } : read;
    }
}
