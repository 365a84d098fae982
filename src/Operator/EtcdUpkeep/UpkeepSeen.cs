using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Everything that a decision about the database of an etcd member depends on.</summary>
/// <param name="Host">The member's machine.</param>
/// <param name="Hosts">All machines.</param>
/// <param name="Busy">What any defragmentation has to wait for, such as an upgrade; null when there is nothing.</param>
/// <param name="Task">The defragmentation that the machine was asked for; null when there is none.</param>
/// <param name="HasTurn">Whether the operator may stop parts of the control plane at the moment.</param>
internal sealed record UpkeepSeen(Host Host, IReadOnlyList<Host> Hosts, string? Busy, HostTask? Task, bool HasTurn)
{
    /// <summary>The machines with a member of etcd.</summary>
    public IEnumerable<Host> Members => Hosts.Where(host => host.Status.Etcd is not null);

    public static DatabaseSpace SpaceOf(HostEtcdMember member) =>
        new(member.DatabaseBytes ?? 0, member.InUseBytes ?? member.DatabaseBytes ?? 0, member.QuotaBytes ?? 0);
}

/// <summary>What is done for the database of a member.</summary>
internal abstract record UpkeepEffect
{
    private UpkeepEffect()
    {
    }

    /// <summary>Lets the agent of the machine defragment it.</summary>
    public sealed record Order(Host Host, HostTaskSpec Spec) : UpkeepEffect;

    /// <summary>Takes the right to stop parts of the control plane again, which an earlier operator had when it began the task.</summary>
    public sealed record AcquireLock : UpkeepEffect;

    /// <summary>Makes room for the next task of the machine.</summary>
    public sealed record Clear(HostTask Task) : UpkeepEffect;
}
