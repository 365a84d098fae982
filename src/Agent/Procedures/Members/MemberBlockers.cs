using System.Globalization;
using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>Finds what a person should look at in a member of etcd.</summary>
public static class MemberBlockers
{
    internal const string DiskNearlyFull = "DiskNearlyFull";

    /// <summary>etcd's own alerts begin at half a second. Its histogram counts all from 0.256 s on under this limit.</summary>
    private const double SlowSync = 0.512;

    /// <returns>The most urgent one, with a reason; null when there is none.</returns>
    /// <param name="name">The member's machine.</param>
    /// <param name="syncs">How long its disk took lately; null when nobody knows.</param>
    /// <param name="growth">How many bytes in use the last day has added; null when nobody knows.</param>
    public static Blocker? Of(string name, MemberFacts member, SyncTimes? syncs, long? growth)
    {
        var own = member.Alarms.Where(alarm => alarm.Member == member.Id).Select(alarm => alarm.Name).ToArray();
        var space = member.Space;
        if (own.Contains(MemberAlarm.Corrupt))
        {
            return new Blocker(Corruption(name)) { Reason = "Corrupt" };
        }

        if (own.Contains(MemberAlarm.NoSpace))
        {
            const string Full = "etcd takes no writes, because its database has reached its quota (alarm NOSPACE)";
            return new Blocker(Full, "'daytwo etcd defragment' makes room") { Reason = "NoSpace" };
        }

        if (MemberSpace.ObjectionToDefragment(member.InUseBytes, member.FreeDiskBytes) is { } objection)
        {
            return new Blocker(objection) { Reason = DiskNearlyFull };
        }

        if (space.IsNearlyFull)
        {
            var share = string.Create(CultureInfo.InvariantCulture, $"etcd's database takes {space.QuotaShare:0%} of its quota");
            return new Blocker(share, Remedy(space)) { Reason = "NearlyFull" };
        }

        if (space.IsFullWithinWeek(growth ?? 0))
        {
            var trend = $"etcd's database has grown by {growth >> 20} MiB in a day, and reaches its quota within a week";
            return new Blocker(trend, Remedy(space)) { Reason = "Growing" };
        }

        const string Slow =
            "the disk of etcd is slow: more than one write in a hundred takes over half a second, and every client waits for it";
        return syncs?.Slowest > SlowSync ? new Blocker(Slow, "Give etcd a faster disk, or one of its own") { Reason = "SlowDisk" } : null;
    }

    /// <summary>While the alarm is on, the cluster takes no writes.</summary>
    public static string Corruption(string name) =>
        $"{name} has different data than the other etcd members (alarm CORRUPT). If Daytwo has built the cluster, "
        + $"'daytwo cluster replace {name} --start-anew -f cluster.yaml --kubeconfig FILE' gives it theirs; "
        + "otherwise see docs/reference/etcd-upkeep.md#a-member-is-damaged-corrupt";

    private static string Remedy(DatabaseSpace space) => space.IsWorthDefragmenting
        ? string.Create(CultureInfo.InvariantCulture, $"'daytwo etcd defragment' gives back {space.FreeShare:0%} of it")
        : "delete unneeded objects, or raise --quota-backend-bytes on every member";
}
