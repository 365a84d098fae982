namespace Daytwo.Operator.Health;

public enum WorkKind
{
    /// <summary>Of one service, by a task or a command.</summary>
    Restart,
    Task,

    /// <summary>The moments after a task of an upgrade. Waiting for a drain is no such work.</summary>
    Upgrade,
    Reboot,
    Joining,
    Leaving,
}

/// <summary>What Daytwo does with a machine or a part, which explains for a while that it does not work.</summary>
/// <param name="Until">When it no longer explains anything; null when it ends with the machine.</param>
public sealed record PlannedWork(WorkKind Kind, DateTimeOffset? Until)
{
    /// <summary>How long Daytwo's own work excuses a part that does not work. With it, "well" is never wrong for a minute.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(45);

    /// <summary>Whether the whole machine is expected to be silent.</summary>
    public bool TakesMachineAway => Kind is WorkKind.Reboot or WorkKind.Joining or WorkKind.Leaving;
}
