using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Observes the machines with etcd, shows their members as metrics, and lets them defragment.</summary>
internal sealed class UpkeepEffects(
    KubernetesClient client,
    Informer<Host> reports,
    HostReader hosts,
    Informer<NodeUpgrade> upgrades,
    Informer<CertRotation> rotations,
    HostOrders orders,
    MemberMetrics metrics) : IEffects<UpkeepSeen, HostDefragmentation, UpkeepEffect>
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
        var task = orders.Of(context.Key) is [var first, ..] ? first : null;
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

        return new UpkeepSeen(described, machines.All, Busy(), task, orders.HasTurn(context.Key));
    }

    public ObjectReference Regarding(UpkeepSeen seen) => ObjectReference.To(Kinds.Hosts.Type, seen.Host.Metadata);

    public bool IsCurrent(UpkeepSeen seen, HostDefragmentation status) =>
        (seen.Host.Status.Defragmentation ?? new HostDefragmentation()) == status;

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, UpkeepSeen seen, HostDefragmentation status, CancellationToken ct) =>
        _status.Write(context, seen.Host, new HostStatus { Defragmentation = status }, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, UpkeepSeen seen, UpkeepEffect effect, CancellationToken ct) =>
        effect switch
        {
            UpkeepEffect.Order order => await orders.Give(context, order.Host, order.Spec, ct),
            UpkeepEffect.AcquireLock => await orders.AcquireLock(context.Key, ct),
            UpkeepEffect.Clear clear => await orders.Clear(context, clear.Task, ct),
            _ => throw new InvalidOperationException($"{effect} is not an effect of upkeep"),
        };

    private string? Busy() =>
        upgrades.Store.List().FirstOrDefault(upgrade => IsWorking(upgrade.Status.Conditions)) is { } upgrade
            ? $"NodeUpgrade {upgrade.Metadata.Name} is under way"
        : rotations.Store.List().FirstOrDefault(rotation => IsWorking(rotation.Status.Conditions)) is { } rotation
            ? $"CertRotation {rotation.Metadata.Name} is under way"
        : null;

    private static bool IsWorking(IReadOnlyList<Condition>? conditions) =>
        conditions?.Any(condition => condition is { Type: ConditionTypes.Reconciling, Status: ConditionStatus.True }) == true;
}
