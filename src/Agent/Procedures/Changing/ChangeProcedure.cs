using Daytwo.Agent.Machines;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Changing;

/// <summary>The one procedure for a change of a machine that has a way back: note it, make it, prove it, and else go back.</summary>
/// <remarks>
/// Guarantees: the way back is on the disk before anything changes, and stays there until the change has ended one way or the other. What
/// decides is whether the services work on this machine, never whether someone still listens. No step needs the API.
/// </remarks>
internal sealed class ChangeProcedure(Machine machine)
{
    /// <exception cref="HostException">Installing or the rollback was refused, or has failed. The change stays open.</exception>
    public async Task<ChangeOutcome> Make(ReversibleChange change, CancellationToken ct)
    {
        await change.Open(ct);
        return await Settle(change, await InstallAndProve(change, ct), ct);
    }

    /// <summary>Ends a change that a crash has left open: it stays if it works.</summary>
    /// <inheritdoc cref="Make"/>
    public async Task<ChangeOutcome> Finish(ReversibleChange change, CancellationToken ct) =>
        await Settle(change, await Prove(change, ct), ct);

    /// <param name="fault">Null when somebody has asked for the rollback.</param>
    /// <inheritdoc cref="Make"/>
    public async Task<ChangeOutcome> RollBack(ReversibleChange change, string? fault, CancellationToken ct)
    {
        if (await change.BeginRollback(fault, ct) is { } objection)
        {
            return await Keep(change, objection, ct);
        }

        await change.Before.Install(machine, ct);
        try
        {
            return Close(change, new ChangeOutcome(Stays: false, fault) { Lasting = await change.Revive(ct) });
        }
        catch (HostException)
        {
            if (await change.ObjectionToFailedRollback(ct) is not { } reason)
            {
                throw;
            }

            return await Keep(change, reason, ct);
        }
    }

    private static async Task<string?> InstallAndProve(ReversibleChange change, CancellationToken ct) =>
        await change.Install(ct) ?? await Prove(change, ct);

    private static async Task<string?> Prove(ReversibleChange change, CancellationToken ct)
    {
        try
        {
            return await change.Prove(ct);
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    /// <summary>Ends a change that has no way back any more, so that no later order rolls it back.</summary>
    private static async Task<ChangeOutcome> Keep(ReversibleChange change, string reason, CancellationToken ct)
    {
        var fault = await InstallAndProve(change, ct);
        return Close(change, new ChangeOutcome(Stays: true, fault) { WhyNotBack = reason });
    }

    private static ChangeOutcome Close(ReversibleChange change, ChangeOutcome outcome)
    {
        change.Close(outcome);
        return outcome;
    }

    private async Task<ChangeOutcome> Settle(ReversibleChange change, string? fault, CancellationToken ct) =>
        fault is null ? Close(change, new ChangeOutcome(Stays: true, null)) : await RollBack(change, fault, ct);
}

/// <summary>How a change has ended.</summary>
/// <param name="Fault">What did not work with the new setup; null when all did.</param>
internal sealed record ChangeOutcome(bool Stays, string? Fault)
{
    /// <summary>What does not work after the rollback either.</summary>
    public string[] Lasting { get; init; } = [];

    /// <summary>Why a change stays although it had a fault; null for others.</summary>
    public string? WhyNotBack { get; init; }
}
