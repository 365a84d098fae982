using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Trials;

/// <summary>Runs the control plane's programs of the next minor release, which behave as the old one until they are committed.</summary>
/// <remarks>Guarantees: each step can be repeated, and none needs the API. The way back needs no download.</remarks>
internal sealed class TrialOrders(Machine machine, ProgramStore programs)
{
    private readonly TrialFiles _files = new(machine.Files);
    private readonly TrialChecks _checks = new(machine, programs);
    private readonly TriedServices _services = new(machine);
    private readonly ChangeProcedure _procedure = new(machine);

    public async Task<TrialAnswer> Read(CancellationToken ct)
    {
        var trial = _files.Read();
        var server = trial?.Find(TrialRecord.ApiServer);
        return new TrialAnswer(trial, server is not null && await machine.Components[server.Unit].Diagnose(ct) is null);
    }

    /// <exception cref="HostException">It was refused; or the program did not work, and has its old binary back.</exception>
    public async Task Begin(TrialRequest order, CancellationToken ct)
    {
        JobSupport.Require(Jobs.Trial, machine.Files);
        var wanted = new WantedProgram(order.Program!, order.Digest!);
        await _services.AwaitWhatItNeeds(wanted.Name, ct);
        var trial = await _checks.Admit(order, _files.Read(), ct);
        var (program, minor) = (trial.Find(wanted.Name)!, TrialChecks.MinorOf(trial.From));
        if (programs.InstalledDigest(wanted.Name) == wanted.Digest && await _services.Unproven(program, minor, ct) is null)
        {
            return;
        }

        var entry = new TrialEntry(machine, _checks, trial, program) { Wanted = wanted };
        if (await _procedure.Make(entry, ct) is { Fault: { } fault } outcome)
        {
            throw new HostException(string.Join(". ", [entry.Failure(fault), "It has its old binary back", .. outcome.Lasting]));
        }
    }

    /// <summary>Without a program, the machine only promises not to go back by itself.</summary>
    /// <exception cref="HostException">It was refused; or the program did not work, and emulates again.</exception>
    public async Task Commit(TrialRequest order, CancellationToken ct)
    {
        if (_files.Read() is not { State: not TrialState.Undone } trial || trial.Id != order.Id)
        {
            throw new HostException($"the trial {order.Id} cannot be committed: this machine has undone it, or does not know it");
        }

        if (order.Program is null && trial.State == TrialState.Running)
        {
            Array.ForEach(trial.Programs, tried => _checks.RequireNoCopiedFlag(tried.Unit));
            await new RestartChecks(machine).RequireStarts(trial.Programs.Select(tried => tried.Unit), ct);
            _files.Write(trial with { State = TrialState.Prepared });
        }

        if (trial.Find(order.Program ?? "") is not { } program)
        {
            return;
        }

        await _services.AwaitWhatItNeeds(program.Name, ct);
        var commit = new TrialCommit(machine, _checks, trial with { State = TrialState.Committed }, program);
        if (await _procedure.Make(commit, ct) is { Fault: { } fault } outcome)
        {
            var result = outcome.Lasting is [var lasting] ? $"does not work with it either ({lasting})" : "has it again";
            throw new HostException($"{program.Name} did not work without --{TrialRecord.Flag}, and {result}: {fault}");
        }
    }

    /// <summary>Without a program, the machine only refuses all other steps of this trial from now on.</summary>
    /// <returns>What does not work with the old release either.</returns>
    /// <exception cref="HostException">It is too late; or going back would break the API on the other machines, too.</exception>
    public async Task<string[]> Undo(TrialRequest order, CancellationToken ct)
    {
        var trial = TrialEntry.NoteUndo(_files, order);
        return trial.Find(order.Program ?? "") is { } program
            ? (await _procedure.RollBack(new TrialEntry(machine, _checks, trial, program), fault: null, ct)).Lasting
            : [];
    }
}
