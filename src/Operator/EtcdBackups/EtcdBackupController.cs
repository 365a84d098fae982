using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Receivers;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.EtcdBackups;

/// <summary>Connects the decisions, effects and operations of EtcdBackups with the runtime.</summary>
internal static class EtcdBackupController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, time, fence, options) = (wiring.Client, wiring.Time, wiring.Fence, wiring.Options);
        var snapshots = wiring.Follow(new Informer<EtcdSnapshot>(client, Kinds.EtcdSnapshots, wiring.Services));
        var logger = wiring.Services.Loggers.CreateLogger("Daytwo.Operations");
        var (attempts, stores) = (new Attempts(time, fence, logger), new StoreJobs(time, fence));
        var (reach, recorders) = (new ReachWatches(time), new Recorders(time, fence));
        var pings = wiring.Own(new Pings(fence));
        var named = new NamedSecrets(client, options.Namespace);
        var secrets = new SecretReader(named);
        var owners = new OwnerFinder(client, wiring.Hosts, time);
        var effects = new EtcdBackupEffects(
            client,
            new Observer(wiring.Shared.Backups, snapshots, wiring.Hosts, attempts, stores, reach, recorders, pings, secrets),
            attempts,
            new BackupRunner(secrets, owners, new ClusterRelease(client, time, logger), time, options.SpoolDirectory),
            stores,
            new StoreKeeper(secrets, owners, time, fence, logger),
            reach,
            new ReachCheck(secrets, time),
            recorders,
            new RecorderFactory(secrets, time, options.SpoolDirectory),
            pings,
            new ReceiverCaller(named, ReceiverNetwork.OfProcess(), time),
            new SnapshotWriter(client, time),
            new BackupMetrics(wiring.Metrics, time),
            wiring.Events);
        var controller = wiring.Reconcile<EtcdBackupDecisions, Seen, EtcdBackupStatus, Effect>("etcdbackup", effects, options.Workers)
            .For(wiring.Shared.Backups, Predicates.Any<EtcdBackup>(Predicates.GenerationChanged, Predicates.AnnotationsChanged))
            .Owns(snapshots, Kinds.EtcdBackups.Type);
        attempts.Changed = stores.Changed = reach.Changed = recorders.Changed = pings.Changed = controller.Enqueue;

        // Background work outlives reconciles, but not this process's leadership.
        wiring.Host.AddLeaderWork(async ending =>
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, time, ending).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.WhenAll(attempts.End(), stores.End(), reach.End(), recorders.End(), pings.End());
        });
    }
}
