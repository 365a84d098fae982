namespace Daytwo.Operator.Hosts.Gating;

/// <summary>The long operations. The operator carries out those up to <see cref="Drill"/>; the others are commands.</summary>
public enum OperationKind
{
    Upgrade,
    KeyRotation,
    AuthorityRotation,
    Renewal,

    /// <summary>A renewal while a certificate is in the last tenth of its lifetime.</summary>
    UrgentRenewal,
    Defragmentation,
    WorkerRepair,
    Drill,
    Apply,
    Replace,
    Remove,
    Restart,
    Reboot,
    Restore,
    Rescue,
}

/// <summary>A long operation that is not finished.</summary>
/// <param name="Name">Tells it from all others, in words for people, such as <c>NodeUpgrade spring</c>.</param>
/// <param name="IsRunning">
/// Whether it goes on by itself. Otherwise it waits: for a person, a time, a machine or another operation. Then it blocks nothing.
/// </param>
/// <param name="Detail">What it does now, or what it waits for. It may quote a machine.</param>
public sealed record Operation(OperationKind Kind, string Name, bool IsRunning, string Detail)
{
    /// <summary>The machines that have an unfinished task of it.</summary>
    public IReadOnlyList<string> Machines { get; init; } = [];

    /// <summary>Whether it is a command that holds the control plane's Lease.</summary>
    public bool IsCommand { get; init; }
}
