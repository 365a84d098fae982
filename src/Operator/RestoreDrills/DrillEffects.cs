using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Observes backups and controllers, and gives controllers their drills.</summary>
internal sealed class DrillEffects(
    KubernetesClient client,
    Informer<EtcdBackup> backups,
    HostReader hosts,
    HostOrders orders,
    GateKeeper gate,
    SealedOrders secrets,
    MetricsRegistry registry)
    : IEffects<DrillSeen, LastDrill, MachineEffect>
{
    /// <summary>Not the one that writes the rest of the status, so that neither takes back what the other wrote.</summary>
    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, "daytwo-drill");

    private readonly ObjectGauge _at = new(
        registry, "daytwo_etcdbackup_last_drill_timestamp_seconds", "When a snapshot last passed a restore test.");

    private readonly ObjectGauge _succeeded = new(
        registry, "daytwo_etcdbackup_last_drill_succeeded", "Whether that worked: 1 or 0.");

    public async ValueTask<DrillSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (backups.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null } backup)
        {
            _at.Remove(context.Key.Name);
            _succeeded.Remove(context.Key.Name);
            await orders.Leave(context, ct);
            return null;
        }

        Show(backup.Metadata.Name, backup.Status.LastDrill);
        var task = await orders.Observe(context.Key, ct) is [var first, ..] ? first : null;
        if (backup is { Spec.Drill: null, Status.LastDrill: null } && task is null)
        {
            return new DrillSeen(backup, [], task);
        }

        var machines = await hosts.Read(ct);
        return new DrillSeen(backup, machines.All, task)
        {
            ClusterUnknown = machines.ClusterUnknown,
            Gate = await gate.Read(machines.All, ct),
            HasTurn = orders.HasTurn(context.Key),
        };
    }

    public ObjectReference Regarding(DrillSeen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Backup.Metadata);

    public bool IsCurrent(DrillSeen seen, LastDrill status) => status == (seen.Backup.Status.LastDrill ?? new LastDrill());

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, DrillSeen seen, LastDrill status, CancellationToken ct)
    {
        Show(seen.Backup.Metadata.Name, status);
        return _status.Write(context, seen.Backup, new EtcdBackupStatus { LastDrill = status }, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, DrillSeen seen, MachineEffect effect, CancellationToken ct)
    {
        if (effect is not OrderDrill order)
        {
            return await orders.Act(context, effect, ct);
        }

        try
        {
            var drill = await secrets.Of(seen.Backup, order.Host, order.Snapshot, order.Sha256, ct);
            var task = new MachineEffect.Order(order.Host, new HostTaskSpec { Drill = drill });
            return await gate.Begin(
                OperationKind.Drill, Operations.DrillOf(context.Key.Name), seen.Hosts, () => orders.Act(context, task, ct), ct);
        }
        catch (SecretProblemException e)
        {
            return StepOutcome.Failed(e.Message);
        }
    }

    private void Show(string name, LastDrill? drill)
    {
        if (drill?.CompletedAt is { } at)
        {
            _at.Set(name, at);
            _succeeded.Set(name, drill.Result == RunResult.Succeeded);
        }
    }
}
