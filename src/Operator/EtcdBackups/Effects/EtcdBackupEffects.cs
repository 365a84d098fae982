using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Finalizers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdBackups.Effects;

/// <summary>Observes EtcdBackups, writes their status and carries out what was decided.</summary>
internal sealed class EtcdBackupEffects(
    KubernetesClient client,
    Observer observer,
    Attempts attempts,
    BackupRunner runner,
    StoreJobs stores,
    StoreKeeper keeper,
    ReachWatches reach,
    ReachCheck reachCheck,
    Recorders recorders,
    RecorderFactory recording,
    Pings pings,
    ReceiverCaller receivers,
    SnapshotWriter snapshots,
    BackupMetrics metrics,
    IEventRecorder events) : IEffects<Seen, EtcdBackupStatus, Effect>
{
    public const string FieldManager = "daytwo-operator";

    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, FieldManager) { RequiresVersion = true };
    private readonly Finalizer _finalizer = new(Kinds.Finalizer);

    public async ValueTask<Seen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        var seen = await observer.Observe(context.Key, ct);
        var uid = seen?.Object.Metadata.Uid;
        attempts.Forget(context.Key, uid);
        stores.Forget(context.Key, uid);
        reach.Forget(context.Key, uid);
        recorders.Forget(context.Key, uid);
        pings.Forget(context.Key, uid);
        if (seen is null)
        {
            metrics.Forget(context.Key.Name);
        }
        else
        {
            metrics.Show(seen);
        }

        return seen;
    }

    public ObjectReference Regarding(Seen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Object.Metadata);

    public bool IsCurrent(Seen seen, EtcdBackupStatus status) =>
        JsonEquality.Of(Own(seen.Object.Status), Own(status), CrdsJson.Default.EtcdBackupStatus);

    public async ValueTask<StepOutcome> WriteStatus(ReconcileContext context, Seen seen, EtcdBackupStatus status, CancellationToken ct)
    {
        var outcome = await _status.Write(context, seen.Object, Own(status), ct);
        if (outcome.Failure is null)
        {
            metrics.Count(seen.Object.Metadata.Name, seen.Object.Status, status);
            metrics.Show(seen.Object.Metadata.Name, status);
        }

        return outcome;
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, Seen seen, Effect effect, CancellationToken ct) => effect switch
    {
        Effect.StartRun start => Start(context, seen, start),
        Effect.CancelRun cancel => Cancel(seen, cancel),
        Effect.WatchReach => Watch(context, seen),
        Effect.Ping ping => Ping(context, seen, ping),
        Effect.RefreshInventory => Work(context, seen, StoreWork.Listing, stop => keeper.List(seen, stop)),
        Effect.DeleteStored delete => Work(context, seen, StoreWork.Deleting, stop =>
            keeper.Delete(seen, delete.Copies, copy => ReportDeletion(seen, copy), stop)),
        Effect.DeleteChanges => Work(context, seen, StoreWork.Deleting, stop => keeper.DeleteChanges(seen, stop)),
        Effect.Record => Started(recorders.Start(
            context.Key, seen.Object.Metadata.Uid, RecordTarget.Of(seen.Object.Spec), changed => recording.Create(seen.Object, changed))),
        Effect.StopRecording => StopRecording(seen),
        Effect.UpsertSnapshot upsert => await snapshots.Upsert(context, seen.Object, upsert, ct),
        Effect.DeleteSnapshot delete => await snapshots.Delete(context, seen, delete, ct),
        Effect.AddFinalizer => Outcome(context.Wrote(Kinds.EtcdBackups, await _finalizer.Add(client, Kinds.EtcdBackups, seen.Object, ct))),
        Effect.RemoveFinalizer => Outcome(
            context.Wrote(Kinds.EtcdBackups, await _finalizer.Remove(client, Kinds.EtcdBackups, seen.Object, ct))),
        _ => throw new InvalidOperationException($"Unknown effect {effect}"),
    };

    /// <summary>The part of the status that is written here.</summary>
    private static EtcdBackupStatus Own(EtcdBackupStatus status) =>
        status with { LastDrill = null, Certificate = null, Keys = null, Machines = null };

    /// <summary>Only here is it known which copies were really deleted.</summary>
    private void ReportDeletion(Seen seen, StoredSnapshot deleted) =>
        events.Record(
            Regarding(seen), Notice.Normal(Reasons.Pruned, Actions.Prune, $"Deleted {deleted.Id} of {deleted.CreatedAt:u} from the store"));

    private StepOutcome Start(ReconcileContext context, Seen seen, Effect.StartRun start)
    {
        var uid = seen.Object.Metadata.Uid;
        return Started(attempts.Start(context.Key, uid, start.Id, start.Attempt, async (progress, stop) =>
        {
            var outcome = await runner.Run(seen.Object, start, progress, stop);
            if (outcome is RunOutcome.Succeeded)
            {
                stores.Stored(uid);
            }

            return outcome;
        }));
    }

    private StepOutcome Cancel(Seen seen, Effect.CancelRun cancel)
    {
        attempts.Cancel(seen.Object.Metadata.Uid, cancel.Id, cancel.Reason, cancel.Message);
        return StepOutcome.Ok;
    }

    private StepOutcome Ping(ReconcileContext context, Seen seen, Effect.Ping ping)
    {
        var (secret, call) = (seen.Object.Spec.Ping!.UrlSecret, new PingCall(ping.Id, ping.Attempt));
        return Started(pings.Start(context.Key, seen.Object.Metadata.Uid, call, stop => receivers.Post(secret, json: null, stop)));
    }

    private StepOutcome StopRecording(Seen seen)
    {
        recorders.Stop(seen.Object.Metadata.Uid);
        return StepOutcome.Ok;
    }

    private StepOutcome Watch(ReconcileContext context, Seen seen)
    {
        var (spec, key, uid) = (seen.Object.Spec, context.Key, seen.Object.Metadata.Uid);
        reach.Start(key, uid, ReachTarget.Of(spec), stop => reachCheck.Run(spec, Newest(), stop));
        return StepOutcome.Ok;

        (string, Action)? Newest()
        {
            var own = stores.Look(uid).Content?.Snapshots.Where(copy => copy.IsOwn);
            return own?.MaxBy(copy => copy.CreatedAt) is { } newest ? (newest.Id, () => stores.NoteLoss(key, uid, newest.Id)) : null;
        }
    }

    private StepOutcome Work(ReconcileContext context, Seen seen, StoreWork kind, Func<CancellationToken, Task<StoreContent>> work) =>
        Started(stores.Start(context.Key, seen.Object.Metadata.Uid, kind, work));

    private static StepOutcome Started(bool started) =>
        started ? StepOutcome.Ok : StepOutcome.Failed("not started: this process does not lead, or earlier work is still running");

    private static StepOutcome Outcome(ApiResult<EtcdBackup> result) => StepOutcome.Of(result.Error);
}
