using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Trials;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Trials;

/// <summary>Restarts the programs of a trial, and finds out what they emulate.</summary>
internal sealed class TriedServices(Machine machine)
{
    private const string ApiServer = TrialRecord.ApiServer;

    private readonly ServiceHealth _health = new(machine);

    /// <returns>What does not work with the old release either.</returns>
    public async Task<string[]> RestartApiServer(TriedProgram server, string release, CancellationToken ct)
    {
        await AwaitWhatItNeeds(ApiServer, ct);
        if (await Restart(server, ct) is { } fault)
        {
            var message = $"{ApiServer} has {release} again, and does not work: {fault}";
            return server.HasWorked ? throw new HostException(message) : [message];
        }

        var faults = new List<string>();
        foreach (var unit in TrialRecord.ControlPlane.Skip(1).Select(UnitIfAny).OfType<string>())
        {
            await Launch(unit, ct);
            if (await _health.Await(unit, ct) is { } own)
            {
                faults.Add($"{unit} does not work with {release} either: {own}");
            }
        }

        return [.. faults];
    }

    /// <summary>After a power cut, a step is resumed before the other services answer.</summary>
    public async Task AwaitWhatItNeeds(string program, CancellationToken ct)
    {
        if (UnitIfAny(program == ApiServer ? "etcd" : ApiServer) is { } needed)
        {
            await _health.Await(needed, ct);
        }
    }

    /// <param name="minor">What it should emulate; null for nothing.</param>
    /// <returns>Null when the running program shows that it does.</returns>
    public async Task<string?> Unproven(TriedProgram program, string? minor, CancellationToken ct)
    {
        var running = (await machine.ReadProcesses(ct))[program.Name];
        if (running is null || running.Flags.GetValueOrDefault(TrialRecord.Flag) != minor)
        {
            return $"it does not run with the flags of {program.Unit}";
        }

        if (await _health.Await(program.Unit, ct) is { } fault)
        {
            return fault;
        }

        if (program.Name != ApiServer || !machine.HasNetwork)
        {
            return null;
        }

        var poll = new Poll(machine.Time, TimeSpan.FromSeconds(1)) { MostTries = 5 };
        if (await poll.Until(() => ServedVersion.Read(machine.Files, ct), answer => answer is not null, ct) is not { } served)
        {
            return "it does not answer /version";
        }

        return served.Emulated == minor ? null : $"its /version says that it emulates {served.Emulated ?? "nothing"}";
    }

    public async Task<string?> Restart(TriedProgram program, CancellationToken ct)
    {
        try
        {
            await machine.Services.ForgetFailures(program.Unit, ct);
            return await _health.Cycle(program.Unit, ct) is { } fault ? $"{fault}; '{ComponentCommands.Of(program.Unit).Log}' shows more" : null;
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    public async Task Launch(string unit, CancellationToken ct)
    {
        await machine.Services.ForgetFailures(unit, ct);
        await machine.Components[unit].Start(ct);
    }

    private string? UnitIfAny(string program) =>
        ProfileFile.Read(machine.Files)?.Components.FirstOrDefault(one => one.Program == program)?.Unit;
}
