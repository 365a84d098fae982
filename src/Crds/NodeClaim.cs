using Daytwo.Crds.Pools;
using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds;

/// <summary>
/// One worker of a NodePool, from the decision to start it until its instance has terminated. Its Node has the same name. When it is
/// deleted, its pods move elsewhere first.
/// </summary>
[CustomResource("nodeclaims")]
[PrinterColumn("Pool", "string", ".spec.pool")]
[PrinterColumn("Type", "string", ".status.attempt.offering.type")]
[PrinterColumn("Zone", "string", ".status.attempt.offering.zone")]
[PrinterColumn("Capacity", "string", ".status.attempt.offering.capacity")]
[PrinterColumn("$/h", "string", ".status.attempt.offering.pricePerHour")]
[PrinterColumn("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status")]
[PrinterColumn("Instance", "string", ".status.instanceID", Wide = true)]
[PrinterColumn("Age", "date", ".metadata.creationTimestamp")]
[PrinterColumn("Message", "string", ".status.conditions[?(@.type==\"Ready\")].message")]
public sealed record NodeClaim : IObject
{
    public ObjectMeta Metadata { get => field ?? new(); init; }

    /// <summary>The machine that was decided on. Cannot be changed.</summary>
    [Required]
    [Rule("self == oldSelf", "a NodeClaim cannot be changed: delete it, and its NodePool starts another worker if one is needed")]
    public NodeClaimSpec Spec { get => field ?? new(); init; }

    /// <summary>The observed state. Only the operator writes it.</summary>
    public NodeClaimStatus Status { get => field ?? new(); init; }
}
