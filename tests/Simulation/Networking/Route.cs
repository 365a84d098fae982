using System.Net.Sockets;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Networking;

/// <summary>One TCP connection.</summary>
/// <param name="proxy">The load balancer, if it is on the way.</param>
internal sealed class Route(Computer? from, int port, IServer server, Process? proxy = null)
{
    /// <summary>Clients ping after 30 seconds, and wait 15 for the answer.</summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(45);

    public IServer Server => server;

    public int Port => port;

    /// <summary>Whether the load balancer has ended it.</summary>
    public bool IsCut { get; set; }

    /// <summary>A machine that is off resets nothing until it is back.</summary>
    public bool IsReset => proxy is null ? HasEnded(from, server.Process)
        : HasEnded(from, proxy) || (Passes(from, proxy) && (IsCut || HasEnded(proxy.Computer, server.Process)));

    public bool IsSilent => proxy is null ? !Passes(from, server.Process) : !Passes(from, proxy) || !Passes(proxy.Computer, server.Process);

    /// <summary>Waits until bytes get through.</summary>
    /// <exception cref="IOException">The connection has ended.</exception>
    public async Task Pass(Process client, CancellationToken ct)
    {
        var begun = client.GetTimestamp();
        await client.World.Network.Travel(client, ct);
        while (IsReset || IsSilent)
        {
            if (IsReset || client.GetElapsedTime(begun) > LongestSilence)
            {
                IsCut = true;
                throw new IOException("Connection reset by peer", new SocketException((int)SocketError.ConnectionReset));
            }

            await client.Sleep(0.5, ct);
        }
    }

    private static bool HasEnded(Computer? near, Process far) => !far.IsAlive && Network.Links(near, far.Computer);

    private static bool Passes(Computer? near, Process far) =>
        far is { IsAlive: true, IsFrozen: false } && Network.Links(near, far.Computer);
}
