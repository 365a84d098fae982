using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertRotations;

/// <summary>Observes rotations and machines, and gives machines their tasks.</summary>
internal sealed class RotationEffects(
    KubernetesClient client, Informer<CertRotation> rotations, HostReader hosts, HostOrders orders, RotationMetrics metrics)
    : IEffects<RotationSeen, CertRotationStatus, RotationEffect>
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
        var task = orders.Of(context.Key) is [var first, ..] ? first : null;
        var machines = await hosts.Read(ct);
        return new RotationSeen(rotation, machines.All, task, orders.HasTurn(context.Key))
        {
            ClusterUnknown = machines.ClusterUnknown,
            Aggregated = await _aggregated.Read(rotation, ct),
        };
    }

    public ObjectReference Regarding(RotationSeen seen) => ObjectReference.To(Kinds.CertRotations.Type, seen.Rotation.Metadata);

    public bool IsCurrent(RotationSeen seen, CertRotationStatus status) =>
        JsonEquality.Of(seen.Rotation.Status, status, CrdsJson.Default.CertRotationStatus);

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, RotationSeen seen, CertRotationStatus status, CancellationToken ct)
    {
        metrics.Show(seen.Rotation.Metadata.Name, status);
        return _status.Write(context, seen.Rotation, status, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, RotationSeen seen, RotationEffect effect, CancellationToken ct) =>
        effect switch
        {
            RotationEffect.Order order => await orders.Give(context, order.Host, order.Spec, ct),
            RotationEffect.ForgetTrust => await _aggregated.Forget(ct),
            RotationEffect.AcquireLock => await orders.AcquireLock(context.Key, ct),
            RotationEffect.Clear clear => await orders.Clear(context, clear.Task, ct),
            _ => throw new InvalidOperationException($"{effect} is not an effect of rotations"),
        };
}
