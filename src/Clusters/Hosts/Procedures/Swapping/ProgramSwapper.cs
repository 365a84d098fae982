using System.Text.Json;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;
using Daytwo.Hosts.Trials;

namespace Daytwo.Hosts.Swapping;

/// <summary>Gives a service another version of its programs, and the old one back when it does not work with it.</summary>
/// <remarks>
/// Guarantee: what decides is whether the service works on this machine, never whether someone still listens. If the swap crashes on
/// the way, the next one to change the machine finishes: it keeps a version that works and takes back one that does not. Only etcd is
/// not rolled back across a minor release where the older one could not start; see <see cref="EtcdRollback"/>.
/// </remarks>
internal sealed class ProgramSwapper(Machine machine, ProgramStore programs)
{
    private const string Intent = MachineFiles.Own + "swap.json";

    /// <returns>Whether the new version stays, and why not.</returns>
    /// <exception cref="HostException">A program was not sent or would not start, and nothing changed; or a fault stays.</exception>
    public async Task<SwapResult> Swap(SwapOrder order, Action<string> progress, CancellationToken ct)
    {
        // A swap that had not installed its programs yet, or had taken them back, ends with a working service and is still to do.
        if (WasInterrupted(order) && await Finish(progress, ct) is { } finished && (!finished.Stays || IsInstalled(order)))
        {
            return finished;
        }

        AllowList.Check(new HostState("") { Programs = order.Programs });
        AllowList.CheckService(order.Service, ProfileFile.Read(machine.Files));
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
        if (before.IsSame(order) && await machine.Services.Fault(order.Service, ct) is null)
        {
            return new SwapResult(true, null);
        }

        foreach (var program in order.Programs)
        {
            if (await machine.Services.ObjectionToFlags(program, ct) is { } objection)
            {
                throw new HostException($"{order.Service} was not stopped, because the other version does not take its flags: {objection}");
            }
        }

        await CheckHealth(before, order, ct);
        await new ServiceHealth(machine).CheckStop(order.Service, ct);
        var intent = new SwapIntent(before, order) { Places = places };
        machine.Files.Write(Intent, JsonSerializer.Serialize(intent, HostsJson.Default.SwapIntent), MachineFiles.Private);
        progress($"start {order.Service} with other binaries");
        Install(order.Programs, places);
        return await Judge(intent, progress, ct);
    }

    /// <summary>Ends a swap that was interrupted.</summary>
    /// <returns>Its result; null when there was none.</returns>
    public async Task<SwapResult?> Finish(Action<string> progress, CancellationToken ct)
    {
        if (Interrupted() is not { } intent)
        {
            return null;
        }

        if (intent.Wanted.Service == OwnNames.AgentUnit)
        {
            // This may be that agent. It would end at its restart, and begin here again at every start.
            machine.Files.Delete(Intent);
        }

        return await Judge(intent, progress, ct);
    }

    /// <summary>Whether this very swap has begun and not ended. Any other must be finished before <see cref="Swap"/>.</summary>
    public bool WasInterrupted(SwapOrder order) => Interrupted()?.Wanted.IsSame(order) == true;

    /// <summary>The checks that will judge the new programs must pass with the old ones, or they say nothing about the swap.</summary>
    private async Task CheckHealth(SwapOrder before, SwapOrder order, CancellationToken ct)
    {
        if (await machine.Services.Fault(order.Service, ct) is null)
        {
            // Otherwise there would be no way back.
            await new RestartChecks(machine).RequireStarts([order.Service], ct);
        }

        string?[] judged = [order.Service, await machine.Services.DependentOf(order.Service, ct)];
        foreach (var service in judged.OfType<string>())
        {
            // A service that does not run has nothing to lose, and other programs may be its repair.
            if (await machine.Services.Fault(service, ct) is null or IServices.Ended || await IsWorkerRollback(before, order, ct))
            {
                continue;
            }

            if (await new ServiceHealth(machine).Await(service, ct) is { } fault and not IServices.Ended)
            {
                throw new HostException(
                    $"{order.Service} was not stopped, because {service} already fails its health check: {fault}. "
                    + $"Repair that first; 'journalctl --unit={service}' shows more");
            }
        }
    }

    /// <summary>An upgrade gives a worker its earlier release back just because the worker is unhealthy.</summary>
    private async Task<bool> IsWorkerRollback(SwapOrder before, SwapOrder order, CancellationToken ct)
    {
        var program = ProfileFile.ProgramOf(order.Service, machine.Files);
        return program is "kubelet" or "kube-proxy" or "containerd"
            && await StoredRelease.Of(program, order, machine.Files, ct) is { } wanted
            && wanted < await StoredRelease.Of(program, before, machine.Files, ct);
    }

    private bool IsInstalled(SwapOrder order) => order.Programs.All(program => programs.InstalledDigest(program.Name) == program.Digest);

    private SwapIntent? Interrupted() =>
        machine.Files.Read(Intent) is { } intent ? JsonSerializer.Deserialize(intent, HostsJson.Default.SwapIntent) : null;

    private async Task<SwapResult> Judge(SwapIntent swap, Action<string> progress, CancellationToken ct)
    {
        var service = swap.Before.Service;
        var fault = await Restart(service, ct);
        if (fault is null)
        {
            machine.Files.Delete(Intent);
            return new SwapResult(true, null);
        }

        progress($"{service} does not work with them: {fault}");
        var rollback = new EtcdRollback(machine);
        var isOneWay = await rollback.CrossesMinorRelease(swap, ct);
        if (isOneWay && await rollback.Objection(swap, ct) is { } objection)
        {
            return await Keep(swap, objection, ct);
        }

        Install(swap.Before.Programs, swap.Places);
        if (await Restart(service, ct) is { } still)
        {
            // The other members may have raised the version before this one noted it. The new release works with either version.
            return isOneWay && await machine.Services.Fault(service, ct) is not null
                ? await Keep(swap, "the old ones do not work either", ct)
                : throw new HostException($"{service} has its old binaries back and does not work with them either: {still}");
        }

        machine.Files.Delete(Intent);
        return new SwapResult(false, fault);
    }

    /// <summary>Ends a swap with the new programs although there was a fault, so that no later order rolls them back.</summary>
    /// <exception cref="HostException">The fault is still there after another start.</exception>
    private async Task<SwapResult> Keep(SwapIntent swap, string reason, CancellationToken ct)
    {
        var service = swap.Wanted.Service;
        Install(swap.Wanted.Programs, swap.Places);
        var fault = await Restart(service, ct);
        machine.Files.Delete(Intent);
        return fault is null
            ? new SwapResult(true, null)
            : throw new HostException(
                $"{service} keeps its new binaries and is not rolled back, because {reason}. Repair this on the machine: {fault}");
    }

    private void Install(IEnumerable<WantedProgram> wanted, IReadOnlyDictionary<string, string> places)
    {
        foreach (var program in wanted)
        {
            programs.Install(program, places.GetValueOrDefault(program.Name) ?? programs.PlaceOf(program.Name));
        }
    }

    private async Task<string?> Restart(string service, CancellationToken ct)
    {
        try
        {
            return await new ServiceHealth(machine).Cycle(service, ct);
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }
}
