using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;
using Rpc = Etcdserverpb;

namespace Daytwo.Etcd;

/// <summary>etcd's answers as the records that decisions are made from.</summary>
internal static class Answers
{
    public static MemberStatus Status(Rpc.StatusResponse answer) => new()
    {
        ClusterId = answer.Header?.ClusterId ?? 0,
        MemberId = answer.Header?.MemberId ?? 0,
        Revision = Revision(answer.Header),
        Version = answer.Version,
        Leader = answer.Leader,
        RaftIndex = answer.RaftIndex,
        RaftTerm = answer.RaftTerm,
        RaftAppliedIndex = answer.RaftAppliedIndex,
        IsLearner = answer.IsLearner,
        DatabaseBytes = answer.DbSize,
        DatabaseBytesInUse = answer.DbSizeInUse,
        Errors = [.. answer.Errors],
        StorageVersion = answer.StorageVersion,
        DatabaseQuotaBytes = answer.DbSizeQuota,
    };

    /// <summary>Before etcd 3.6 the answer does not repeat the revision that was asked for.</summary>
    public static KeyValueHash Hash(Rpc.HashKVResponse answer, long asked)
    {
        var wanted = asked > 0 ? asked : Revision(answer.Header);
        return new KeyValueHash(answer.Hash, answer.HashRevision > 0 ? answer.HashRevision : wanted, answer.CompactRevision);
    }

    public static long Revision(Rpc.ResponseHeader? header) => header?.Revision ?? 0;

    public static IReadOnlyList<Alarm> Alarms(Rpc.AlarmResponse answer) =>
        [.. answer.Alarms.Select(alarm => new Alarm(alarm.MemberID, (AlarmType)alarm.Alarm))];

    public static MemberList Members(Rpc.ResponseHeader? header, IEnumerable<Rpc.Member> members) =>
        new(header?.ClusterId ?? 0, [.. members.Select(m => new Member(m.ID, m.Name, [.. m.PeerURLs], [.. m.ClientURLs], m.IsLearner))]);
}
