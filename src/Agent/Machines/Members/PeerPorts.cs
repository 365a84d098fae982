using System.Net;
using System.Net.Sockets;
using Daytwo.Etcd.Membership;
using Daytwo.Platforms;

namespace Daytwo.Agent.Machines.Members;

/// <summary>Members may serve clients only on their own machine. Their peer ports are open to each other in every cluster.</summary>
internal static class PeerPorts
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <returns>The ids of the members whose peer port takes a connection.</returns>
    public static async Task<ulong[]> Listening(IReadOnlyList<Member> members, TimeProvider time, CancellationToken ct)
    {
        var peers = members.SelectMany(member => member.PeerUrls, (member, url) => (member.Id, Address: new Uri(url))).ToArray();
        var answers = await Task.WhenAll(peers.Select(peer => Listens(peer.Address, time, ct)));
        return [.. peers.Where((_, index) => answers[index]).Select(peer => peer.Id)];
    }

    private static async Task<bool> Listens(Uri peer, TimeProvider time, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            await using var connection = await Platform.Current.Connect(new DnsEndPoint(peer.IdnHost, peer.Port), limited.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return false;
        }
    }
}
