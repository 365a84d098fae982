namespace Daytwo.AgentApi.Health;

/// <summary>How a machine is at one moment, as far as it can tell by itself.</summary>
/// <param name="Time">By the machine's clock.</param>
public sealed record Checkup(DateTimeOffset Time, IReadOnlyList<PartFault> Faults)
{
    /// <summary>Whether a command or a task is changing the machine.</summary>
    public bool IsChanging { get; init; }

    /// <summary>The last step of a restore that has stopped the control plane, and is not finished; null when there is none.</summary>
    public DateTimeOffset? RestoreStepAt { get; init; }

    /// <summary>The members of etcd, as the machine's own knows them; null when it has none that works.</summary>
    public IReadOnlyList<ListedMember>? Members { get; init; }

    /// <summary>The apiservers to which the machine's HAProxy sends no clients, by their names in its configuration.</summary>
    public IReadOnlyList<string> Unreached { get => field ?? []; init; }

    /// <summary>How often systemd has restarted each service since somebody last started it.</summary>
    public IReadOnlyList<RestartCount> Restarts { get => field ?? []; init; }
}

/// <summary>What is wrong with a program, or with the disk that it writes to.</summary>
/// <param name="Program">Such as kubelet; <see cref="System"/> for the root file system.</param>
/// <param name="Detail">What was seen, such as the answer of a health endpoint; empty when the trouble says it all.</param>
public sealed record PartFault(string Program, string Unit, Trouble Trouble, string Detail = "")
{
    public const string System = "system";

    /// <summary>Of a disk: the folder that the program uses on it.</summary>
    public string? Folder { get; init; }

    /// <summary>How long it may last and still mend itself; null for the usual few seconds.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>Whether the certificate that the program shows has expired.</summary>
    public bool IsCertificateExpired { get; init; }
}

public enum Trouble
{
    Stopped,
    Crashing,
    Frozen,
    Starting,
    Unhealthy,

    /// <summary>A member of etcd answers, and cannot reach most of the others.</summary>
    NoQuorum,
    DiskNearlyFull,
    DiskFull,
    DiskReadOnly,
    Masked,

    /// <summary>A program runs, and a file that it needs is missing or damaged.</summary>
    DamagedFile,

    /// <summary>The alarms of etcd, during which it takes no writes.</summary>
    NoSpace,
    Corrupt,
}

/// <param name="Peer">Its address for the other members.</param>
public sealed record ListedMember(string Peer, bool IsLearner);

public sealed record RestartCount(string Program, string Unit, int Count);
