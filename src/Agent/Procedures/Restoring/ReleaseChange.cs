using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The Kubernetes release of a backup, for all programs of this machine.</summary>
/// <remarks>
/// Nothing works before the restore has started the API. So the restore judges all machines together, and only its undo rolls back.
/// </remarks>
/// <param name="workerUnits">The services that this change starts. The restore starts those of the control plane.</param>
internal sealed class ReleaseChange(Machine machine, ReleaseJournal journal, string release, string[] workerUnits) : ReversibleChange
{
    public static ChangeJournal<ReleaseJournal> Journal { get; } = new("restore-release.json", HostsJson.Default.ReleaseJournal);

    /// <summary>A trial that began on the restored data ends, because its old release may not read the data that comes back.</summary>
    public override Setup Before => new()
    {
        Programs = journal.Before,
        Places = journal.Places,
        Trial = journal.Trial ?? Ended(new TrialFiles(machine.Files).Read(), TrialState.Undone),
    };

    public override Task Open(CancellationToken ct)
    {
        Journal.Write(machine.Files, journal with { HasBegun = true });
        return BlockStart(ct);
    }

    public override async Task<string?> Install(CancellationToken ct)
    {
        // A restored NodeUpgrade must not take its trial up again, and commit it at once.
        var trial = Ended(journal.Trial, journal.Trial?.To == release ? TrialState.Committed : TrialState.Undone);
        await new Setup { Programs = journal.Wanted, Places = journal.Places, Trial = trial }.Install(machine, ct);
        return null;
    }

    public override async Task<string?> Prove(CancellationToken ct)
    {
        await Launch(ct);
        return null;
    }

    public override async Task<string?> BeginRollback(string? fault, CancellationToken ct)
    {
        if (fault is not null)
        {
            throw new HostException(fault);
        }

        await BlockStart(ct);
        return null;
    }

    public override async Task<string[]> Revive(CancellationToken ct)
    {
        await Launch(ct);
        return [];
    }

    public override void Close(ChangeOutcome outcome)
    {
        // The journal stays, for a restore that is repeated or undone.
    }

    private static TrialRecord? Ended(TrialRecord? trial, TrialState state) =>
        trial is null ? null : trial with { State = state, Programs = [] };

    private Task BlockStart(CancellationToken ct) =>
        journal.Places.ContainsKey(TrialRecord.ApiServer) ? new StartBlock(machine).Set(ct) : Task.CompletedTask;

    private async Task Launch(CancellationToken ct)
    {
        await machine.Services.ReadUnits(ct);
        foreach (var unit in workerUnits)
        {
            await machine.Components[unit].Stop(ct);
            await machine.Components[unit].Start(ct);
        }
    }
}
