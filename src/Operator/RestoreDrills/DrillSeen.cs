using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Everything that a decision about drills depends on.</summary>
/// <param name="Task">The drill that a controller was given; null when there is none.</param>
internal sealed record DrillSeen(EtcdBackup Backup, IReadOnlyList<Host> Hosts, HostTask? Task)
{
    /// <summary>Why it is not known which machines make up the control plane; null when it is.</summary>
    public string? ClusterUnknown { get; init; }

    /// <summary>The machines that may get the keys of a backup.</summary>
    public IEnumerable<Host> Controllers => Hosts.Where(host => host.Status is { Role: HostRole.Controller, AgentCertificate: not null });
}

internal abstract record DrillEffect
{
    private DrillEffect()
    {
    }

    /// <summary>Lets a controller restore a snapshot beside the cluster.</summary>
    public sealed record Order(Host Host, string Snapshot) : DrillEffect;

    /// <summary>Makes room for the next task of the controller.</summary>
    public sealed record Clear(HostTask Task) : DrillEffect;
}
