using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Gives all machines the Kubernetes release of a restore. Once the API is closed, it goes on past a worker that fails.</summary>
internal sealed class RestoredRelease(ClusterSpec spec, RestoreVisits visits, ReleaseOrder order)
{
    private readonly Dictionary<string, HostException> _leftBehind = [];

    private IEnumerable<MachineSpec> Machines =>
        spec.Controllers.UnionBy(spec.Workers, machine => machine.Name).Where(machine => !_leftBehind.ContainsKey(machine.Name));

    /// <returns>What it will not reach.</returns>
    /// <exception cref="BootstrapException">A machine cannot get the release.</exception>
    public async Task<IEnumerable<string>> Check(CancellationToken ct)
    {
        RequireThoseThatAnswer(await visits.Ask(Machines, RestoreVerbs.CheckRelease, order.Release, ct));
        return _leftBehind.Keys.Order(StringComparer.Ordinal)
            .Select(name => $"{name} does not answer, so it keeps its release until a NodeUpgrade with 'version: {order.Release}'");
    }

    /// <summary>Changes nothing that runs.</summary>
    public async Task Prepare(CancellationToken ct) =>
        RequireThoseThatAnswer(await visits.Ask(Machines, RestoreVerbs.PrepareRelease, order, ct));

    /// <summary>Before the data is exchanged. From then on the control plane starts only when the restore opens the API.</summary>
    /// <exception cref="HostException">A control plane machine has failed.</exception>
    public async Task Switch(CancellationToken ct)
    {
        foreach (var (name, failure) in await visits.Ask(Machines, RestoreVerbs.SwitchRelease, order, ct))
        {
            _leftBehind[name] = spec.Controllers.Any(controller => controller.Name == name) ? throw failure : failure;
        }
    }

    /// <exception cref="BootstrapException">A worker does not have the release, or does not work with it.</exception>
    public async Task AwaitWorkers(CancellationToken ct)
    {
        var failures = _leftBehind.Concat(await visits.Ask(Machines, RestoreVerbs.AwaitWorker, Nothing.Value, ct)).ToArray();
        if (failures.Length > 0)
        {
            throw new BootstrapException(
                $"{string.Join('\n', failures.Select(failure => failure.Value.Message))}\nThe control plane is done, so do not repeat the "
                + $"command. Repair {string.Join(", ", failures.Select(failure => failure.Key))}; after 'daytwo resume', a NodeUpgrade "
                + "gives them the release of the control plane");
        }
    }

    private void RequireThoseThatAnswer(Dictionary<string, HostException> failures)
    {
        var needed = failures.Where(one => one.Value.Reason != HostFailure.NoAnswer || !OffWorker.MayBeOff(spec, spec.Machine(one.Key)));
        if (needed.Select(one => one.Value.Message).ToArray() is [_, ..] faults)
        {
            throw new BootstrapException($"{string.Join('\n', faults.Order(StringComparer.Ordinal))}\nNothing was stopped");
        }

        foreach (var (name, failure) in failures)
        {
            _leftBehind[name] = failure;
        }
    }
}

/// <summary>Asks a restore to bring back a Kubernetes release with the data.</summary>
/// <param name="Named">Null for the one that wrote the snapshot.</param>
public sealed record WantedRelease(Version? Named);
