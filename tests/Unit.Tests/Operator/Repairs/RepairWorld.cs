using System.Net;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.Repairs;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.Repairs;

/// <summary>The decisions about repairs and claims, among workers, an EC2, and a StatefulSet whose one pod writes to a log.</summary>
/// <remarks>Kubernetes is as hasty as it can be: the pod's successor starts as soon as its Node is fenced or deleted.</remarks>
internal sealed class RepairWorld
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(5);

    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly Ec2Model _ec2;
    private DateTimeOffset _balancerHeard;
    private DateTimeOffset? _operatorStarted;
    private (ModelWorker Worker, ObjectMeta Meta)? _pod;
    private int _pods;

    public RepairWorld() => _ec2 = new Ec2Model([new LocalSubnet("subnet-a", "a", IPNetwork.Parse("10.0.0.0/24"))], _clock, Ec2Faults);

    public ScriptedFaults Ec2Faults { get; } = new();

    public List<ModelWorker> Workers { get; } = [];

    public NodePool Pool { get; set; } = new() { Metadata = new() { Name = "general" } };

    public bool BalancerWorks { get; set; } = true;

    public bool BalancerHasAgent { get; set; } = true;

    public List<NodeUpgrade> Upgrades { get; } = [];

    public bool BudgetRefuses { get; set; }

    public bool IsRestored { get; set; }

    /// <summary>Asked before and after each effect.</summary>
    public Func<bool> OperatorDies { get; init; } = () => false;

    /// <summary>Events, and what was done, each with its time.</summary>
    public List<string> Happened { get; } = [];

    /// <summary>For each tick, the machines that wrote.</summary>
    public List<string[]> SharedLog { get; } = [];

    public DateTimeOffset Now => _clock.GetUtcNow();

    private IEnumerable<ModelWorker> Known => Workers.Where(worker => !worker.IsForgotten);

    /// <summary>Names that begin with p are of the pool.</summary>
    public async Task Add(params string[] names)
    {
        foreach (var name in names)
        {
            Workers.Add(new ModelWorker(name, Now) { Claim = name[0] == 'p' ? await Launch(name) : null });
        }
    }

    public void DeleteClaim(ModelWorker worker)
    {
        var meta = worker.Claim!.Metadata;
        worker.Claim = worker.Claim with { Metadata = meta with { DeletionTimestamp = meta.DeletionTimestamp ?? Now } };
    }

    public async Task Pass(TimeSpan time)
    {
        for (var end = Now + time; Now < end;)
        {
            _clock.Advance(Tick);
            _balancerHeard = BalancerWorks ? Now : _balancerHeard;
            Live();
            foreach (var worker in Known.Where(NeedsLook))
            {
                await Reconcile(worker);
            }

            SharedLog.Add([.. Workers.Where(worker => worker.Container is not null).Select(worker => worker.Name)]);
        }
    }

    private bool NeedsLook(ModelWorker worker) =>
        !worker.IsReady(Now) || worker is not { Ailment: Ailment.None, Task: null, Repair: null or { Message: null } }
        || worker.Claim?.Metadata.DeletionTimestamp is not null;

    private async Task<NodeClaim> Launch(string name)
    {
        var launch = new InstanceLaunch { Token = name, Type = "m7i.large", SubnetId = "subnet-a", ImageId = "ami-1" };
        var id = ((LaunchResult.Launched)await _ec2.Launch(launch, default)).Instance.Id;
        return new() { Metadata = new() { Name = name }, Spec = new() { Pool = "general" }, Status = new() { InstanceID = id, ReadyAt = Now } };
    }

    private void Live()
    {
        if (_pod is null or { Worker: { IsFenced: true } or { IsForgotten: true } })
        {
            var free = Known.FirstOrDefault(worker => worker.IsReady(Now) && worker is { IsCordoned: false, IsFenced: false });
            _pod = free is null ? null : (free, new ObjectMeta { Name = "db-0", Namespace = "default", Uid = $"{++_pods}" });
            if (free is not null && _pods > 1)
            {
                Note($"db-0 moves to {free.Name}");
            }
        }

        var terminated = _ec2.Instances.Where(one => one.State == InstanceState.Terminated).Select(one => one.Id).ToArray();
        foreach (var worker in Workers)
        {
            worker.IsOff |= terminated.Contains(worker.Claim?.Status.InstanceID);
            if (worker.Live(BalancerWorks, Now))
            {
                _pod = _pod is { Meta.DeletionTimestamp: not null } && _pod.Value.Worker == worker ? null : _pod;
                worker.Container = _pod?.Worker == worker ? _pod.Value.Meta.Uid : null;
            }
        }
    }

    private async Task Reconcile(ModelWorker worker)
    {
        var controller = ModelWorker.HostOf("c0", HostRole.Controller, Now, Now);
        controller = controller with { Status = controller.Status with { RestoreEpoch = IsRestored ? 5 : 0 } };
        Host[] balancer = BalancerHasAgent ? [ModelWorker.HostOf("lb", HostRole.Balancer, _balancerHeard, Now)] : [];
        var seen = new RepairSeen(worker.Host(Now), worker.Node(Now))
        {
            Claim = worker.Claim,
            Pool = worker.Claim is null ? null : Pool,
            TrueConditions = [worker.Ailment.ToString()],
            Task = worker.Task,
            Answer = worker.Memory.Answer,
            Machines = new FilteredHosts([controller, .. balancer, .. Known.Select(one => one.Host(Now))], null) { Balancers = ["lb"] },
            Nodes = [.. Known.Select(one => one.Node(Now))],
            Claims = [.. Known.Select(one => one.Claim).OfType<NodeClaim>()],
            Upgrades = Upgrades,
            WatchedSince = _operatorStarted,
        };
        var repair = RepairDecisions.Decide(seen, Now);
        (worker.Repair, worker.Memory) = (repair.Status, worker.Memory with { Answer = null });
        await Act(worker, repair.Events, repair.Effect);
        if (worker.Claim is not null)
        {
            var claim = ClaimDecisions.Decide(await ObserveClaim(worker, seen), Now);
            worker.Claim = worker.Claim with { Status = claim.Status };
            await Act(worker, claim.Events, claim.Effect);
            if (ClaimDecisions.HasFailed(worker.Claim))
            {
                DeleteClaim(worker);
            }
        }
    }

    private async Task<ClaimSeen> ObserveClaim(ModelWorker worker, RepairSeen repair)
    {
        var seen = new ClaimSeen(worker.Claim!, repair.Node)
        {
            GivenUp = RepairPlan.GivenUp(worker.Host(Now)),
            Machines = repair.Machines,
            Nodes = repair.Nodes,
            EndedAt = worker.Memory.EndedAt,
            Drain = new Drain(_pod?.Worker == worker ? [new PlacedPod { Metadata = _pod.Value.Meta }] : [], null, []),
        };
        try
        {
            return seen with { Instance = await _ec2.Find(worker.Claim!.Status.InstanceID!, default) };
        }
        catch (CloudException e)
        {
            return seen with { Fault = e.Message };
        }
    }

    private async Task Act(ModelWorker worker, IEnumerable<Notice> events, object? effect)
    {
        foreach (var notice in events)
        {
            Note($"{notice.Reason}: {notice.Note}");
        }

        if (effect is null || Dies())
        {
            return;
        }

        try
        {
            await Do(worker, effect);
        }
        catch (CloudException e)
        {
            worker.Memory = worker.Memory with { Answer = e.IsTransient ? null : new RebootAnswer(e.Message) };
        }

        Dies();
    }

    private async Task Do(ModelWorker worker, object effect)
    {
        switch (effect)
        {
            case MachineEffect.Order order:
                Assert.Null(worker.Task);
                var labels = new Dictionary<string, string> { [Operations.RepairLabel] = worker.Name };
                var meta = new ObjectMeta { Name = worker.Name, Labels = labels, CreationTimestamp = Now };
                worker.Task = new() { Metadata = meta, Spec = order.Spec };
                break;
            case MachineEffect.Clear:
                worker.Task = null;
                break;
            case RebootInstance:
                await _ec2.Reboot(worker.Claim!.Status.InstanceID!, default);
                worker.Reboot(Now);
                worker.Memory = worker.Memory with { Answer = new RebootAnswer(null) };
                break;
            case ClaimEffect.Cordon:
                worker.IsCordoned = true;
                break;
            case ClaimEffect.Evict when BudgetRefuses:
                break;
            case ClaimEffect.Evict or ClaimEffect.Delete:
                _pod = (worker, _pod!.Value.Meta with { DeletionTimestamp = Now });
                break;
            case ClaimEffect.Terminate terminate:
                await _ec2.Terminate(worker.Claim!.Status.InstanceID!, default);
                worker.Memory = worker.Memory with { EndedAt = Now };
                Note($"{worker.Name} is terminated{(terminate.AtOnce ? " at once" : "")}");
                break;
            case ClaimEffect.Fence:
                worker.IsFenced = true;
                break;
            default:
                Assert.IsType<ClaimEffect.Forget>(effect);
                worker.IsForgotten = true;
                break;
        }
    }

    private bool Dies()
    {
        if (!OperatorDies())
        {
            return false;
        }

        _operatorStarted = Now;
        Workers.ForEach(worker => worker.Memory = default);
        return true;
    }

    private void Note(string what) => Happened.Add($"{Now:HH:mm:ss} {what}");
}
