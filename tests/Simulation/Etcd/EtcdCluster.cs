using Daytwo.Simulation.Kubernetes;

namespace Daytwo.Simulation.Etcd;

internal sealed class Member(ulong id, string peer)
{
    public ulong Id => id;

    public string Peer => peer;

    /// <summary>Empty until it has started.</summary>
    public string Name { get; set; } = "";

    public string ClientAddress { get; set; } = "";

    public bool IsLearner { get; set; }
}

/// <summary>
/// The members that share one history, and the objects in it. A restore makes a new one, and its undo goes back to the old.
/// </summary>
internal sealed class EtcdCluster(World world, IEnumerable<string> peers, ApiObjects objects)
{
    private Member? _leader;

    public ulong Id { get; } = (ulong)world.Chance.NextInt64();

    public List<Member> Members { get; } = [.. peers.Select(peer => new Member((ulong)world.Chance.NextInt64(), peer))];

    /// <summary>The processes that have opened its data.</summary>
    public List<EtcdServer> Servers { get; } = [];

    public ApiObjects Objects => objects;

    public int Majority => (Members.Count(member => !member.IsLearner) / 2) + 1;

    /// <summary>The voters that run.</summary>
    public IEnumerable<EtcdServer> Voters =>
        Servers.Where(server => server.IsResponsive && Members.Contains(server.Member) && !server.Member.IsLearner);

    /// <summary>Elections take no time.</summary>
    public Member? Leader
    {
        get
        {
            var able = Voters.Where(server => server.HasQuorum).Select(server => server.Member).ToArray();
            return _leader = able.Contains(_leader) ? _leader : able.FirstOrDefault();
        }

        set => _leader = value;
    }

    public Member Add(string peer, bool isLearner)
    {
        Members.Add(new Member((ulong)world.Chance.NextInt64(), peer) { IsLearner = isLearner });
        return Members[^1];
    }
}
