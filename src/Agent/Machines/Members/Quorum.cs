using Daytwo.Etcd.Membership;

namespace Daytwo.Agent.Machines.Members;

/// <summary>Whether etcd can do without a member for a while.</summary>
internal static class Quorum
{
    /// <summary>A member further behind than this may not have caught up when the next one stops.</summary>
    private const ulong LargestLag = 5_000;

    /// <summary>Call it only when a read has just shown that there is a quorum.</summary>
    /// <param name="id">The member that is to stop. Several may have the same name.</param>
    /// <param name="view">All members, each seen through an address of its own.</param>
    /// <param name="listening">Those of the <see cref="Unseen"/> members that run.</param>
    /// <returns>Why it must not stop now; null when it may.</returns>
    public static string? Objection(ulong id, ClusterView view, params ulong[] listening)
    {
        if (view.Members is null)
        {
            return $"etcd does not list its members, so it is unknown whether it can do without this one: {view.MembersFault}";
        }

        var voters = Voters(view);
        var faults = voters.Where(member => !listening.Contains(member.Id))
            .Select(member => (Member: member, Fault: Fault(member, view))).Where(one => one.Fault is not null).ToArray();
        var left = voters.Count(member => member.Id != id && faults.All(one => one.Member.Id != member.Id));
        // Two members never survive the loss of one.
        return voters.Length < 3 || left >= Majority(voters)
            ? null
            : $"etcd would lose its quorum without {NameOf(voters.First(member => member.Id == id), voters)}: "
                + string.Join("; ", faults.Select(one => $"{NameOf(one.Member, voters)} {one.Fault}"))
                + "; repair that member first";
    }

    /// <summary>
    /// The members that gave no answer, if the rest are too few for the quorum that there is. Then some of them work, and this machine
    /// cannot ask them.
    /// </summary>
    public static Member[] Unseen(ClusterView view)
    {
        var voters = Voters(view);
        Member[] silent = [.. voters.Where(member => view.Endpoints.All(endpoint => endpoint.Status?.MemberId != member.Id))];
        return voters.Length - silent.Length < Majority(voters) ? silent : [];
    }

    private static Member[] Voters(ClusterView view) => [.. (view.Members?.Members ?? []).Where(member => !member.IsLearner)];

    private static int Majority(Member[] voters) => (voters.Length / 2) + 1;

    private static string? Fault(Member member, ClusterView view)
    {
        var newest = view.Endpoints.Max(endpoint => endpoint.Status?.RaftIndex ?? 0);
        // Who answers says which member it is: an address may lead each machine to itself.
        var report = view.Endpoints.FirstOrDefault(endpoint => endpoint.Status?.MemberId == member.Id)
            ?? view.Endpoints.FirstOrDefault(endpoint =>
                endpoint.Status is null && member.ClientUrls.Any(url => new Uri(url) == endpoint.Endpoint));
        return report switch
        {
            null when member.ClientUrls.Count == 0 => "was never started",
            null => "does not answer at an address of its own",
            { Status: null } => $"does not answer ({report.Fault})",
            { Status.Leader: 0 } => "sees no leader",
            { Status.RaftIndex: var index } when newest - index > LargestLag => $"is {newest - index} writes behind",
            _ => null,
        };
    }

    private static string NameOf(Member member, Member[] all) =>
        member.Name.Length > 0 && all.Count(other => other.Name == member.Name) == 1 ? member.Name : member.PeerUrls[0];
}
