using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>What the agent finds when it checks the machine, every ten seconds. It counts while the agent renews its heartbeat.</summary>
public sealed record HostHealth
{
    /// <summary>When the findings last changed, by the machine's clock.</summary>
    public DateTimeOffset? ChangedAt { get; init => field = Reported.Date(value); }

    /// <summary>What is wrong with services and disks. Absent when nothing is.</summary>
    [Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostFault>? Faults { get; init; }

    /// <summary>The etcd members that the local member knows. Absent without a working local member.</summary>
    [Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostEtcdPeer>? EtcdMembers { get; init; }

    /// <summary>The apiservers to which the machine's HAProxy has sent no clients for 20 seconds. Absent when there are none.</summary>
    [Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostBalancedServer>? UnreachedApiServers { get; init; }

    /// <summary>When the last step of an unfinished restore, or its undo, began. Set after five minutes.</summary>
    public DateTimeOffset? RestoreStepAt { get; init => field = Reported.Date(value); }
}

/// <summary>Something that is wrong with a service, or with the disk that it writes to.</summary>
public sealed record HostFault
{
    /// <summary>Such as kubelet; system for the root file system.</summary>
    [Required, Length(0, Reported.MaxName)]
    public string Program { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>
    /// Stopped, Masked, Crashing, Frozen, Starting, Unhealthy, DamagedFile, NoQuorum, NoSpace, Corrupt, DiskNearlyFull, DiskFull or
    /// DiskReadOnly.
    /// </summary>
    [Required, Length(0, Reported.MaxName)]
    public string Reason { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>The systemd unit that runs the service.</summary>
    [Length(0, Reported.MaxPath)]
    public string? Unit { get; init => field = Reported.Cut(value, Reported.MaxPath); }

    /// <summary>Of a disk: the folder that the service uses on it.</summary>
    [Length(0, Reported.MaxPath)]
    public string? Folder { get; init => field = Reported.Cut(value, Reported.MaxPath); }

    /// <summary>What was seen, such as the answer of a health endpoint.</summary>
    [Length(0, Reported.MaxLine)]
    public string? Detail { get; init => field = Reported.Cut(value, Reported.MaxLine); }

    /// <summary>Whether the service is unhealthy because the certificate that it shows has expired.</summary>
    public bool? CertificateExpired { get; init; }

    /// <summary>When it was first seen, by the machine's clock.</summary>
    public DateTimeOffset? Since { get; init => field = Reported.Date(value); }

    /// <summary>Whether it began while Daytwo was changing the machine, as for a restart, and is less than two minutes old.</summary>
    public bool? Planned { get; init; }
}

/// <summary>The values of <see cref="HostFault.Reason"/>. Later releases may add more.</summary>
public static class HostFaultReasons
{
    public const string Stopped = "Stopped";
    public const string Crashing = "Crashing";
    public const string Frozen = "Frozen";
    public const string Starting = "Starting";
    public const string Unhealthy = "Unhealthy";
    public const string NoQuorum = "NoQuorum";
    public const string DiskNearlyFull = "DiskNearlyFull";
    public const string DiskFull = "DiskFull";
    public const string DiskReadOnly = "DiskReadOnly";
    public const string Masked = "Masked";
    public const string DamagedFile = "DamagedFile";
    public const string NoSpace = "NoSpace";
    public const string Corrupt = "Corrupt";
}

/// <summary>A server of the load balancer.</summary>
public sealed record HostBalancedServer
{
    /// <summary>As in HAProxy's configuration.</summary>
    [Required, Length(0, Reported.MaxName)]
    public string Name { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxName); }
}

/// <summary>A member of etcd, as another one knows it.</summary>
public sealed record HostEtcdPeer
{
    /// <summary>Its address for the other members.</summary>
    [Required, Length(0, Reported.MaxPath)]
    public string Address { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxPath); }

    /// <summary>Whether it has no vote yet.</summary>
    public bool? Learner { get; init; }
}
