using Daytwo.Crds.Schema;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds;

/// <summary>Upgrades Kubernetes and the operating system of the cluster's machines, and reboots them: once, or regularly.</summary>
[CustomResource("nodeupgrades")]
[PrinterColumn("Version", "string", ".spec.version")]
[PrinterColumn("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status")]
[PrinterColumn("Phase", "string", ".status.phase")]
[PrinterColumn("Hosts", "integer", ".status.hosts")]
[PrinterColumn("Upgraded", "integer", ".status.upgraded", Description = "How many of the hosts are done")]
[PrinterColumn("Age", "date", ".metadata.creationTimestamp")]
[PrinterColumn("Message", "string", ".status.conditions[?(@.type==\"Ready\")].message", Wide = true)]
public sealed record NodeUpgrade : IObject
{
    public ObjectMeta Metadata { get => field ?? new(); init; }

    /// <summary>What to upgrade, and how.</summary>
    [Required]
    public NodeUpgradeSpec Spec { get => field ?? new(); init; }

    /// <summary>The observed state. Only the operator writes it.</summary>
    public NodeUpgradeStatus Status { get => field ?? new(); init; }
}
