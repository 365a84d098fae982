using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Building;

/// <summary>What the command line adds to building a cluster.</summary>
public sealed record ApplyOptions
{
    /// <summary>Gets the certificate of the cluster's authority, and decides whether an administrator needs a new credential.</summary>
    public Func<string, bool> NeedsAdministrator { get; init; } = _ => false;

    /// <summary>
    /// Called before a running controller is disturbed, with the new administrator if there is one. Until the result is disposed nobody
    /// else disturbs one; null when only the machines' own locks see to that.
    /// </summary>
    public Func<Administrator?, CancellationToken, Task<IAsyncDisposable?>> TakeTurn { get; init; } =
        (_, _) => Task.FromResult<IAsyncDisposable?>(null);

    /// <summary>Called before each step that changes machines. It throws to stop there; a step that has begun is finished.</summary>
    public Action BeforeStep { get; init; } = () => { };

    /// <summary>Whether a machine checks its services with their new files, and puts the old ones back if they fail.</summary>
    public bool RollsBack { get; init; } = true;

    /// <summary>The machine that replaces another. A controller joins first, because etcd lacks a member until then.</summary>
    public string? Successor { get; init; }

    /// <summary>Called once for a cluster that exists, after the checks and before the first change. It throws to stop there.</summary>
    public Func<PlannedChanges, CancellationToken, Task> BeforeChanges { get; init; } = (_, _) => Task.CompletedTask;
}

/// <summary>What is about to be done to a cluster that exists.</summary>
/// <param name="Joining">The new controllers.</param>
/// <param name="Administrator">Null when none was needed.</param>
public sealed record PlannedChanges(
    IReadOnlyList<HostPlan> Plans, IReadOnlyList<string> Joining, IReadOnlyList<OffWorker> Off, Administrator? Administrator);
