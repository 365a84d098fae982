using System.Net;
using System.Net.Sockets;
using Daytwo.AgentApi.Members;
using Daytwo.Platforms;

namespace Daytwo.Agent.Machines.Members;

/// <summary>Tries whether this machine gets through to the port of another member of etcd.</summary>
internal static class PeerProbe
{
    /// <summary>Enough for a lost packet to be sent again three times.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(8);

    public static async Task<PeerContact> Try(Uri peer, TimeProvider time, CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(Limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        try
        {
            await using var connection = await Platform.Current.Connect(new DnsEndPoint(peer.IdnHost, peer.Port), either.Token);
            return PeerContact.Made;
        }
        catch (SocketException e)
        {
            return new PeerContact(e.Message, e.SocketErrorCode == SocketError.ConnectionRefused);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return new PeerContact($"no answer within {Limit.TotalSeconds:0} s", IsRefused: false);
        }
    }
}
