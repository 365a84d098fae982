using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Releases;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Signs of life and of faults, with only as much as it takes to judge them.</summary>
internal static class RedactedSigns
{
    /// <summary>A machine may name anything as a program.</summary>
    private static readonly string[] Programs =
        [.. ComponentPrograms.All, "cni-plugins", "system"];

    public static string Program(string? name) => Array.Find(Programs, known => known == name) ?? "a service";

    public static string? Folder(string? folder) => folder is null or "/" ? folder : "its folder";

    public static HostHealth Of(HostHealth health, Aliases names) => new()
    {
        ChangedAt = health.ChangedAt,
        EtcdMembers = health.EtcdMembers?.Select(peer => new HostEtcdPeer { Learner = peer.Learner }).ToArray(),
        UnreachedApiServers = health.UnreachedApiServers?
            .Select(server => new HostBalancedServer { Name = names.Of(server.Name) })
            .ToArray(),
        Faults = health.Faults?
            .Select(fault => new HostFault
            {
                Program = Program(fault.Program),
                Reason = fault.Reason,
                Folder = Folder(fault.Folder),
                Since = fault.Since,
                Planned = fault.Planned,
            })
            .ToArray(),
    };

    public static Node Of(Node node, Aliases names) => new()
    {
        Metadata = Redaction.Meta(node.Metadata, names.Of(node.Metadata.Name)),
        Spec = new() { Unschedulable = node.Spec?.Unschedulable, Taints = FenceTaints.IsFenced(node) ? [FenceTaints.OutOfService] : null },
        Status = new NodeStatus { ReadyCondition = node.Status?.ReadyCondition },
    };

    public static NodeClaim Of(NodeClaim claim, Aliases names) => new()
    {
        Metadata = Redaction.Meta(claim.Metadata, names.Of(claim.Metadata.Name)) with
        {
            DeletionTimestamp = claim.Metadata.DeletionTimestamp,
        },
        Spec = new() { Pool = names.Of(nameof(NodePool), claim.Spec.Pool) },
        Status = new() { LaunchedAt = claim.Status.LaunchedAt, ReadyAt = claim.Status.ReadyAt },
    };

    public static HostTask Of(HostTask task, Aliases names) => new()
    {
        Metadata = Redaction.Meta(task.Metadata, names.Of(task.Metadata.Name)) with
        {
            Labels = Operations.IsRepair(task) ? new Dictionary<string, string> { [Operations.RepairLabel] = "" } : null,
        },
        Spec = new HostTaskSpec { Reboot = task.Spec.Reboot is null ? null : new RebootOrder() },
        Status = new HostTaskStatus { State = task.Status.State },
    };

    public static Lease OfAgent(Lease lease, Aliases names) => Of(lease, names.Of(lease.Metadata.Name), holder: null);

    /// <summary>A command's identity goes on with who runs it, and where.</summary>
    public static Lease OfDaytwo(Lease lease) => lease.Metadata.Name switch
    {
        OperatorState.Name => Of(lease, OperatorState.Name, "a replica"),
        Kinds.ControlPlaneLease => Of(lease, Kinds.ControlPlaneLease, CommandLease.CommandOf(lease.Spec.HolderIdentity ?? "")),
        _ => Of(lease, "another", holder: null),
    };

    private static Lease Of(Lease lease, string name, string? holder) =>
        new() { Metadata = Redaction.Meta(lease.Metadata, name), Spec = lease.Spec with { HolderIdentity = holder } };
}
