using Daytwo.Etcd;
using Daytwo.Etcd.Membership;

namespace Daytwo.Agent.Machines.Members;

/// <summary>Who leads etcd while a member is busy with itself. Without a leader that answers, nobody can write.</summary>
public static class Leadership
{
    /// <summary>Lets another member lead before this one stops answering. Where none is fit, it goes on leading.</summary>
    /// <param name="client">Reaches every member.</param>
    /// <param name="member">The one that is about to stop answering.</param>
    /// <exception cref="EtcdException">The leader refuses, or does not answer.</exception>
    public static async Task Leave(EtcdClient client, ulong member, CancellationToken ct)
    {
        var view = await client.View(ct);
        var leader = view.Endpoints.FirstOrDefault(endpoint => endpoint.Status is { IsLeader: true } status && status.MemberId == member);
        // The same choice as for a snapshot: a healthy follower that is not behind.
        if (leader is not null && MemberChoice.From(view) is { Member: { } successor } && successor.Id != member)
        {
            await client.MoveLeader(leader.Endpoint, successor.Id, ct);
        }
    }
}
