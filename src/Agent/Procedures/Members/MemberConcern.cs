using System.Globalization;
using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>Something about a member of etcd that a person should look at.</summary>
/// <param name="Reason">For programs.</param>
/// <param name="Message">For people, with what to do.</param>
public sealed record MemberConcern(string Reason, string Message)
{
    internal const string DiskNearlyFull = "DiskNearlyFull";

    /// <summary>etcd's own alerts begin at half a second. Its histogram counts all from 0.256 s on under this limit.</summary>
    private const double SlowSync = 0.512;

    /// <returns>The most urgent one; null when there is none.</returns>
    /// <param name="name">The member's machine.</param>
    /// <param name="syncs">How long its disk took lately; null when nobody knows.</param>
    /// <param name="growth">How many bytes in use the last day has added; null when nobody knows.</param>
    public static MemberConcern? Of(string name, MemberFacts member, SyncTimes? syncs, long? growth)
    {
        var own = member.Alarms.Where(alarm => alarm.Member == member.Id).Select(alarm => alarm.Name).ToArray();
        var space = member.Space;
        if (own.Contains(MemberAlarm.Corrupt))
        {
            return new MemberConcern("Corrupt", Corruption(name));
        }

        if (own.Contains(MemberAlarm.NoSpace))
        {
            return new MemberConcern(
                "NoSpace",
                "etcd takes no writes, because its database has reached its quota (alarm NOSPACE): 'daytwo etcd defragment' makes room");
        }

        if (MemberSpace.ObjectionToDefragment(member.InUseBytes, member.FreeDiskBytes) is { } objection)
        {
            return new MemberConcern(DiskNearlyFull, objection);
        }

        if (space.IsNearlyFull)
        {
            return new MemberConcern(
                "NearlyFull",
                string.Create(CultureInfo.InvariantCulture, $"etcd's database takes {space.QuotaShare:0%} of its quota: {Remedy(space)}"));
        }

        if (space.IsFullWithinWeek(growth ?? 0))
        {
            return new MemberConcern(
                "Growing",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"etcd's database has grown by {growth >> 20} MiB in a day, and reaches its quota within a week: {Remedy(space)}"));
        }

        return syncs?.Slowest > SlowSync
            ? new MemberConcern(
                "SlowDisk",
                "the disk of etcd is slow: more than one write in a hundred takes over half a second, and every client waits for it. "
                + "Give etcd a faster disk, or one of its own")
            : null;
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
