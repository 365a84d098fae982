using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Finds why a restart would not end well, while the service still runs.</summary>
internal sealed class RestartChecks(Machine machine)
{
    /// <summary>A service that is merely unhealthy passes: a restart is often its cure.</summary>
    /// <exception cref="HostException">It would not start again, or nobody could tell whether it has.</exception>
    public async Task Require(string unit, CancellationToken ct)
    {
        var program = ProfileFile.ProgramOf(unit, machine.Files);
        if (await MovedUnit.Objection(program, machine, ct) is { } moved)
        {
            throw new HostException(moved);
        }

        if (!(await machine.Components[unit].ReadState(ct)).Active)
        {
            return;
        }

        var obstacles = await OfStarts([unit], ct);
        if (program == "kube-apiserver" && await machine.Components[unit].Diagnose(ct) is { IsRefusal: true } fault)
        {
            obstacles.Add(fault.Message);
        }

        if (obstacles.Count > 0)
        {
            throw new HostException($"{unit} was not stopped: {string.Join("; ", obstacles)}");
        }
    }

    /// <summary>For a job that will restart these units.</summary>
    /// <exception cref="HostException">One would not start again.</exception>
    public async Task RequireStarts(IEnumerable<string> units, CancellationToken ct)
    {
        if (await OfStarts(units, ct) is [_, ..] obstacles)
        {
            throw new HostException($"{string.Join("; ", obstacles)}. Nothing was changed");
        }
    }

    /// <summary>Why these units, or those that are restarted with them, would not start again. Stopped ones lose nothing.</summary>
    public async Task<List<string>> OfStarts(IEnumerable<string> units, CancellationToken ct)
    {
        var restarted = new List<string?>();
        foreach (var unit in units.Distinct())
        {
            restarted.AddRange(unit, await machine.Components[unit].Dependent(ct));
        }

        var obstacles = new List<string>();
        foreach (var unit in restarted.OfType<string>().Distinct())
        {
            if ((await machine.Components[unit].ReadState(ct)).Active)
            {
                obstacles.AddRange(await OfStart(ProfileFile.ProgramOf(unit, machine.Files), unit, ct));
            }
        }

        return obstacles;
    }

    /// <summary>Of all of the cluster's services, with the health check by which each restart is judged.</summary>
    public async Task<IReadOnlyList<string>> Obstacles(CancellationToken ct)
    {
        var found = await machine.ReadProcesses(ct);
        var obstacles = new List<string>();
        foreach (var service in found.Services.Concat(found.Stopped).Where(service => !found.Disabled.Contains(service.Unit)))
        {
            var ofStart = await OfStart(service.Name, service.Unit, ct);
            obstacles.AddRange(ofStart.Count > 0 ? ofStart : Untried(service, await machine.Components[service.Unit].ReadStart(ct)));
            if (await machine.Components[service.Unit].Diagnose(ct) is { } fault)
            {
                obstacles.Add($"{service.Name} fails its health check ({fault}): repair it; '{ComponentCommands.Of(service.Unit).Log}' shows more");
            }
            else if (await machine.Components[service.Unit].ObjectionToStop(ct) is { } objection)
            {
                obstacles.Add(objection);
            }
        }

        return obstacles;
    }

    private Task<List<string>> OfStart(string program, string unit, CancellationToken ct) =>
        new StartTrial(machine, program, unit).Obstacles(ct);

    /// <summary>Only a start shows whether edited settings are right. So the check doubts them, and a restart goes ahead.</summary>
    private IEnumerable<string> Untried(ServiceProcess service, ServiceStart loaded)
    {
        var next = loaded.IsEdited
            ? machine.Components[service.Unit].NextCommand
            : new UnitCommand(loaded.Words, loaded.Variables, loaded.User);
        return UntriedSettings.Of(service, next, machine.Files);
    }
}
