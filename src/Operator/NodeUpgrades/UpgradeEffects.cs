using System.Collections.Concurrent;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Operator.Scheduling;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Observes upgrades, machines and nodes, moves pods, and gives machines their tasks.</summary>
internal sealed class UpgradeEffects(
    KubernetesClient client,
    Informer<NodeUpgrade> upgrades,
    HostReader hosts,
    Informer<Node> nodes,
    Informer<EtcdBackup> backups,
    HostOrders orders,
    SealedOrders secrets,
    GateKeeper gate,
    BalancerProbe? probe,
    UpgradeMetrics metrics,
    TimeProvider time)
    : IEffects<UpgradeSeen, NodeUpgradeStatus, MachineEffect>
{
    /// <summary>All pods of a cluster are many, and are looked at only before an upgrade begins, or while a machine is held.</summary>
    private static readonly TimeSpan LoadAge = TimeSpan.FromSeconds(20);

    private readonly StatusWriter<NodeUpgrade, NodeUpgradeStatus> _status =
        new(client, Crds.Kinds.NodeUpgrades, CrdsJson.Default.NodeUpgradeStatus, "daytwo-operator");

    /// <summary>
    /// Owns only what an upgrade sets on a Node. When that is taken back, a node that a person cordoned, too, stays cordoned.
    /// </summary>
    private static readonly ApplyRequest NodeApply = new("daytwo-nodeupgrade", Force: true);

    /// <summary>By the UID of the upgrade, until the next observation. If one is lost, the next try fails in the same way.</summary>
    private readonly ConcurrentDictionary<string, UpgradeRehearsal> _unsealed = new();

    private readonly Evictions _evictions = new(client, time);

    private (long At, ClusterLoad Load)? _load;

    /// <summary>The upgrades that have cordoned a node, or test it.</summary>
    public static IEnumerable<ObjectKey> OwnerOf(Node node)
    {
        string?[] names = [node.Metadata.Annotations?.GetValueOrDefault(Crds.Kinds.UpgradeAnnotation), NetworkTest.OwnerOf(node)];
        return names.OfType<string>().Select(name => new ObjectKey("", name));
    }

    public async ValueTask<UpgradeSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        var upgrade = upgrades.Store.Get(context.Key);
        var isOver = upgrade is not { Metadata.DeletionTimestamp: null } || upgrade.IsComplete();
        var machines = isOver ? new FilteredHosts([], null) : await hosts.Read(ct);
        var seen = new UpgradeSeen(
            upgrade ?? new NodeUpgrade { Metadata = new ObjectMeta { Name = context.Key.Name, DeletionTimestamp = time.GetUtcNow() } },
            [.. upgrades.Store.List().Where(other => other != upgrade && other.Metadata.DeletionTimestamp is null)],
            machines.All,
            nodes.Store.List(),
            await orders.Observe(context.Key, ct),
            new Dictionary<string, Drain>(),
            backups.Store.List(),
            orders.HasTurn(context.Key));
        if (upgrade is null)
        {
            metrics.Forget(context.Key.Name);
        }
        else
        {
            metrics.Show(seen, upgrade.Status);
        }

        var isProbed = !isOver && UpgradeReport.IsProbed(seen);
        if (!isProbed)
        {
            probe?.Leave(context.Key.Name);
        }

        if (upgrade is null && !seen.Cordoned.Any() && seen.Nodes.All(node => NetworkTest.OwnerOf(node) != context.Key.Name))
        {
            await orders.Leave(context, ct);
            return null;
        }

        // A worker that does something for the upgrade is empty already.
        var draining = seen.Cordoned.Select(node => node.Metadata.Name).Except(seen.Tasks.Select(task => task.Metadata.Name));
        var drains = await Task.WhenAll(draining.Select(async name => (Node: name, Drain: await _evictions.Read(name, ct))));
        return seen with
        {
            ClusterUnknown = machines.ClusterUnknown,
            Unsealed = _unsealed.TryRemove(seen.Upgrade.Metadata.Uid, out var unsealed) ? unsealed : null,
            UnlistedEtcd = machines.UnlistedEtcd,
            Gate = await gate.Read(machines.All, ct),
            Drains = drains.ToDictionary(drain => drain.Node, drain => drain.Drain, StringComparer.Ordinal),
            Load = isOver || upgrade!.Status.StartedAt is not null ? null : await Load(ct),
            Pods = !isOver && upgrade!.Status is { StartedAt: not null, Held: not null } ? (await Load(ct)).Pods : [],
            PendingPods = !isOver && upgrade!.Status.Failure is not null && seen.Cordoned.Any() ? await DrainedPods.On(client, "", ct) : [],
            Probe = isProbed && probe is not null ? await probe.Follow(context.Key.Name, upgrade!.Status.Probe, ct) : null,
        };
    }

    public ObjectReference Regarding(UpgradeSeen seen) => ObjectReference.To(Crds.Kinds.NodeUpgrades.Type, seen.Upgrade.Metadata);

    public bool IsCurrent(UpgradeSeen seen, NodeUpgradeStatus status) =>
        JsonEquality.Of(seen.Upgrade.Status, status, CrdsJson.Default.NodeUpgradeStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, UpgradeSeen seen, NodeUpgradeStatus status, CancellationToken ct)
    {
        metrics.Show(seen, status);
        var name = Operations.NameOf(seen.Upgrade);
        return seen.BeginsWith(status) ? gate.Begin(OperationKind.Upgrade, name, seen.Hosts, Write, ct) : Write();

        ValueTask<StepOutcome> Write() => _status.Write(context, seen.Upgrade, status, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, UpgradeSeen seen, MachineEffect effect, CancellationToken ct)
    {
        switch (effect)
        {
            case UpgradeEffect.Several several:
                return await ActTogether(context, seen, several.Effects, ct);
            case UpgradeEffect.Evict evict:
                await _evictions.Evict(evict.Node.Metadata.Name, evict.Pods, ct);
                return StepOutcome.Ok;
            case UpgradeEffect.Delete delete:
                await _evictions.Delete(delete.Node.Metadata.Name, delete.Pods, ct);
                return StepOutcome.Ok;
            case UpgradeEffect.MarkForTest mark:
                var marked = await NetworkTest.Apply(client, mark.Node, mark.IsWanted, context.Key.Name, ct);
                return StepOutcome.Of(context.Wrote(Node.Resource, marked).Error);
            case UpgradeEffect.BackUp backUp:
                return await BackUp(context, backUp, ct);
            case UpgradeEffect.RequestRun run:
                var note = $"before the NodeUpgrade {context.Key.Name}";
                var asked = await RunRequest.Send(client, run.Backup, run.At, note, "daytwo-nodeupgrade", ct);
                return StepOutcome.Of(context.Wrote(Crds.Kinds.EtcdBackups, asked).Error);
            case UpgradeEffect.Rehearse rehearse:
                return await Rehearse(context, seen, rehearse, ct);
            case UpgradeEffect.Cordon { Node: var node }:
                _evictions.Forget(node.Metadata.Name);
                var marks = new Dictionary<string, string> { [Crds.Kinds.UpgradeAnnotation] = context.Key.Name };
                return await Apply(context, node, marks, new NodeSpec { Unschedulable = true }, ct);
            case UpgradeEffect.Uncordon { Node: var node }:
                _evictions.Forget(node.Metadata.Name);
                if (seen.Drains.GetValueOrDefault(node.Metadata.Name)?.Pods.Any(DrainedPods.HasLocalData) == true)
                {
                    // An older list may lack the pod that holds this machine, which would then be cordoned again.
                    _load = null;
                }

                return await Apply(context, node, null, null, ct);
            default:
                return await orders.Act(context, effect, ct);
        }
    }

    /// <summary>No node waits for the evictions of another. Tasks share the one turn, and go one after the other.</summary>
    private async Task<StepOutcome> ActTogether(
        ReconcileContext context, UpgradeSeen seen, IReadOnlyList<MachineEffect> effects, CancellationToken ct)
    {
        var byTurn = effects.ToLookup(effect => effect is not UpgradeEffect);
        var outcomes = await Task.WhenAll([.. byTurn[false].Select(effect => InOrder([effect])), InOrder(byTurn[true])]);
        return outcomes.FirstOrDefault(outcome => outcome.Failure is not null);

        async Task<StepOutcome> InOrder(IEnumerable<MachineEffect> some)
        {
            string? failure = null;
            foreach (var effect in some)
            {
                var outcome = await Act(context, seen, effect, ct);
                failure ??= outcome.Failure;
            }

            return new StepOutcome(failure);
        }
    }

    private async Task<StepOutcome> Apply(
        ReconcileContext context, Node node, IReadOnlyDictionary<string, string>? annotations, NodeSpec? spec, CancellationToken ct)
    {
        var (name, uid) = (node.Metadata.Name, node.Metadata.Uid);
        var write = new NodeWrite(new ObjectMetaWrite { Name = name, Uid = uid, Annotations = annotations }, spec);
        var result = await client.Apply(Node.Resource, null, name, write, KubernetesJson.Default.NodeWrite, NodeApply, ct);
        return StepOutcome.Of(context.Wrote(Node.Resource, result).Error);
    }

    private async Task<StepOutcome> BackUp(ReconcileContext context, UpgradeEffect.BackUp backUp, CancellationToken ct)
    {
        var write = new EtcdBackupWrite
        {
            Metadata = new ObjectMetaWrite
            {
                Name = backUp.Name,
                Labels = new Dictionary<string, string> { [Crds.Kinds.UpgradeAnnotation] = context.Key.Name },
            },
            Spec = backUp.Spec,
        };
        var created = await client.Create(Crds.Kinds.EtcdBackups, null, write, CrdsJson.Default.EtcdBackupWrite, ct);
        return created.Error is { Kind: ApiErrorKind.AlreadyExists }
            ? StepOutcome.Ok
            : StepOutcome.Of(context.Wrote(Crds.Kinds.EtcdBackups, created).Error);
    }

    private async Task<StepOutcome> Rehearse(ReconcileContext context, UpgradeSeen seen, UpgradeEffect.Rehearse order, CancellationToken ct)
    {
        try
        {
            var task = await secrets.Rehearsal(order.Backup, order.Host, order.Version, ct);
            return await orders.Act(context, new MachineEffect.Order(order.Host, task), ct);
        }
        catch (SecretProblemException e)
        {
            _unsealed[seen.Upgrade.Metadata.Uid] = new UpgradeRehearsal
            {
                Version = order.Version,
                Host = order.Host.Metadata.Name,
                CompletedAt = ApiTime.Of(time.GetUtcNow()),
                Generation = seen.Upgrade.Metadata.Generation,
                Error = e.Message,
            };
            return StepOutcome.Failed(e.Message);
        }
    }

    private async Task<ClusterLoad> Load(CancellationToken ct)
    {
        if (_load is not { } known || time.GetElapsedTime(known.At) > LoadAge)
        {
            var load = await ClusterLoad.Read(client, nodes.Store.List(), ct);
            _load = known = (time.GetTimestamp(), load);
        }

        // Of Nodes every change is known at once.
        return known.Load with { Nodes = nodes.Store.List() };
    }
}
