using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Reporting;

/// <summary>Describes the etcd member of a machine for its Host object, and remembers there how its database grows.</summary>
internal static class EtcdMemberReport
{
    private const long Step = 1L << 20;

    /// <summary>With five of them, the oldest is a day old.</summary>
    private static readonly TimeSpan UseInterval = TimeSpan.FromHours(6);

    /// <summary>Less says nothing about a day: nights are quiet.</summary>
    private static readonly TimeSpan LeastAge = TimeSpan.FromHours(18);

    /// <param name="before">As it was reported last.</param>
    /// <param name="member">Its syncs are those since then; null when the machine has none.</param>
    public static HostEtcdMember? Of(HostEtcdMember? before, MemberFacts? member, DateTimeOffset now) =>
        member is null ? null : Describe(before, member, now);

    private static HostEtcdMember Describe(HostEtcdMember? before, MemberFacts member, DateTimeOffset now) => new()
    {
        MemberID = member.Id.Length > 0 ? member.Id : null,
        Role = member.Role.Length > 0 ? member.Role : null,
        DatabaseBytes = Stepped(member.DatabaseBytes),
        InUseBytes = Stepped(member.InUseBytes),
        QuotaBytes = member.QuotaBytes > 0 ? member.QuotaBytes : null,
        Use = Use(before?.Use ?? [], member, now),
        Alarms = member.Alarms.Where(alarm => alarm.Member == member.Id).Select(alarm => alarm.Name).ToArray() is { Length: > 0 } alarms
            ? alarms
            : null,
        LeaderChanges = member.LeaderChanges,
        DiskMilliseconds = member.Syncs?.Slowest is { } seconds ? (long)Math.Ceiling(seconds * 1000) : null,
        Fault = member.Fault,
    };

    /// <param name="reported">What <see cref="Of"/> made of the member.</param>
    public static Blocker? Concern(string machine, MemberFacts member, HostEtcdMember reported) =>
        MemberBlockers.Of(machine, member, member.Syncs, Growth(reported));

    /// <returns>How many bytes a day adds; null while nobody has watched for long enough.</returns>
    private static long? Growth(HostEtcdMember member) =>
        member.Use is [var first, .., var last] && last.At - first.At is var watched && watched >= LeastAge
            ? (long)((last.Bytes - first.Bytes) / watched.TotalDays)
            : null;

    private static IReadOnlyList<EtcdUse>? Use(IReadOnlyList<EtcdUse> before, MemberFacts member, DateTimeOffset now)
    {
        if (member.InUseBytes == 0 || (before is [.., var last] && last.At + UseInterval > now && last.At <= now))
        {
            return before.Count > 0 ? before : null;
        }

        var added = new EtcdUse { At = ApiTime.Of(now), Bytes = Stepped(member.InUseBytes) };
        return [.. before.Where(use => use.At < now).TakeLast(EtcdUse.Most - 1), added];
    }

    private static long Stepped(long bytes) => (bytes + Step - 1) / Step * Step;
}
