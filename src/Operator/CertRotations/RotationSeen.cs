using Daytwo.Crds;
using Daytwo.Crds.Hosts;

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
}

/// <summary>What a rotation does.</summary>
internal abstract record RotationEffect
{
    private RotationEffect()
    {
    }

    /// <summary>Lets the agent of a machine do something.</summary>
    public sealed record Order(Host Host, HostTaskSpec Spec) : RotationEffect;

    /// <summary>Takes the right to stop parts of the control plane again, which an earlier operator had when it began the task.</summary>
    public sealed record AcquireLock : RotationEffect;

    /// <summary>Lets aggregated APIs trust only what kube-apiserver does.</summary>
    public sealed record ForgetTrust : RotationEffect;

    /// <summary>Makes room for the next task of a machine.</summary>
    public sealed record Clear(HostTask Task) : RotationEffect;
}
