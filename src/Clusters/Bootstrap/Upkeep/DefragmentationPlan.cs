using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Which members defragment their databases, and in which order.</summary>
/// <param name="Members">One after the other: followers first, so that the leadership moves once.</param>
/// <param name="IsFull">The cluster takes no writes for want of space (alarm NOSPACE).</param>
/// <param name="Revision">The newest revision.</param>
public sealed record DefragmentationPlan(IReadOnlyList<SeenMember> Members, bool IsFull, long Revision)
{
    /// <param name="found">All members.</param>
    /// <exception cref="BootstrapException">The cluster must not do without a member now; the message says why.</exception>
    public static DefragmentationPlan Decide(IReadOnlyList<SeenMember> found)
    {
        var answering = found.Where(member => member.Facts is not null).ToArray();
        if (answering.Length == 0)
        {
            throw new BootstrapException("no etcd member answers:\n" + Faults(found));
        }

        var alarms = answering.SelectMany(member => member.Facts!.Alarms).ToArray();
        if (alarms.FirstOrDefault(alarm => alarm.Name == MemberAlarm.Corrupt) is { } corrupt)
        {
            var name = answering.FirstOrDefault(member => member.Facts!.Id == corrupt.Member)?.Name ?? corrupt.Member;
            throw new BootstrapException(MemberBlockers.Corruption(name) + ". Nothing was done");
        }

        // Members stop answering one after the other. A full cluster has nothing to lose by that.
        var isFull = alarms.Any(alarm => alarm.Name == MemberAlarm.NoSpace);
        if (!isFull && answering.Length < found.Count)
        {
            throw new BootstrapException($"etcd must not do without another member now:\n{Faults(found)}\nNothing was done");
        }

        return new DefragmentationPlan(
            [
                .. answering
                    .OrderBy(member => member.Facts!.Role == MemberFacts.Leader)
                    .ThenBy(member => member.Name, StringComparer.Ordinal),
            ],
            isFull,
            answering.Max(member => member.Facts!.Revision));
    }

    private static string Faults(IEnumerable<SeenMember> found) =>
        string.Join('\n', found.Where(member => member.Fault is not null).Select(member => Blocker.On(member.Name, member.Fault!.Message)));
}
