using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Everything that a decision about drills depends on.</summary>
/// <param name="Task">The drill that a controller was given; null when there is none.</param>
public sealed record DrillSeen(EtcdBackup Backup, IReadOnlyList<Host> Hosts, HostTask? Task)
{
    /// <summary>Why it is not known which machines make up the control plane; null when it is.</summary>
    public string? ClusterUnknown { get; init; }

    /// <summary>What else is under way.</summary>
    public OperationGate Gate { get; init; } = OperationGate.Idle;

    /// <summary>Whether the drill holds the control plane's Lease.</summary>
    public bool HasTurn { get; init; }

    /// <summary>The machines that may get the keys of a backup.</summary>
    public IEnumerable<Host> Controllers => Hosts.Where(host => host.Status is { Role: HostRole.Controller, AgentCertificate: not null });
}

/// <summary>Lets a controller restore a snapshot beside the cluster. The task is made when its secrets are sealed.</summary>
internal sealed record OrderDrill(Host Host, string Snapshot, string? Sha256) : MachineEffect;
