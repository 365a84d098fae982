using Daytwo.Embedded.Store;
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
    private readonly Dictionary<string, TimeSpan> _orderedAt = [];
    private long _largestPool;

    public OrderJudge(World world, Truth truth)
    {
        (_world, _truth) = (world, truth);
        _largestPool = world.Cluster?.Find("nodepools.daytwo.dev", null, Installation.Pool)?.Value.Number("spec.max") ?? 0;
        world.Changed += Follow;
        world.Safety.Disturbing += CheckPause;
    }

    /// <summary>A restore brings back older objects, and older releases with them.</summary>
    private bool IsInformed => _world.EtcdClusters.Count == 1 && _truth.FreeOf(fault => fault.Machine is { Role: not Role.Worker }) > ToLearn;

    private static int Minor(Daemon daemon) => Version.Parse(daemon.Version).Minor;

    private void Follow(Change change)
    {
        var (name, value) = (change.Object.Name, change.Object.Value);
        switch (change.Collection)
        {
            case "hosts.daytwo.dev":
                _ = value.Is("spec.paused") ? _pausedSince.TryAdd(name, _world.Scheduler.Now) : _pausedSince.Remove(name);
                break;
            case "hosttasks.daytwo.dev" when change.Type == ChangeType.Added:
                _orderedAt[name] = _world.Scheduler.Now;
                break;
            case "hosttasks.daytwo.dev" when change.Type == ChangeType.Deleted:
                CheckSkew(_world.Computers.LastOrDefault(one => one.Name == name));
                break;
            case "nodepools.daytwo.dev":
                _largestPool = Math.Max(_largestPool, value.Number("spec.max") ?? 0);
                break;
            case "nodeclaims.daytwo.dev" when change.Type == ChangeType.Added:
                CheckPoolSize();
                break;
        }
    }

    private void CheckPause(Process by, Computer machine)
    {
        if (by.Name.StartsWith("daytwo-agent", StringComparison.Ordinal) && IsInformed && _pausedSince.TryGetValue(machine.Name, out var since)
            && _orderedAt.GetValueOrDefault(machine.Name) - since > ToLearn)
        {
            _world.Fail("a paused machine is changed", $"{by} stops a service of {machine}, for a task from after the pause");
        }
    }

    private void CheckSkew(Computer? machine)
    {
        var kubelet = machine?.Systemd.Daemons.OfType<Kubelet>().FirstOrDefault();
        if (kubelet is not null && IsInformed && _world.Running<ApiServer>().FirstOrDefault(one => Minor(one) < Minor(kubelet)) is { } older)
        {
            _world.Fail("a kubelet is ahead of an apiserver", $"{kubelet.Process} runs {kubelet.Version}, and {older.Process} {older.Version}");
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
