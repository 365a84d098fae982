using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Waits until services do their work.</summary>
internal sealed class ServiceHealth(Machine machine)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>kube-apiserver fills its caches first, which takes minutes in a large cluster or on a busy machine.</summary>
    private static readonly TimeSpan StartingLimit = TimeSpan.FromMinutes(4);

    /// <summary>What ends again and again does not get better with time.</summary>
    private static readonly TimeSpan EndedLimit = TimeSpan.FromSeconds(20);

    /// <summary>Another machine's member that was just restarted is back by then.</summary>
    private static readonly TimeSpan ObjectionLimit = TimeSpan.FromSeconds(15);

    /// <summary>An apiserver finds its member again by then, unless that was away for long.</summary>
    private static readonly TimeSpan ReconnectLimit = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Restarts a service that the cluster can do without for a moment.</summary>
    /// <exception cref="HostException">It cannot, and nothing was done; or the service does not work afterwards.</exception>
    public async Task Restart(string service, CancellationToken ct)
    {
        await CheckStop(service, ct);
        await RequireCycle(service, ct);
    }

    /// <summary>
    /// Restarts a service whose files were rolled back. If the change has broken it, it may be unable to say whether the cluster can do
    /// without it, and only this restart mends that.
    /// </summary>
    /// <inheritdoc cref="Restart"/>
    public async Task RestartRolledBack(string service, CancellationToken ct)
    {
        await CheckStopIfWorking(service, ct);
        await RequireCycle(service, ct);
    }

    /// <summary>
    /// Call it when a service works again. An apiserver waits longer and longer between its tries to reach etcd, up to two minutes, so one
    /// that stays unhealthy beside its member is restarted.
    /// </summary>
    /// <inheritdoc cref="Restart"/>
    public async Task ReconnectTo(string service, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files)?.ApiServerBeside(service) is not { } server)
        {
            return;
        }

        var poll = new Poll(machine.Time, PollInterval, ReconnectLimit);
        if (await poll.Until(() => machine.Components[server].Diagnose(ct), fault => fault is null, ct) is { IsStarting: false })
        {
            await Restart(server, ct);
        }
    }

    /// <summary>Restarts those of the services that the <see cref="RestartJournal"/> lists, one after the other.</summary>
    /// <inheritdoc cref="Restart"/>
    public async Task RestartPending(IEnumerable<string> services, Action<string> progress, CancellationToken ct)
    {
        var journal = new RestartJournal(machine.Files);
        foreach (var service in services.Where(service => journal.Read().Contains(service)))
        {
            progress("restart " + service);
            await machine.Services.ReadUnits(ct);
            var dependent = await machine.Components[service].Dependent(ct);
            // A restart of HAProxy would end every connection to the API.
            await (ProfileFile.ProgramOf(service, machine.Files) == "haproxy" ? machine.Services.Reload(service, ct) : Restart(service, ct));
            journal.Done(service);
            journal.Done(dependent ?? service);
        }
    }

    /// <summary>Starts a service anew, and what depends on it when it works.</summary>
    /// <returns>What is wrong with it then; null when nothing is.</returns>
    /// <exception cref="HostException">It does not start, or the cluster can no longer do without it.</exception>
    public async Task<ServiceFault?> Cycle(string service, CancellationToken ct)
    {
        var dependent = await machine.Components[service].Dependent(ct);
        var running = await RunningBeside(service, ct);
        await using (var standIn = await machine.Components[dependent ?? service].StandIn(ct))
        {
            if (dependent is not null || standIn is not null)
            {
                await machine.Components[dependent ?? service].Stop(ct);
            }

            if (dependent is not null)
            {
                await CheckStopAgain(service, dependent, ct);
                await machine.Components[service].Restart(ct);
                if (await AwaitFault(service, ct) is { } fault)
                {
                    return fault;
                }
            }
        }

        await machine.Components[dependent ?? service].Restart(ct);
        var lasting = await AwaitFault(dependent ?? service, ct);
        // systemd stops a unit with the one in its Requires=, and does not start it again.
        foreach (var stopped in running.Except(await RunningBeside(service, ct)).Where(unit => unit != dependent))
        {
            await machine.Components[stopped].Start(ct);
        }

        return lasting;
    }

    /// <exception cref="HostException">The cluster cannot do without the service now.</exception>
    public async Task CheckStop(string service, CancellationToken ct)
    {
        var poll = new Poll(machine.Time, PollInterval, ObjectionLimit);
        if (await poll.UntilHealthy(() => machine.Components[service].ObjectionToStop(ct), ct) is { } objection)
        {
            throw new HostException($"{service} was not stopped: {objection}");
        }
    }

    /// <summary>As <see cref="Cycle"/>, where it does not matter whether the service does not start or does not work.</summary>
    public async Task<string?> TryCycle(string service, CancellationToken ct)
    {
        try
        {
            return (await Cycle(service, ct))?.Message;
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    /// <returns>What is wrong with the service now; null when nothing is.</returns>
    public async Task<string?> Fault(string service, CancellationToken ct) => (await machine.Components[service].Diagnose(ct))?.Message;

    /// <inheritdoc cref="AwaitFault"/>
    public async Task<string?> Await(string service, CancellationToken ct) => (await AwaitFault(service, ct))?.Message;

    /// <returns>What is still wrong when the service has had enough time; null as soon as nothing is.</returns>
    public Task<ServiceFault?> AwaitFault(string service, CancellationToken ct)
    {
        var (begun, limit) = (machine.Time.GetTimestamp(), Limit);
        return new Poll(machine.Time, PollInterval).Until(() => machine.Components[service].Diagnose(ct), IsFinal, ct);

        bool IsFinal(ServiceFault? fault)
        {
            // On a busy machine some answers time out in between.
            limit = fault is { IsStarting: true } ? StartingLimit : limit;
            return fault is null || machine.Time.GetElapsedTime(begun) >= (fault.HasEnded ? EndedLimit : limit);
        }
    }

    private async Task CheckStopIfWorking(string service, CancellationToken ct)
    {
        if (await machine.Components[service].Diagnose(ct) is null)
        {
            await CheckStop(service, ct);
        }
    }

    /// <summary>An apiserver takes its time to end. Meanwhile another member may fail, or this one may make the quorum.</summary>
    private async Task CheckStopAgain(string service, string haltedDependent, CancellationToken ct)
    {
        try
        {
            await CheckStopIfWorking(service, ct);
        }
        catch (HostException)
        {
            await machine.Components[haltedDependent].Start(ct);
            throw;
        }
    }

    private async Task RequireCycle(string service, CancellationToken ct)
    {
        if (await Cycle(service, ct) is { } fault)
        {
            var log = fault.HasEnded ? $" ('{ComponentCommands.Of(service).EndOfLog}' there shows why)" : "";
            throw new HostException($"{service} does not work after its restart: {fault}{log}") { HasServiceEnded = fault.HasEnded };
        }
    }

    /// <summary>The other services of the cluster that run, where somebody else has written their units.</summary>
    private async Task<string[]> RunningBeside(string service, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files) is not { Adopted: true } profile)
        {
            return [];
        }

        var states = await machine.Components.Read([.. profile.Components.Select(component => component.Unit).Except([service])], ct);
        return [.. states.Where(state => state.Value.Active).Select(state => state.Key)];
    }
}
