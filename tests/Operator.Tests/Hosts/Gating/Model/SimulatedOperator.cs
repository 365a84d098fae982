using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Hosts.Joining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Draining;
using Daytwo.Operator.EtcdUpkeep;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.RestoreDrills;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>
/// The real decisions, with their effects done to the simulated API. Each runs only when something changes that its controller watches,
/// or at the time that it asked for. Caches are behind, effects get lost, and the process restarts.
/// </summary>
internal sealed class SimulatedOperator(SimulatedCluster cluster)
{
    private static readonly RecordedCluster Description = Described.Cluster("c0", "c1", "c2");

    /// <summary>By operation: what its controller saw at its last decision, and when it wants to look again.</summary>
    private readonly Dictionary<string, (object?[] Watched, DateTimeOffset? WakeAt)> _last = [];

    private SimulatedApi _cached = new();

    /// <summary>The operation for which this process has taken the Lease.</summary>
    private string? _turn;

    private SimulatedApi Api { get => cluster.Api; set => cluster.Api = value; }

    private DateTimeOffset Now => cluster.Now;

    public void Tick()
    {
        if (cluster.HasTrouble(oneIn: 150, "the operator restarts"))
        {
            _last.Clear();
            _turn = null;
        }

        _cached = Api;
        Action[] controllers =
        [
            Upgrade,
            Drill,
            .. Api.Rotations.Keys.Select(name => (Action)(() => Rotate(name))),
            .. cluster.Controllers.Select(machine => (Action)(() => Defragment(machine.Name))),
        ];
        cluster.Random.Shuffle(controllers);
        Array.ForEach(controllers, reconcile => reconcile());
    }

    private void Rotate(string name)
    {
        var rotation = Api.Rotations[name];
        var owner = new Owner(Operations.NameOf(rotation), Operations.RotationLabel, name);
        if (Observe(owner, rotation.Metadata, Api.Hosts) is not { } view)
        {
            return;
        }

        var seen = new RotationSeen(rotation, view.Hosts, view.Task, view.HasTurn) { ClusterUnknown = view.Unknown, Gate = view.Gate };
        var decision = RotationDecisions.Decide(seen, Now);
        if (!seen.BeginsWith(decision.Status) || MayBegin(Operations.KindOf(rotation, view.Hosts, Now), owner))
        {
            Api = Api.With(rotation with { Status = decision.Status });
            Act(owner, decision.Effect, decision.WakeAt);
        }
    }

    private void Upgrade()
    {
        if (Api.Upgrade is not { } upgrade)
        {
            return;
        }

        var owner = new Owner(Operations.NameOf(upgrade), Operations.UpgradeLabel, upgrade.Metadata.Name);
        if (Observe(owner, upgrade.Metadata, Api.Hosts, Api.Cordoned) is not { } view)
        {
            return;
        }

        Node[] nodes = [.. cluster.Machines.Where(machine => !machine.IsController).Select(machine => NodeOf(machine, owner))];
        var drains = Api.Cordoned.ToDictionary(node => node, _ => new Drain([], null, []));
        var seen = new UpgradeSeen(upgrade, [], view.Hosts, nodes, view.Tasks, drains, [], view.HasTurn)
        {
            ClusterUnknown = view.Unknown,
            Gate = view.Gate,
        };
        var decision = UpgradeDecisions.Decide(seen, Now);
        if (!seen.BeginsWith(decision.Status) || MayBegin(OperationKind.Upgrade, owner))
        {
            Api = Api with { Upgrade = upgrade with { Status = decision.Status } };
            Act(owner, decision.Effect, decision.WakeAt);
        }
    }

    private void Defragment(string name)
    {
        var owner = new Owner(Operations.DefragmentationOf(name), Operations.DefragmentationLabel, name);
        var host = Api.Hosts.GetValueOrDefault(name);
        if (Observe(owner, host) is not { } view)
        {
            return;
        }

        if (host?.Status.Etcd is null)
        {
            Act(owner, view.Task is { } left && TaskFollower.HasResult(left) ? new MachineEffect.Clear(left) : null, null);
            return;
        }

        var seen = new UpkeepSeen(host, view.Hosts, view.Unknown, view.Task, view.HasTurn) { Gate = view.Gate };
        var decision = UpkeepDecisions.Decide(seen, Now);
        if (decision.Status != (host.Status.Defragmentation ?? new HostDefragmentation()))
        {
            Api = Api.With(host with { Status = host.Status with { Defragmentation = decision.Status } });
        }

        if (decision.Effect is not MachineEffect.Order || MayBegin(OperationKind.Defragmentation, owner))
        {
            Act(owner, decision.Effect, decision.WakeAt);
        }
    }

    private void Drill()
    {
        if (Api.Backup is not { } backup)
        {
            return;
        }

        var owner = new Owner(Operations.DrillOf(backup.Metadata.Name), Operations.DrillLabel, backup.Metadata.Name);
        if (Observe(owner, backup.Metadata) is not { } view)
        {
            return;
        }

        var seen = new DrillSeen(backup, view.Hosts, view.Task) { ClusterUnknown = view.Unknown, Gate = view.Gate, HasTurn = view.HasTurn };
        var decision = DrillDecisions.Decide(seen, Now);
        Api = Api with { Backup = backup with { Status = backup.Status with { LastDrill = decision.Status } } };
        if (decision.Effect is not OrderDrill drill)
        {
            Act(owner, decision.Effect, decision.WakeAt);
        }
        else if (MayBegin(OperationKind.Drill, owner))
        {
            Act(owner, new MachineEffect.Order(drill.Host, new HostTaskSpec { Drill = new DrillOrder() }), null);
        }
    }

