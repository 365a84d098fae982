using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Decides which member of etcd is that of a lost machine, without asking that machine or its copy.</summary>
/// <param name="Members">The first peer URL of each member.</param>
/// <param name="OfOthers">Those that the other machines have.</param>
/// <param name="AreAllHeard">Whether every other machine that should have a member has named its own.</param>
internal sealed record PeerOwners(ClusterSpec Spec, IReadOnlyList<string> Members, IReadOnlyList<string> OfOthers, bool AreAllHeard)
{
    /// <returns>The name of the machine that the spec puts at this URL; null when it has none there.</returns>
    public static string? BySpec(ClusterSpec spec, string peer)
    {
        var host = CopySettings.HostOf(peer);
        var machine = spec.Machines.FirstOrDefault(one => one.Address == host || one.Name == host)
            ?? spec.Machines.FirstOrDefault(one => one.Names?.Contains(host) == true);
        return machine?.Name;
    }

    /// <summary>Whether a machine may remove the member at this URL, and join there.</summary>
    public bool IsOf(string machine, string peer)
    {
        if (BySpec(Spec, peer) is { } owner)
        {
            return owner == machine;
        }

        // Members may talk over a network of their own, or by names that the spec lacks. The one that nobody else has is the lost one.
        return AreAllHeard && Members.Contains(peer) && !OfOthers.Contains(peer);
    }
}
