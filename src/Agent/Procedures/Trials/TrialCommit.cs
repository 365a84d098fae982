using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Trials;

/// <summary>The end of one program's emulation. Its way back leads to the flags of the trial, and never to the old release.</summary>
internal sealed class TrialCommit(Machine machine, TrialChecks checks, TrialRecord trial, TriedProgram program) : ReversibleChange
{
    private readonly TrialFiles _files = new(machine.Files);
    private readonly TriedServices _services = new(machine);

    public override Setup Before => WithFlags(checks.FlagsOf(program.Name, trial.From));

    public override Task Open(CancellationToken ct)
    {
        _files.Write(trial);
        return Task.CompletedTask;
    }

    public override async Task<string?> Install(CancellationToken ct)
    {
        await WithFlags("").Install(machine, ct);
        return null;
    }

    public override async Task<string?> Prove(CancellationToken ct) =>
        await _services.Restart(program, ct) ?? await _services.Unproven(program, null, ct);

    public override async Task<string[]> Revive(CancellationToken ct) => await _services.Restart(program, ct) is { } fault ? [fault] : [];

    public override void Close(ChangeOutcome outcome)
    {
        if (outcome.Stays)
        {
            _files.Write(trial.Without(program.Name));
        }
    }

    private Setup WithFlags(string flags) => new() { Trial = trial.With(program with { Flags = flags }) };
}
