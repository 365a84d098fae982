using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Trials;

/// <summary>The next release for one program, with the flags that make it emulate. Its journal is the record of the trial.</summary>
/// <remarks>The way back stays open after it has worked, until the commit. A rollback undoes the whole trial on this machine.</remarks>
internal sealed class TrialEntry(Machine machine, TrialChecks checks, TrialRecord trial, TriedProgram program) : ReversibleChange
{
    private readonly TrialFiles _files = new(machine.Files);
    private readonly TriedServices _services = new(machine);
    private TrialRecord _trial = trial;
    private TriedProgram _program = program;

    /// <summary>Null for an undo.</summary>
    public WantedProgram? Wanted { get; init; }

    public override Setup Before => With(Former) with { Trial = _trial.With(_program with { Flags = "" }) };

    private WantedProgram Former => new(_program.Name, _program.Former);

    private string Minor => TrialChecks.MinorOf(_trial.From);

    /// <summary>From now on the machine refuses all other steps of this trial.</summary>
    /// <exception cref="HostException">It is too late.</exception>
    public static TrialRecord NoteUndo(TrialFiles files, TrialRequest order)
    {
        var trial = files.Read();
        if (trial?.Id != order.Id)
        {
            TrialChecks.RequireNoOther(trial);
            trial = new TrialRecord(order.Id, "", "", TrialState.Running, []);
        }

        if (trial.State == TrialState.Committed)
        {
            throw new HostException($"{trial.To} is committed; only 'daytwo restore apply --with-versions' leads back to {trial.From}");
        }

        if (trial.State == TrialState.Prepared && order.Fault is not null)
        {
            throw new HostException($"this machine does not go back by itself, because another one may have committed {trial.To}");
        }

        if (trial.State != TrialState.Undone)
        {
            trial = trial with { State = TrialState.Undone, Fault = order.Fault };
            files.Write(trial);
        }

        return trial;
    }

    public string Failure(string fault) => $"{_program.Name} did not work with {_trial.To}: {fault}";

    public override Task Open(CancellationToken ct) => new Setup { Trial = _trial }.Install(machine, ct);

    public override async Task<string?> Install(CancellationToken ct)
    {
        if (!new UnitFiles(machine.Files).CommandOf(_program.Unit).Words.Contains($"--{TrialRecord.Flag}={Minor}"))
        {
            return $"a drop-in of {_program.Unit} overrides {UnitFiles.TrialDropIn}: give it a name that sorts earlier";
        }

        await With(Wanted!).Install(machine, ct);
        return null;
    }

    public override async Task<string?> Prove(CancellationToken ct) =>
        await _services.Restart(_program, ct) ?? await _services.Unproven(_program, Minor, ct);

    public override async Task<string?> BeginRollback(string? fault, CancellationToken ct)
    {
        if (fault is not null)
        {
            _trial = NoteUndo(_files, new TrialRequest(_trial.Id, _program.Name) { Fault = Failure(fault) });
        }

        if (_program.Flags.Length > 0 && await machine.Components[_program.Unit].Diagnose(ct) is null)
        {
            checks.RequireNoCopiedFlag(_program.Unit);
            await checks.RequireStart(_program.Unit, Former, _trial.From, ct);
            _program = _program with { HasWorked = true };
        }

        return null;
    }

    public override async Task<string[]> Revive(CancellationToken ct)
    {
        if (_program.Name == TrialRecord.ApiServer)
        {
            return await _services.RestartApiServer(_program, _trial.From, ct);
        }

        // The API may be down. The program is judged when its apiserver is back.
        await machine.Components[_program.Unit].Stop(ct);
        await _services.Launch(_program.Unit, ct);
        return [];
    }

    public override void Close(ChangeOutcome outcome)
    {
        if (!outcome.Stays)
        {
            _files.Write(_trial.Without(_program.Name));
        }
    }

    private Setup With(WantedProgram binary) =>
        new() { Programs = [binary], Places = new Dictionary<string, string> { [_program.Name] = _program.Place } };
}
