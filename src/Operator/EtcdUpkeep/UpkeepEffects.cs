using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Observes the machines with etcd, shows their members as metrics, and lets them defragment.</summary>
internal sealed class UpkeepEffects(
    KubernetesClient client,
    Informer<Host> reports,
    HostReader hosts,
    HostOrders orders,
    GateKeeper gate,
    MemberMetrics metrics) : IEffects<UpkeepSeen, HostDefragmentation, MachineEffect>
{
    /// <summary>Not that of the Host's conditions: an apply removes the fields that the same manager set before and now omits.</summary>
    private readonly StatusWriter<Host, HostStatus> _status =
        new(client, Kinds.Hosts, CrdsJson.Default.HostStatus, "daytwo-defragmentation");

    public async ValueTask<UpkeepSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (reports.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null, Status.Etcd: { } member } host)
        {
            metrics.Forget(context.Key.Name);
            await orders.Leave(context, ct);
            return null;
        }

        metrics.Show(host.Metadata.Name, member);
        var task = await orders.Observe(context.Key, ct) is [var first, ..] ? first : null;
        var machines = await hosts.Read(ct);
        if (machines.ClusterUnknown is { } unknown)
        {
            // The report as it was written serves only to say what a defragmentation would wait for.
            return new UpkeepSeen(host, machines.All, unknown, task, orders.HasTurn(context.Key));
        }

        if (machines.All.FirstOrDefault(other => other.Metadata.Name == context.Key.Name) is not { Status.Etcd: not null } described)
        {
            await orders.Leave(context, ct);
            return null;
        }

        return new UpkeepSeen(described, machines.All, null, task, orders.HasTurn(context.Key))
        {
            Gate = await gate.Read(machines.All, ct),
        };
    }

    public ObjectReference Regarding(UpkeepSeen seen) => ObjectReference.To(Kinds.Hosts.Type, seen.Host.Metadata);

    public bool IsCurrent(UpkeepSeen seen, HostDefragmentation status) =>
        (seen.Host.Status.Defragmentation ?? new HostDefragmentation()) == status;

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, UpkeepSeen seen, HostDefragmentation status, CancellationToken ct) =>
        _status.Write(context, seen.Host, new HostStatus { Defragmentation = status }, ct);

    public ValueTask<StepOutcome> Act(ReconcileContext context, UpkeepSeen seen, MachineEffect effect, CancellationToken ct)
    {
        var name = Operations.DefragmentationOf(context.Key.Name);
        return effect is MachineEffect.Order ? gate.Begin(OperationKind.Defragmentation, name, seen.Hosts, Do, ct) : Do();

        ValueTask<StepOutcome> Do() => orders.Act(context, effect, ct);
    }
}
