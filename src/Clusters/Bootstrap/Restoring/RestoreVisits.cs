using System.Collections.Concurrent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>What a restore does on machines without which it can succeed.</summary>
/// <param name="connected">The control plane.</param>
internal sealed class RestoreVisits(
    ClusterMachines connected,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    TimeProvider time,
    Action<string, string> progress)
{
    public Task EnterEpoch(IEnumerable<MachineSpec> machines, long epoch, CancellationToken ct) => Visit(
        machines.Where(machine => !connected.Facts.ContainsKey(machine.Name)),
        session => session.EnterEpoch(epoch, ct),
        "the restore goes on without this machine, whose agent does not know of it",
        ct);

    public Task Restart(IEnumerable<MachineSpec> workers, string[] names, CancellationToken ct) => Visit(
        workers,
        async session =>
        {
            var profile = (await session.Ask(Verbs.Facts, Nothing.Value, ct)).Profile;
            // Some workers have no kube-proxy, because their network does its work.
            var present = names.Where(name => profile?.Components.Any(component => component.Program == name) != false);
            foreach (var unit in present.Select(name => profile?.UnitOf(name) ?? name + ".service"))
            {
                progress(session.Host, "restart " + unit);
                await WhenFree(session, Verbs.Restart, unit, ct);
            }
        },
        $"restart {string.Join(" and ", names)} there yourself",
        ct);

    /// <returns>Why each has failed that has.</returns>
    public async Task<Dictionary<string, HostException>> Ask<T>(
        IEnumerable<MachineSpec> machines, Verb<T, Nothing> verb, T order, CancellationToken ct) =>
        await Try(machines, session => WhenFree(session, verb, order, ct), ct);

    private Task<Nothing> WhenFree<T>(HostSession session, Verb<T, Nothing> verb, T order, CancellationToken ct) =>
        new BusyMachines(time, progress)
            .WhenFree(session.Host, () => session.Ask(verb, order, ct, what => progress(session.Host, what)), ct);

    /// <summary>One that is off is named and left out.</summary>
    /// <param name="otherwise">What that means.</param>
    private async Task Visit(IEnumerable<MachineSpec> machines, Func<HostSession, Task> work, string otherwise, CancellationToken ct)
    {
        foreach (var (name, failure) in await Try(machines, work, ct))
        {
            progress(name, $"{otherwise}: {failure.Message}");
        }
    }

    private async Task<Dictionary<string, HostException>> Try(
        IEnumerable<MachineSpec> machines, Func<HostSession, Task> work, CancellationToken ct)
    {
        var failures = new ConcurrentDictionary<string, HostException>();
        await Task.WhenAll(machines.Select(async machine =>
        {
            try
            {
                await using var own = connected.Facts.ContainsKey(machine.Name) ? null : await open(machine, ct);
                await work(own ?? connected[machine.Name]);
            }
            catch (HostException e)
            {
                failures[machine.Name] = e;
            }
        }));
        return failures.ToDictionary();
    }
}
