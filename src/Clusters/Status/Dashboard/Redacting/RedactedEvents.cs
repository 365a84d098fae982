using Daytwo.Crds;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Events without their messages and the names of their objects.</summary>
internal static class RedactedEvents
{
    private static readonly string[] KnownKinds =
    [
        "Node", nameof(Host), nameof(HostTask), nameof(NodeClaim), nameof(NodePool), nameof(NodeUpgrade), nameof(CertRotation),
        nameof(EtcdBackup), nameof(EtcdSnapshot), nameof(AdmissionRule), nameof(RuleException),
    ];

    public static ClusterEvent Of(ClusterEvent seen, int number, Aliases names)
    {
        var (apiVersion, kind, name) = seen.Regarding;
        // Other tools may put anything into a reason.
        var hasFixedReasons = seen.ReportingController is Kinds.Group + "/operator" or "kubelet" or "node-controller";
        return new ClusterEvent
        {
            Metadata = Redaction.Meta(seen.Metadata, $"event-{number}"),
            Regarding = seen.IsShown() && KnownKinds.Contains(kind) ? new(apiVersion, kind, names.Of(kind, name)) : new(null, null, null),
            Type = seen.Type == "Warning" ? "Warning" : "Normal",
            Reason = hasFixedReasons ? seen.Reason : Redaction.Text(seen.Reason),
            Series = new EventRepeats(seen.Count(), seen.LastSeen()),
        };
    }
}
