using System.Collections.Concurrent;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Sources;
using Daytwo.Backup.Verification;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Scheduling;
using Daytwo.Operator.Secrets;
using Daytwo.Storage;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Takes one backup as a spec says. Secrets, connections and files of one attempt end with it.</summary>
/// <param name="spool">The folder for the temporary file of a verification; null for the system's.</param>
internal sealed class BackupRunner(SecretReader secrets, OwnerFinder owners, ClusterRelease release, TimeProvider time, string? spool)
{
    /// <summary>By the UID of an object, the etcd endpoint that failed to deliver its last snapshot: other members are preferred.</summary>
    private readonly ConcurrentDictionary<string, Uri> _undelivered = new(StringComparer.Ordinal);

    /// <exception cref="SecretProblemException">A Secret is missing or cannot be used.</exception>
    /// <exception cref="StoreException">The spec names no usable store.</exception>
    public async Task<RunOutcome> Run(EtcdBackup owner, Effect.StartRun order, IProgress<BackupProgress> progress, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        using var material = await secrets.Read(owner.Spec, ct);
        await using var store = Connections.OpenStore(owner.Spec.Store, material, time);
        using var etcd = Connections.OpenEtcd(owner.Spec.Source, material, time);
        var source = new EtcdSnapshotSource(etcd) { Avoided = _undelivered.GetValueOrDefault(owner.Metadata.Uid) };
        var cluster = await owners.Cluster(ct);
        var request = Request(owner, order, material, store, source) with
        {
            Owner = new SnapshotOwner(StoredSnapshot.OwnerKind, owner.Metadata.Name, owner.Metadata.Uid)
            {
                Cluster = cluster,
                Generation = order.Generation,
            },
            ReadKubernetesVersion = token => release.Of(owner, etcd, cluster, token),
        };
        var outcome = await new BackupPipeline(time).Run(request, progress, ct);
        Remember(owner.Metadata.Uid, source, outcome);
        var result = Translate(outcome, time.GetElapsedTime(started), source.Concern);
        return result is RunOutcome.Succeeded good && request.Lock is not null ? good with { Lock = await LockOf(store, ct) } : result;
    }

    private static async Task<SnapshotLock> LockOf(IObjectStore store, CancellationToken ct) => await store.HasLocks(ct) switch
    {
        true => SnapshotLock.Enforced,
        false => SnapshotLock.Ignored,
        null => SnapshotLock.Unknown,
    };

    private void Remember(string uid, EtcdSnapshotSource source, BackupOutcome outcome)
    {
        if (outcome is BackupOutcome.Failed { Reason: BackupFailure.SourceInterrupted or BackupFailure.SnapshotCorrupt }
            && source.Asked is { } endpoint)
        {
            _undelivered[uid] = endpoint;
        }
        else if (outcome is BackupOutcome.Succeeded && source.Asked == source.Avoided)
        {
            _undelivered.TryRemove(uid, out _);
        }
    }

    private static RunOutcome Translate(BackupOutcome outcome, TimeSpan elapsed, string? concern) => outcome switch
    {
        BackupOutcome.Succeeded good => new RunOutcome.Succeeded(
            StoredSnapshot.Of(good.Manifest),
            RoundToMilliseconds(good.AlreadyDone ? good.Manifest.CompletedAt - good.Manifest.CreatedAt : elapsed),
            concern)
        {
            // Anyone who can write to the store may have put an unsigned snapshot there before the run.
            Sha256 = good is { AlreadyDone: true, Manifest.KeyId: null } ? null : good.Manifest.Plain.Sha256,
        },
        BackupOutcome.Failed { Reason: BackupFailure.KeyMissing } plain => new RunOutcome.Failed(
            FailureReasons.Of(plain), $"{plain.Message} Set spec.encryption to their key, or spec.insecureUnencrypted to true."),
        BackupOutcome.Failed bad => new RunOutcome.Failed(FailureReasons.Of(bad), bad.Message, FailureReasons.IsFinal(bad)),
        _ => throw new InvalidOperationException($"Unknown outcome {outcome}"),
    };

    private BackupRequest Request(
        EtcdBackup owner, Effect.StartRun order, BackupSecrets material, IObjectStore store, ISnapshotSource source) => new()
        {
            Id = SnapshotId.Parse(order.Id),
            Source = source,
            Store = store,
            Key = material.Key,
            Compression = owner.Spec.Compression == BackupCompression.None ? Compression.None : Compression.Gzip,
            Verification = owner.Spec.Verification switch
            {
                BackupVerification.None => VerificationLevel.None,
                BackupVerification.Stored => VerificationLevel.Stored,
                _ => VerificationLevel.Full,
            },
            MayBePlain = EncryptionDecisions.MayBePlain(owner),
            Trigger = order.ScheduledTime is null || order.IsRequested ? SnapshotTrigger.Manual : SnapshotTrigger.Scheduled,
            Note = order.IsRequested ? RunRequest.NoteOf(owner.Metadata) : null,
            ScheduledAt = order.ScheduledTime,
            Lock = owner.Spec.Store.S3?.ObjectLock is { } wanted ? Connections.Lock(wanted, time.GetUtcNow()) : null,
            SpoolDirectory = spool,
        };

    private static TimeSpan RoundToMilliseconds(TimeSpan span) => TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds));
}
