using Daytwo.AgentApi.Members;
using Daytwo.Blockers;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>All members of an etcd, by whatever way they are reached.</summary>
public interface IEtcdMembers : IAsyncDisposable
{
    /// <summary>What each member says of itself. Needs no quorum, and changes nothing.</summary>
    Task<IReadOnlyList<SeenMember>> Read(CancellationToken ct);

    /// <summary>Forgets what keys were before a revision; returns when that is gone from this member's database.</summary>
    Task Forget(SeenMember member, long revision, CancellationToken ct);

    /// <summary>Gives back to the disk what a member's database does not use, while the cluster works.</summary>
    Task Defragment(SeenMember member, CancellationToken ct);

    /// <summary>The same as fast as possible, for a cluster that takes no writes.</summary>
    Task MakeRoom(SeenMember member, CancellationToken ct);

    /// <summary>Lets the cluster write again after <see cref="MakeRoom"/>.</summary>
    Task AllowWrites(SeenMember member, CancellationToken ct);
}

/// <summary>A member of etcd as it was found.</summary>
/// <param name="Name">That of its machine where that is known, else the member's own.</param>
/// <param name="Address">Leads to it: a machine of the spec, or an endpoint.</param>
/// <param name="Facts">Null when it does not answer.</param>
/// <param name="Fault">Why it does not; null when it does.</param>
public sealed record SeenMember(string Name, string Address, MemberFacts? Facts, Blocker? Fault);
