using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Commands;
using Daytwo.AgentApi;

namespace Daytwo.Lab.Networks;

/// <summary>Sockets in a network namespace that has a name.</summary>
internal static class NetworkNamespace
{
    /// <summary>Connects from within the namespace.</summary>
    /// <exception cref="LabException">There is no such namespace, or it may not be entered.</exception>
    /// <exception cref="SocketException">Nobody answers.</exception>
    public static async Task<Socket> Connect(string name, IPEndPoint target, CancellationToken ct)
    {
        try
        {
            return await ForeignSockets.Connect("/run/netns/" + name, target, ct);
        }
        catch (HostException e)
        {
            throw new LabException(e.Message, e);
        }
    }
}
