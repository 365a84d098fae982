using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Building;

/// <summary>Lets a repair wait for the step of an upgrade or a rotation that a machine has begun, instead of failing on it.</summary>
/// <param name="progress">Gets the machine and what happens there.</param>
internal sealed class BusyMachines(TimeProvider time, Action<string, string> progress)
{
    /// <summary>Longer than an agent waits for an apiserver to start. It asks often, because the next step may follow at once.</summary>
    private readonly Poll _whileBusy = new(time, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5));

    /// <summary>Takes the <see cref="MachineLock"/> of each as soon as it is free, so that no further step begins there.</summary>
    /// <exception cref="HostException">One stays busy.</exception>
    public Task Lock(IEnumerable<HostSession> machines, CancellationToken ct) =>
        Task.WhenAll(machines.Select(machine => WhenFree(machine.Host, () => MachineLock.Take(machine, ct), ct)));

    /// <exception cref="HostException">The machine stays busy.</exception>
    public async Task<T> WhenFree<T>(string machine, Func<Task<T>> change, CancellationToken ct)
    {
        try
        {
            return await change();
        }
        catch (HostException e) when (e.Busy)
        {
            progress(machine, "wait for another daytwo to finish");
            return await _whileBusy.Retry(change, fault => fault is HostException { Busy: true }, ct);
        }
    }
}
