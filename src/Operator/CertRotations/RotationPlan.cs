using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.CertRotations;

/// <summary>What there is to do, apart from whether it may be done now.</summary>
/// <param name="Status">The status of the rotation, as far as it follows from what machines report.</param>
/// <param name="Orders">What machines can do now, in any order.</param>
/// <param name="WakeAt">When there may be more to do.</param>
internal sealed record RotationPlan(CertRotationStatus Status, IReadOnlyList<MachineEffect.Order> Orders, DateTimeOffset? WakeAt)
{
    /// <summary>What is wrong with certificates, as reason and message of the condition Ready; null when nothing is.</summary>
    public (string Reason, string Message)? Fault { get; init; }

    /// <summary>Whether aggregated APIs still trust an authority that no machine trusts any more.</summary>
    public bool IsOldTrusted { get; init; }

    /// <summary>What is the matter while something is to be done.</summary>
    public string Pending { get; init; } = "";

    /// <summary>What is the matter when nothing is to be done.</summary>
    public string Settled { get; init; } = "";
}
