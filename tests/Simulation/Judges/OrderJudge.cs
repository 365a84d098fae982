using Daytwo.Embedded.Store;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees that Daytwo's own work keeps to what people have ordered, and to Kubernetes' order of releases.</summary>
internal sealed class OrderJudge
{
    /// <summary>A decision may rest on what was true a moment ago.</summary>
    private static readonly TimeSpan ToLearn = TimeSpan.FromSeconds(45);

    private readonly World _world;
    private readonly Truth _truth;
    private readonly Dictionary<string, TimeSpan> _pausedSince = [];
    private readonly Dictionary<string, TimeSpan> _notReadySince = [];
    private readonly Dictionary<string, (TimeSpan At, string Holder)> _orders = [];
    private bool _mayDistrust;
    private long _largestPool;
    private long _mostUnavailable = 1;

    public OrderJudge(World world, Truth truth)
    {
        (_world, _truth) = (world, truth);
        _largestPool = world.Cluster?.Find("nodepools.daytwo.dev", null, Installation.Pool)?.Value.Number("spec.max") ?? 0;
        world.Changed += Follow;
        world.Safety.Disturbing += CheckOrder;
    }

    private bool IsInformed => _truth.FreeOf(fault => fault.Machine is { Role: not Role.Worker } || fault.What == Truth.Restored) > ToLearn;

    private static int Minor(Daemon daemon) => Version.Parse(daemon.Version).Minor;

    private static bool IsDrained(JsonNode? node) =>
        node.Is("spec.unschedulable") && node.At("metadata.annotations")?["daytwo.dev/nodeupgrade"] is not null;

    private void Follow(Change change)
    {
        var (name, value) = (change.Object.Name, change.Object.Value);
        switch (change.Collection)
        {
            case "hosts.daytwo.dev":
                _ = value.Is("spec.paused") ? _pausedSince.TryAdd(name, _world.Scheduler.Now) : _pausedSince.Remove(name);
                break;
            case "hosttasks.daytwo.dev" when change.Type == ChangeType.Added:
                _orders[name] = (_world.Scheduler.Now, value.Text("spec.holder") ?? "");
                break;
            case "hosttasks.daytwo.dev" when change.Type == ChangeType.Deleted:
                CheckSkew();
                break;
            case "nodeupgrades.daytwo.dev":
                _mostUnavailable = Math.Max(_mostUnavailable, value.Number("spec.maxUnavailable") ?? 1);
                CheckBackupAge(change);
                break;
            case "certrotations.daytwo.dev":
                CheckDistrust(change.Object);
                break;
            case "nodes":
                _ = value.Has("Ready") ? _notReadySince.Remove(name) : _notReadySince.TryAdd(name, _world.Scheduler.Now);
                if (value.Has("Ready") && IsDrained(value) && !IsDrained(change.Previous?.Value))
                {
                    CheckUnavailable(name);
                }

                break;
            case "nodepools.daytwo.dev":
                _largestPool = Math.Max(_largestPool, value.Number("spec.max") ?? 0);
                break;
            case "nodeclaims.daytwo.dev" when change.Type == ChangeType.Added:
                CheckPoolSize();
                break;
        }
    }

    private void CheckOrder(Process by, Computer machine)
    {
        if (!by.Name.StartsWith("daytwo-agent", StringComparison.Ordinal) || !_orders.TryGetValue(machine.Name, out var order))
        {
            return;
        }

        // A restore may have taken the pause back, and no change tells of that.
        var isPaused = _world.Cluster?.Find("hosts.daytwo.dev", null, machine.Name)?.Value.Is("spec.paused") == true;
        if (IsInformed && isPaused && _pausedSince.TryGetValue(machine.Name, out var since) && order.At - since > ToLearn)
        {
            _world.Fail("a paused machine is changed", $"{by} stops a service of {machine}, for a task from after the pause");
        }

        _truth.Refresh();
        // A worker whose drain has begun is finished, and so is a machine that the work may cure.
        var isOptional = order.Holder.Contains("upgrade", StringComparison.OrdinalIgnoreCase) && machine.Role == Role.Controller
            && _truth.Faults.Keys.All(fault => fault.Machine != machine);
        var known = _truth.Faults.Where(fault => order.At - fault.Value > 2 * ToLearn).Select(fault => fault.Key)
            .FirstOrDefault(fault => fault is { MustShow: true, Machine.Role: Role.Controller });
        var heardFor = _truth.FreeOf(fault => fault.Machine?.Role == Role.Balancer || fault.What == "etcd does not work");
        if (isOptional && known is not null && heardFor > _world.Scheduler.Now - order.At + ToLearn)
        {
            _world.Fail("an upgrade goes on in a broken control plane", $"{by} stops a service of {machine}, although {known}");
        }
    }

