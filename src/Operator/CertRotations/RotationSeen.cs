using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.CertRotations;

/// <summary>Everything that a decision about a rotation depends on.</summary>
/// <param name="Hosts">All machines.</param>
/// <param name="Task">What the rotation lets a machine do now; null when nothing.</param>
/// <param name="HasTurn">Whether the operator may stop parts of the control plane at the moment.</param>
internal sealed record RotationSeen(CertRotation Rotation, IReadOnlyList<Host> Hosts, HostTask? Task, bool HasTurn)
{
    /// <summary>Why it is not known which machines make up the control plane; null when it is.</summary>
    public string? ClusterUnknown { get; init; }

    /// <summary>The authorities that aggregated APIs trust, as far as the rotation is about them.</summary>
    public IReadOnlyList<string> Aggregated { get; init; } = [];

    /// <summary>They store the sealed copies of keys and machines.</summary>
    public IReadOnlyList<EtcdBackup> Backups { get; init; } = [];

    /// <summary>What else is under way.</summary>
    public OperationGate Gate { get; init; } = OperationGate.Idle;

    /// <summary>Whether the rotation begins to run with this status, for the first time or after it has waited.</summary>
    public bool BeginsWith(CertRotationStatus next) => Task is null && Operations.Begins(Rotation.Status.Conditions, next.Conditions);
}

/// <summary>Lets aggregated APIs trust only what kube-apiserver does.</summary>
internal sealed record ForgetTrust : MachineEffect;
