using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Health;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Upkeep;

/// <summary>Undoes this machine's part of a trial when one of its programs keeps crashing. It needs no API.</summary>
/// <param name="report">Called when the trial has changed, as by a command over ssh.</param>
internal sealed partial class TrialWatch(Machine machine, Action report, ILogger logger)
{
    private const int MostCrashes = 3;
    private static readonly TimeSpan CrashWindow = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    private readonly TrialFiles _files = new(machine.Files);
    private readonly Dictionary<string, int> _restarts = [];
    private readonly List<Crash> _crashes = [];
    private string _reported = "";

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Look(ct);
            await Task.Delay(PollInterval, machine.Time, ct);
        }
    }

    internal async Task Look(CancellationToken ct)
    {
        try
        {
            if (_files.Read() is not { } trial || MachineLock.IsHeld(machine.Files))
            {
                _restarts.Clear();
                return;
            }

            var states = await machine.Components.Read([.. trial.Programs.Select(program => program.Unit)], ct);
            ReportChanges(trial, states.Values);
            await FollowUnits(ct);
            if (trial.State is TrialState.Running or TrialState.Undone && await Crashing(trial, states, ct) is { } program)
            {
                await Undo(trial.Id, $"{program.Name} kept crashing; '{ComponentCommands.Of(program.Unit).Log}' shows why", ct);
            }
        }
        catch (Exception e) when (e is HostException or IOException or UnauthorizedAccessException)
        {
            Happened(logger, e.Message);
        }
    }

    /// <summary>A program that somebody has restarted may have another binary.</summary>
    private void ReportChanges(TrialRecord trial, IEnumerable<ServiceState> services)
    {
        var state = $"{trial.Id} {trial.State} {string.Join(' ', services.Select(service => service.MainProcess))}";
        if (state != _reported)
        {
            _reported = state;
            report();
        }
    }

    private async Task FollowUnits(CancellationToken ct)
    {
        if (_files.AreDropInsOutdated())
        {
            await using var locked = await MachineLock.Take(machine.Files, ct);
            await machine.Services.ReadUnits(ct);
        }
    }

    private async Task<TriedProgram?> Crashing(TrialRecord trial, IReadOnlyDictionary<string, ServiceState> states, CancellationToken ct)
    {
        var emulating = Array.FindAll(trial.Programs, program => program.Flags.Length > 0);
        _crashes.RemoveAll(crash => emulating.Length == 0 || machine.Time.GetElapsedTime(crash.At) > CrashWindow);
        foreach (var program in emulating)
        {
            var state = states[program.Unit];
            var hasCrashed = ServiceVerdict.IsGivenUp(state) || state.Restarts > _restarts.GetValueOrDefault(program.Unit, int.MaxValue);
            _restarts[program.Unit] = state.Restarts;
            if (hasCrashed && await HasWhatItNeeds(program, ct))
            {
                _crashes.Add(new Crash(program.Unit, machine.Time.GetTimestamp()));
            }
        }

        return Array.Find(emulating, program => _crashes.Count(crash => crash.Unit == program.Unit) >= MostCrashes);
    }

    /// <summary>Any release exits without its etcd or its apiserver, as after a power cut.</summary>
    private async Task<bool> HasWhatItNeeds(TriedProgram program, CancellationToken ct)
    {
        if (program.Name != TrialRecord.ApiServer)
        {
            return await machine.Components[ProfileFile.UnitOf(TrialRecord.ApiServer, machine.Files)].Diagnose(ct) is null;
        }

        try
        {
            await ApiServerEtcd.UseNearest(machine, member => member.Works(ct), ct);
            return true;
        }
        catch (HostException)
        {
            return false;
        }
    }

    private async Task Undo(string id, string fault, CancellationToken ct)
    {
        _crashes.Clear();
        Happened(logger, $"going back, because {fault}");
        await using var session = await HostSession.Here("this machine", machine, ct);
        foreach (var program in TrialRecord.ControlPlane.Reverse())
        {
            try
            {
                await session.Ask(UpgradeVerbs.UndoTrial, new TrialRequest(id, program) { Fault = fault }, ct);
            }
            catch (HostException e) when (!e.Busy)
            {
                // A program that works, and may not be stopped, must not hold back the one that crashes.
                Happened(logger, e.Message);
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "The trial of an upgrade: {What}")]
    private static partial void Happened(ILogger logger, string what);

    private sealed record Crash(string Unit, long At);
}
