using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>Which machines have their turn, and which wait for it. Several workers go together, and a server goes alone.</summary>
public sealed class MachineTurns
{
    private readonly StageView _view;
    private readonly HashSet<string> _servers;
    private readonly HashSet<string> _untested;
    private readonly string[] _cordoned;

    public MachineTurns(StageView view)
    {
        _view = view;
        _servers = RunScope.CoversServers(view.Spec) ? Servers.Among(view.Seen.Hosts) : Servers.WithKubelets(view.Seen.Hosts);
        _untested = [.. (view.Status.Run?.Machines ?? []).Where(machine => machine.Untested).Select(machine => machine.Name)];
        _cordoned = [.. view.Seen.Cordoned.Select(node => node.Metadata.Name)];
        Due = [.. view.Plan.Visits.ExceptBy(view.Held.Select(machine => machine.Name), host => host.Metadata.Name)];
        Unfinished = [.. Due.Select(host => host.Metadata.Name).Union(_cordoned)];
    }

    /// <summary>The machines that have something left to do, and are not held.</summary>
    public IReadOnlyList<Host> Due { get; }

    public IReadOnlyList<string> Busy => [.. _cordoned.Union(RunScope.IsTested(_view.Spec) ? _view.Work.Names : [])];

    public IReadOnlyList<Host> Waiting => [.. Due.ExceptBy(Busy, host => host.Metadata.Name)];

    /// <summary>The machines that are due, or still cordoned.</summary>
    public IReadOnlyList<string> Unfinished { get; }

    public bool IsServer(string name) => _servers.Contains(name);

    public bool IsUntested(string name) => _untested.Contains(name);

    /// <summary>Begins with as many of these as may go now, the workers among them first.</summary>
    public StageStep Begin(Host[] candidates)
    {
        if (candidates.Length == 0 || Busy.Any(IsServer))
        {
            return new StageStep.Wait();
        }

        Host[] workers = [.. candidates.Where(host => !IsServer(host.Metadata.Name))];
        if (workers.Length > 0)
        {
            return NextWorkers.Cordon(workers, _view.Seen, _view.Wall);
        }

        // The load balancer comes last: without it nobody could repair the others.
        return Busy.Count > 0 ? new StageStep.Wait() : BeginServer(candidates.MinBy(host => host.Status.Role == HostRole.Balancer)!);
    }

    private StageStep BeginServer(Host server)
    {
        var (seen, wall) = (_view.Seen, _view.Wall);
        var obstacles = seen.Hosts.Where(host => host.Status.Role == HostRole.Balancer && host.Metadata.Name != server.Metadata.Name)
            .Select(balancer => balancer.Health(wall).Trouble)
            .Prepend(MachineVisit.Obstacle(server, _view.Status.Run, wall));
        if (obstacles.FirstOrDefault(found => found is not null) is { } obstacle)
        {
            return StageStep.WaitFor(obstacle);
        }

        if (server.Program("kubelet") is not null || seen.Nodes.Any(node => node.Metadata.Name == server.Metadata.Name))
        {
            return NextWorkers.Cordon([server], seen, wall);
        }

        var first = TurnStages.Next(MachineVisit.Of(seen, server, new UpgradingHost()), wall);
        if (first?.Fault is { } fault)
        {
            return StageStep.WaitFor($"{server.Metadata.Name}: {fault}");
        }

        return first?.Effect is { } effect ? StageStep.Do(effect) : NextWorkers.Cordon([server], seen, wall);
    }
}
