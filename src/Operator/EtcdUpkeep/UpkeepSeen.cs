using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd.Maintenance;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Everything that a decision about the database of an etcd member depends on.</summary>
/// <param name="Host">The member's machine.</param>
/// <param name="Hosts">All machines.</param>
/// <param name="ClusterUnknown">Why it is not known which machines make up the control plane; null when it is.</param>
/// <param name="Task">The defragmentation that the machine was asked for; null when there is none.</param>
/// <param name="HasTurn">Whether the operator may stop parts of the control plane at the moment.</param>
internal sealed record UpkeepSeen(Host Host, IReadOnlyList<Host> Hosts, string? ClusterUnknown, HostTask? Task, bool HasTurn)
{
    /// <summary>What else is under way.</summary>
    public OperationGate Gate { get; init; } = OperationGate.Idle;

    /// <summary>The machines with a member of etcd.</summary>
    public IEnumerable<Host> Members => Hosts.Where(host => host.Status.Etcd is not null);

    public static DatabaseSpace SpaceOf(HostEtcdMember member) =>
        new(member.DatabaseBytes ?? 0, member.InUseBytes ?? member.DatabaseBytes ?? 0, member.QuotaBytes ?? 0);
}
