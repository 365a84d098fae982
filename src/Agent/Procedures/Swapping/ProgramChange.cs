using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Agent.Procedures.Swapping;

/// <summary>Other binaries for one service.</summary>
/// <remarks>etcd is not rolled back across a minor release where the older one could not start; see <see cref="EtcdRollback"/>.</remarks>
internal sealed class ProgramChange(Machine machine, SwapIntent swap, Action<string> progress) : ReversibleChange
{
    private static readonly ChangeJournal<SwapIntent> Journal = new("swap.json", HostsJson.Default.SwapIntent);

    private readonly string _service = swap.Wanted.Service;
    private readonly EtcdRollback _etcd = new(machine);
    private bool _isOneWay;

    public override Setup Before => new() { Programs = swap.Before.Programs, Places = swap.Places };

    /// <summary>Whether this very swap has begun and not ended.</summary>
    public static bool IsOpen(MachineFiles files, SwapOrder order) => Journal.Read(files)?.Wanted.IsSame(order) == true;

    /// <returns>Null when no swap was interrupted.</returns>
    /// <inheritdoc cref="ResultOf"/>
    public static async Task<SwapResult?> FinishInterrupted(Machine machine, Action<string> progress, CancellationToken ct)
    {
        if (Journal.Read(machine.Files) is not { } swap)
        {
            return null;
        }

        if (swap.Wanted.Service == OwnNames.AgentUnit)
        {
            // This may be that agent. It would end at its restart, and begin here again at every start.
            Journal.Delete(machine.Files);
        }

        var change = new ProgramChange(machine, swap, progress);
        return change.ResultOf(await new ChangeProcedure(machine).Finish(change, ct));
    }

    /// <exception cref="HostException">The service does not work.</exception>
    public SwapResult ResultOf(ChangeOutcome outcome) => outcome is { Stays: true, Fault: { } fault }
        ? throw new HostException(
            $"{_service} keeps its new binaries and is not rolled back, because {outcome.WhyNotBack}. Repair this on the machine: {fault}")
        : new SwapResult(outcome.Stays, outcome.Fault);

    public override Task Open(CancellationToken ct)
    {
        Journal.Write(machine.Files, swap);
        return Task.CompletedTask;
    }

    public override async Task<string?> Install(CancellationToken ct)
    {
        await (Before with { Programs = swap.Wanted.Programs }).Install(machine, ct);
        return null;
    }

    public override Task<string?> Prove(CancellationToken ct) => new ServiceHealth(machine).TryCycle(_service, ct);

    public override async Task<string?> BeginRollback(string? fault, CancellationToken ct)
    {
        progress($"{_service} does not work with them: {fault}");
        _isOneWay = await _etcd.CrossesMinorRelease(swap, ct);
        return _isOneWay ? await _etcd.Objection(swap, ct) : null;
    }

    public override async Task<string[]> Revive(CancellationToken ct) => await Prove(ct) is { } still
        ? throw new HostException($"{_service} has its old binaries back and does not work with them either: {still}")
        : [];

    /// <summary>The other members may have raised etcd's version before this one noted it. The new release works with either.</summary>
    public override async Task<string?> ObjectionToFailedRollback(CancellationToken ct) =>
        _isOneWay && await machine.Components[_service].Diagnose(ct) is not null ? "the old ones do not work either" : null;

    public override void Close(ChangeOutcome outcome) => Journal.Delete(machine.Files);
}