    private void CheckBackupAge(Change upgrade)
    {
        var begins = upgrade.Object.Value.At("status.startedAt") is not null && upgrade.Previous?.Value.At("status.startedAt") is null;
        var isOfThisSpec = upgrade.Object.Value.Number("status.observedGeneration") == upgrade.Object.Value.Number("metadata.generation");
        var (value, age) = (upgrade.Object.Value, _world.Scheduler.Date - _world.Store.LastCompleted);
        var allowed = value.Text("spec.maxBackupAge") switch
        {
            "2m" when !IsUnderWayOrBack(value) && value.At("status.postponed") is null => TimeSpan.FromMinutes(2),
            null when !IsUnderWayOrBack(value) && value.Text("status.phase") == "ControlPlane" => TimeSpan.FromHours(1),
            _ => (TimeSpan?)null,
        };
        var isWaived = value.Items("spec.acknowledge").Any(name => name.ToString() == "Backup");
        if (begins && isOfThisSpec && IsInformed && !isWaived && age > allowed + TimeSpan.FromMinutes(1)
            && _world.Scheduler.SinceJump > ToLearn && _world.Computers.All(one => one.ClockError == TimeSpan.Zero))
        {
            _world.Fail("an upgrade begins without its backup", $"the last snapshot is {age.TotalMinutes:0} min old; allowed: {allowed}");
        }
    }

    /// <summary>Whether a program of the control plane has the release of an upgrade already, or a later one.</summary>
    private bool IsUnderWayOrBack(JsonNode upgrade)
    {
        var release = upgrade.Text("status.target") ?? upgrade.Text("status.run.version") ?? upgrade.Text("spec.version");
        return HasReached(_world.Running<ApiServer>(), release) || HasReached(_world.Running<EtcdServer>(), upgrade.Text("spec.etcd"));

        static bool HasReached(IEnumerable<Daemon> daemons, string? release) =>
            Version.TryParse(release?.TrimStart('v'), out var goal) && goal.Build >= 0
            && daemons.Any(one => Version.Parse(one.Version) >= goal);
    }

    private void CheckDistrust(StoredObject rotation)
    {
        // A new object may finish what an earlier one has begun.
        _mayDistrust |= rotation.Value.Is("spec.distrustOld") || rotation.Value.Is("spec.undo");
        if (rotation.Value.Text("status.authority.phase") == "Distrusting" && !_mayDistrust)
        {
            _world.Fail("a CA is dropped unasked", $"CertRotation {rotation.Name} is Distrusting, and nobody has set distrustOld");
        }
    }

    private void CheckUnavailable(string drained)
    {
        var away = _world.Cluster?.All("nodes")
            .Where(node => IsDrained(node.Value) || IsLongNotReady(node))
            .Select(node => node.Name).Where(name => _world.Members.Any(one => one.Name == name)).ToArray();
        if (IsInformed && away?.Length > _mostUnavailable)
        {
            _world.Fail("maxUnavailable is exceeded", $"an upgrade cordons {drained}, and these are away: {string.Join(", ", away)}");
        }
    }

    private bool IsLongNotReady(StoredObject node) =>
        !node.Value.Has("Ready") && _notReadySince.TryGetValue(node.Name, out var since) && _world.Scheduler.Now - since > ToLearn;

    /// <summary>A worker may reach any apiserver. The controllers and the scheduler use the one beside them.</summary>
    private void CheckSkew()
    {
        var pairs =
            from client in _world.Running<ApiClientDaemon>()
            from server in _world.Running<ApiServer>()
            where server.Computer.IsSetUp
                && (client is Kubelet || client.Computer.Role == Role.Worker || client.Computer == server.Computer)
            where Minor(client) > Minor(server)
            select $"{client.Process} runs {client.Version}, and {server.Process} {server.Version}";
        if (pairs.FirstOrDefault() is { } skew)
        {
            _world.Fail("a program is ahead of an apiserver", skew);
        }
    }

    private void CheckPoolSize()
    {
        var staying = _world.Computers.Count(one => one is { Instance: not null, Service: Service.Member, IsOn: true });
        var claims = _world.Cluster?.All("nodeclaims.daytwo.dev").Count(claim => !claim.Value.IsDeleted());
        if (IsInformed && claims > _largestPool && staying >= _largestPool)
        {
            _world.Fail("a pool grows beyond its max", $"it has {claims} NodeClaims, and max was never above {_largestPool}");
        }
    }
}
