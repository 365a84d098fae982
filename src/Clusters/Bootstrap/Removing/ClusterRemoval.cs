using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Removal;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Removing;

/// <summary>Takes a cluster off its machines, with its data. From those of an adopted cluster only Daytwo's agent goes.</summary>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
public sealed class ClusterRemoval(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    TimeProvider time,
    Action<string, string> progress)
{
    /// <summary>The workers that the last run skipped. They keep what they have.</summary>
    public IReadOnlyList<OffWorker> Off { get; private set; } = [];

    /// <returns>The machines that had something of the cluster.</returns>
    /// <exception cref="BootstrapException">A machine cannot be reached, and is no worker that is off; nothing was removed.</exception>
    /// <exception cref="HostException">A machine refuses. If it is busy or another cluster's, nothing was removed.</exception>
    public async Task<IReadOnlyList<string>> Run(CancellationToken ct)
    {
        await using var machines = await ClusterMachines.ConnectCluster(spec, open, time, ct);
        Off = machines.Off;
        var answering = machines.Answering(spec.Machines).ToArray();
        var found = spec.Adopted ? answering.ToDictionary(machine => machine.Name, _ => new HostDescription()) : null;
        var rendering = new ClusterRendering(spec, machines.Facts, ClusterRendering.NoDigests, null, found);
        var orders = answering.ToDictionary(machine => machine.Name, machine => new RemovalOrder(spec.Name, rendering.Of(machine)));
        foreach (var (name, order) in orders)
        {
            await Reserve(machines[name], machines.Facts[name], order, ct);
        }

        var removed = await Task.WhenAll(orders.Select(async order =>
            (Name: order.Key, Had: await machines[order.Key].Ask(Verbs.Remove, order.Value, ct, what => progress(order.Key, what)))));
        return [.. removed.Where(machine => machine.Had).Select(machine => machine.Name)];
    }

    /// <summary>Makes sure that a machine will take the order: it is the right one, and this connection has its lock.</summary>
    /// <exception cref="HostException">It would refuse.</exception>
    internal static async Task Reserve(HostSession machine, HostFacts facts, RemovalOrder order, CancellationToken ct)
    {
        if (facts.Profile is not { } profile)
        {
            return;
        }

        if (order.Objection(profile) is { } objection)
        {
            throw new HostException(machine.Host, objection);
        }

        await MachineLock.Take(machine, ct);
        // The old binaries would go with the agent, and the emulation would stay.
        if (profile.Adopted && (await machine.Ask(UpgradeVerbs.ReadTrial, Nothing.Value, ct)).Trial is { Programs: [_, ..] } trial)
        {
            throw new HostException(machine.Host, $"{trial.To} is on trial; first run 'daytwo upgrade undo --spec cluster.yaml'");
        }
    }
}