    /// <param name="objects">What the controller watches beside its tasks.</param>
    /// <returns>Null when nothing wakes the controller.</returns>
    private View? Observe(Owner owner, params object?[] objects)
    {
        HostTask[] tasks = [.. Api.Tasks.Values.Where(task => task.Metadata.Labels!.GetValueOrDefault(owner.Label) == owner.Key)];
        object?[] watched = [.. objects, .. tasks];
        if (_last.TryGetValue(owner.Name, out var last) && !(last.WakeAt <= Now)
            && last.Watched.SequenceEqual(watched, ReferenceEqualityComparer.Instance))
        {
            return null;
        }

        // It is tried again, unless it gets as far as to ask for another time.
        _last[owner.Name] = (watched, Now);
        if (tasks.Length == 0)
        {
            Release(owner);
        }

        // A controller sees its own writes, and may not yet see what the others have just written.
        var fresh = Api.UnderWay(Now);
        var others = cluster.Random.Next(2) == 0 ? fresh : _cached.UnderWay(Now);
        var gate = cluster.Gate([.. fresh.Where(one => one.Name == owner.Name), .. others.Where(one => one.Name != owner.Name)]);
        var hosts = HostFilter.Apply([.. Api.Hosts.Values], Description);
        return new View(hosts.All, hosts.ClusterUnknown, tasks, _turn == owner.Name && Api.LeaseHolder == owner.Name, gate);
    }

    /// <summary>As <see cref="GateKeeper.Begin"/>.</summary>
    private bool MayBegin(OperationKind kind, Owner owner) => cluster.Gate(Api.UnderWay(Now)).Blocker(kind, owner.Name) is null;

    private void Act(Owner owner, MachineEffect? effect, DateTimeOffset? wakeAt)
    {
        if (effect is null)
        {
            _last[owner.Name] = (_last[owner.Name].Watched, wakeAt);
        }
        else if (cluster.Random.Next(6) > 0)
        {
            Do(owner, effect);
        }
    }

    private void Do(Owner owner, MachineEffect effect)
    {
        switch (effect)
        {
            case MachineEffect.Order order:
                Give(owner, order);
                break;
            case MachineEffect.AcquireLock:
                Take(owner);
                break;
            case MachineEffect.Clear clear:
                Api = Api.WithoutTask(clear.Task.Metadata.Name);
                Release(owner);
                break;
            case UpgradeEffect.Cordon cordon:
                Api = Api with { Cordoned = Api.Cordoned.Add(cordon.Node.Metadata.Name) };
                break;
            case UpgradeEffect.Uncordon uncordon:
                Api = Api with { Cordoned = Api.Cordoned.Remove(uncordon.Node.Metadata.Name) };
                break;
            default:
                Assert.All(Assert.IsType<UpgradeEffect.Several>(effect).Effects, one => Do(owner, one));
                break;
        }
    }

    private void Give(Owner owner, MachineEffect.Order order)
    {
        var (name, needsTurn) = (order.Host.Metadata.Name, HostOrders.NeedsTurn(order.Host));
        if (Api.Tasks.ContainsKey(name) || (needsTurn && !Take(owner)))
        {
            return;
        }

        var labels = new Dictionary<string, string> { [owner.Label] = owner.Key };
        cluster.Order(new HostTask
        {
            Metadata = new ObjectMeta { Name = name, Uid = $"{name} {Now:O}", CreationTimestamp = Now, Labels = labels },
            Spec = order.Spec with { Holder = needsTurn ? owner.Name : null, RestoreEpoch = order.Host.Status.RestoreEpoch ?? 0 },
        });
    }

    private bool Take(Owner owner)
    {
        if (Api.LeaseHolder is { } holder && holder != owner.Name)
        {
            return false;
        }

        (_turn, Api) = (owner.Name, Api with { LeaseHolder = owner.Name });
        return true;
    }

    private void Release(Owner owner)
    {
        if (Api.LeaseHolder == owner.Name)
        {
            (_turn, Api) = (null, Api with { LeaseHolder = null });
        }
    }

    private Node NodeOf(SimulatedMachine worker, Owner upgrade) => new()
    {
        Metadata = new ObjectMeta
        {
            Name = worker.Name,
            Annotations = Api.Cordoned.Contains(worker.Name)
                ? new Dictionary<string, string> { [Crds.Kinds.UpgradeAnnotation] = upgrade.Key }
                : null,
        },
        Spec = new NodeSpec { Unschedulable = Api.Cordoned.Contains(worker.Name) },
        Status = new NodeStatus
        {
            Ready = worker.IsOn(Now),
            NodeInfo = new NodeSystemInfo { KubeletVersion = "v" + worker.Versions["kubelet"] },
        },
    };

    /// <summary>An operation, and the label that its tasks have.</summary>
    private sealed record Owner(string Name, string Label, string Key);

    private sealed record View(IReadOnlyList<Host> Hosts, string? Unknown, HostTask[] Tasks, bool HasTurn, OperationGate Gate)
    {
        public HostTask? Task => Tasks.SingleOrDefault();
    }
}
