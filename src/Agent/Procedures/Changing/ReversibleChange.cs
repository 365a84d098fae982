using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Changing;

/// <summary>What one kind of change replaces, and how it shows that it works. <see cref="ChangeProcedure"/> takes the steps.</summary>
internal abstract class ReversibleChange
{
    /// <summary>What a rollback installs.</summary>
    public abstract Setup Before { get; }

    /// <summary>Writes the journal from which another process can go back.</summary>
    public abstract Task Open(CancellationToken ct);

    /// <returns>Why the change has failed already, and is rolled back; null when it is to be proven.</returns>
    /// <exception cref="HostException">That says nothing about the new setup, so the change stays open.</exception>
    public abstract Task<string?> Install(CancellationToken ct);

    /// <summary>Lets the services use what is installed, and checks them.</summary>
    /// <returns>What does not work; null when all does.</returns>
    /// <exception cref="HostException">It counts as a fault, too.</exception>
    public abstract Task<string?> Prove(CancellationToken ct);

    /// <summary>Announces the rollback, and checks it.</summary>
    /// <param name="fault">Null when somebody has asked for it.</param>
    /// <returns>Why the change must stay instead; null when it can go back.</returns>
    /// <exception cref="HostException">The rollback is refused for now.</exception>
    public virtual Task<string?> BeginRollback(string? fault, CancellationToken ct) => Task.FromResult<string?>(null);

    /// <summary>Lets the services use <see cref="Before"/> again.</summary>
    /// <returns>What does not work with that either, and is left to a person.</returns>
    /// <exception cref="HostException">The rollback is not finished, and has to be repeated.</exception>
    public abstract Task<string[]> Revive(CancellationToken ct);

    /// <returns>Why the new setup is the better one to stay with, when <see cref="Revive"/> has failed; null when it is not.</returns>
    public virtual Task<string?> ObjectionToFailedRollback(CancellationToken ct) => Task.FromResult<string?>(null);

    /// <summary>Notes in the journal that nothing is left to do.</summary>
    public abstract void Close(ChangeOutcome outcome);
}
