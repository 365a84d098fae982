using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertRotations;

/// <summary>Observes rotations and machines, and gives machines their tasks.</summary>
internal sealed class RotationEffects(
    KubernetesClient client,
    Informer<CertRotation> rotations,
    Informer<EtcdBackup> backups,
    HostReader hosts,
    HostOrders orders,
    GateKeeper gate,
    RotationMetrics metrics,
    TimeProvider time)
    : IEffects<RotationSeen, CertRotationStatus, MachineEffect>
{
    private readonly StatusWriter<CertRotation, CertRotationStatus> _status =
        new(client, Kinds.CertRotations, CrdsJson.Default.CertRotationStatus, "daytwo-operator");

    private readonly AggregatedTrust _aggregated = new(client);

    public async ValueTask<RotationSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (rotations.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null } rotation)
        {
            metrics.Forget(context.Key.Name);
            await orders.Leave(context, ct);
            return null;
        }

        metrics.Show(rotation.Metadata.Name, rotation.Status);
        var task = await orders.Observe(context.Key, ct) is [var first, ..] ? first : null;
        var machines = await hosts.Read(ct);
        return new RotationSeen(rotation, machines.All, task, orders.HasTurn(context.Key))
        {
            ClusterUnknown = machines.ClusterUnknown,
            Backups = backups.Store.List(),
            Aggregated = await _aggregated.Read(rotation, ct),
            Gate = await gate.Read(machines.All, ct),
        };
    }

    public ObjectReference Regarding(RotationSeen seen) => ObjectReference.To(Kinds.CertRotations.Type, seen.Rotation.Metadata);

    public bool IsCurrent(RotationSeen seen, CertRotationStatus status) =>
        JsonEquality.Of(seen.Rotation.Status, status, CrdsJson.Default.CertRotationStatus);

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, RotationSeen seen, CertRotationStatus status, CancellationToken ct)
    {
        metrics.Show(seen.Rotation.Metadata.Name, status);
        var (rotation, kind) = (seen.Rotation, Operations.KindOf(seen.Rotation, seen.Hosts, time.GetUtcNow()));
        return seen.BeginsWith(status) ? gate.Begin(kind, Operations.NameOf(rotation), seen.Hosts, Write, ct) : Write();

        ValueTask<StepOutcome> Write() => _status.Write(context, rotation, status, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, RotationSeen seen, MachineEffect effect, CancellationToken ct) =>
        effect is ForgetTrust ? await _aggregated.Forget(ct) : await orders.Act(context, effect, ct);
}
