namespace Daytwo.Soak.Sequences;

internal enum Kind
{
    Upgrade,
    Renewal,
    KeyRotation,
    AuthorityRotation,
    Defragmentation,
    Replacement,
    Restore,
    PoolChange,
    SystemUpdate,
    Reboot,
    Repair,
    WrongSetting,
    Rehearsal,
    Undo,

    // Accidents from here on.
    Stopped,
    Frozen,
    CrashLoop,
    PowerCut,
    Partition,
    FullDisk,
    NoOperator,
    StoreAway,
    StoreRefusing,
}

/// <summary>An operation or an accident.</summary>
/// <param name="Detail">The service, release, key, CA or size of the pool; or one of the constants here.</param>
internal sealed record Step(Kind Kind, string Machine = "", string Detail = "")
{
    public const string Lost = "lost";
    public const string StartAnew = "start-anew";
    public const string Snapshot = "snapshot";
    public const string Moment = "moment";

    public int Number { get; init; }

    /// <summary>It begins no earlier than this after the start of the run.</summary>
    public TimeSpan At { get; init; }

    /// <summary>When an accident is repaired. For an operation it is only an estimate.</summary>
    public TimeSpan Lasts { get; init; }

    /// <summary>The numbers of the steps that must have ended before it begins, however long they take.</summary>
    public IReadOnlyList<int> After { get; init; } = [];

    public bool IsAccident => Kind >= Kind.Stopped;

    public string Text => Kind switch
    {
        Kind.Upgrade => $"upgrade to {Detail} after a trial",
        Kind.Rehearsal => $"rehearse {Detail}",
        Kind.Undo => $"begin a trial of {Detail}, and undo it",
        Kind.Renewal => "renew all certificates",
        Kind.KeyRotation => $"rotate the key {Detail}",
        Kind.AuthorityRotation => $"replace the CA {Detail}",
        Kind.Defragmentation => "defragment etcd",
        Kind.Replacement when Detail == Lost => $"lose {Machine} with its disk, and replace it",
        Kind.Replacement => $"wipe {Machine}, and set it up again",
        Kind.Restore => $"restore the latest {Detail}",
        Kind.PoolChange => $"change the size of the pool to {Detail}",
        Kind.SystemUpdate => "update packages and reboot",
        Kind.Reboot => $"reboot {Machine}",
        Kind.Repair => $"let the operator repair the kubelet of {Machine}",
        Kind.WrongSetting => $"apply a wrong flag of {Detail}",
        Kind.Stopped => $"{Detail} on {Machine} is stopped",
        Kind.Frozen => $"{Detail} on {Machine} is frozen",
        Kind.CrashLoop => $"{Detail} on {Machine} fails at every start",
        Kind.PowerCut => $"{Machine} is off",
        Kind.Partition => $"{Machine} is cut off from its peers",
        Kind.FullDisk => $"{Machines.Disk(Machine)} on {Machine} is full",
        Kind.NoOperator => "no operator runs",
        Kind.StoreAway => "the store is away",
        Kind.StoreRefusing => "the store refuses the login",
        _ => throw new InvalidOperationException($"{Kind} has no text"),
    };

    public override string ToString()
    {
        var lasts = IsAccident ? $" for {Lasts.TotalSeconds:0} s" : "";
        var after = After.Count > 0 ? $" (after {string.Join(", ", After)})" : "";
        return $"{Number,3}  {(int)At.TotalMinutes,2}:{At.Seconds:00}  {Text}{lasts}{after}";
    }
}
