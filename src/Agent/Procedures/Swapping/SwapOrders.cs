using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Swapping;

/// <summary>Gives a service another version of its programs, if nothing speaks against that.</summary>
internal sealed class SwapOrders(Machine machine, ProgramStore programs)
{
    /// <returns>Whether the new version stays, and why not.</returns>
    /// <exception cref="HostException">A program was not sent or would not start, and nothing changed; or a fault stays.</exception>
    public async Task<SwapResult> Swap(SwapOrder order, Action<string> progress, CancellationToken ct)
    {
        // A swap that had not installed its programs yet, or had taken them back, ends with a working service and is still to do.
        if (ProgramChange.IsOpen(machine.Files, order)
            && await ProgramChange.FinishInterrupted(machine, progress, ct) is { } finished
            && (!finished.Stays || IsInstalled(order)))
        {
            return finished;
        }

        AllowList.Check(new HostState("") { Programs = order.Programs });
        AllowList.CheckService(order.Service, ProfileFile.Read(machine.Files));
        if (KubeadmInstall.Owns(ProfileFile.ProgramOf(order.Service, machine.Files), machine.Files))
        {
            throw new HostException($"{order.Service} belongs to kubeadm, and gets no single binaries: a NodeUpgrade runs kubeadm");
        }

        // No task may name the agent's unit. So none can bring back an older agent from the store, with the faults fixed since.
        if (order.Service != OwnNames.AgentUnit && order.Programs.Any(program => program.Name == "daytwo"))
        {
            throw new HostException(
                $"daytwo is not a binary of {order.Service}, and no task replaces it; 'daytwo install --spec' upgrades agents");
        }

        if (new TrialFiles(machine.Files).Read() is { } trial && order.Programs.Any(program => trial.Find(program.Name) is not null))
        {
            throw new HostException($"{order.Service} is on trial with {trial.To}: run 'daytwo upgrade commit' or 'daytwo upgrade undo' first");
        }

        if (programs.Missing(order.Programs.Select(program => program.Digest)) is [var missing, ..])
        {
            throw new HostException($"the binary with the SHA-256 {missing} has not been sent to this machine");
        }

        var places = order.Programs.ToDictionary(program => program.Name, program => programs.PlaceOf(program.Name));
        if (places.Values.Select(place => ProgramPlace.Objection(place, machine.Files)).OfType<string>().FirstOrDefault() is { } objected)
        {
            throw new HostException($"{order.Service} keeps its version: {objected}");
        }

        var before = order with
        {
            Programs = [.. order.Programs.Select(program => new WantedProgram(program.Name, programs.InstalledDigest(program.Name)))],
        };
        if (before.IsSame(order) && await machine.Components[order.Service].Diagnose(ct) is null)
        {
            return new SwapResult(true, null);
        }

        foreach (var program in order.Programs)
        {
            if (await machine.Components.ObjectionToFlags(program, ct) is { } objection)
            {
                throw new HostException($"{order.Service} was not stopped, because the other version does not take its flags: {objection}");
            }
        }

        await CheckHealth(before, order, ct);
        await new ServiceHealth(machine).CheckStop(order.Service, ct);
        progress($"start {order.Service} with other binaries");
        var change = new ProgramChange(machine, new SwapIntent(before, order) { Places = places }, progress);
        return change.ResultOf(await new ChangeProcedure(machine).Make(change, ct));
    }

    /// <summary>The checks that will judge the new programs must pass with the old ones, or they say nothing about the swap.</summary>
    private async Task CheckHealth(SwapOrder before, SwapOrder order, CancellationToken ct)
    {
        if (await machine.Components[order.Service].Diagnose(ct) is null)
        {
            // Otherwise there would be no way back.
            await new RestartChecks(machine).RequireStarts([order.Service], ct);
        }

        string?[] judged = [order.Service, await machine.Components[order.Service].Dependent(ct)];
        foreach (var service in judged.OfType<string>())
        {
            // A service that does not run has nothing to lose, and other programs may be its repair.
            if (await machine.Components[service].Diagnose(ct) is null or { HasEnded: true } || await IsWorkerRollback(before, order, ct))
            {
                continue;
            }

            if (await new ServiceHealth(machine).AwaitFault(service, ct) is { HasEnded: false } fault)
            {
                throw new HostException(
                    $"{order.Service} was not stopped, because {service} already fails its health check: {fault}. "
                    + $"Repair that first; '{ComponentCommands.Of(service).Log}' shows more");
            }
        }
    }

    /// <summary>An upgrade gives a worker its earlier release back just because the worker is unhealthy.</summary>
    private async Task<bool> IsWorkerRollback(SwapOrder before, SwapOrder order, CancellationToken ct)
    {
        var program = ProfileFile.ProgramOf(order.Service, machine.Files);
        return ComponentPrograms.OfWorkers.Contains(program)
            && await StoredRelease.Of(program, order, machine.Files, ct) is { } wanted
            && wanted < await StoredRelease.Of(program, before, machine.Files, ct);
    }

    private bool IsInstalled(SwapOrder order) => order.Programs.All(program => programs.InstalledDigest(program.Name) == program.Digest);
}
