using System.Net;
using System.Net.Sockets;

namespace Daytwo.LocalCluster.Processes;

/// <summary>Finds loopback TCP ports for servers that start later, or start again.</summary>
/// <remarks>
/// A port that the kernel picks can go to any connection or listener until the server has bound it. So these ports lie below the range
/// from which kernels pick, and below that of NodePorts. Each process takes them from blocks of its own.
/// </remarks>
public static class FreePort
{
    private const int FirstPort = 12000;
    private const int BlockSize = 50;
    private const int Blocks = 360;

    private static readonly Lock Guard = new();
    private static readonly Queue<int> Unused = new();

    /// <summary>A block belongs to the process that has bound its first port for UDP, until that process ends.</summary>
    private static readonly Dictionary<int, Socket> Claims = [];

    // Processes begin at different blocks, so that a server which outlives its process rarely loses its port while it is stopped.
    private static int _block = Environment.ProcessId % Blocks;

    /// <summary>Ports that are free, all different.</summary>
    public static int[] Take(int count) => [.. Enumerable.Range(0, count).Select(_ => Take())];

    public static int Take()
    {
        lock (Guard)
        {
            for (var tried = 0; tried <= Blocks; tried++)
            {
                while (Unused.TryDequeue(out var port))
                {
                    using var probe = TryBind(port, SocketType.Stream);
                    if (probe is not null)
                    {
                        return port;
                    }
                }

                MoveToNextBlock();
            }
        }

        throw new LocalClusterException($"No port from {FirstPort} to {FirstPort + (Blocks * BlockSize) - 1} is free on 127.0.0.1.");
    }

    private static void MoveToNextBlock()
    {
        _block = (_block + 1) % Blocks;
        var first = FirstPort + (_block * BlockSize);
        if (TryBind(first, SocketType.Dgram) is { } claim)
        {
            Claims[first] = claim;
        }

        if (!Claims.ContainsKey(first))
        {
            return;
        }

        foreach (var port in Enumerable.Range(first, BlockSize))
        {
            Unused.Enqueue(port);
        }
    }

    private static Socket? TryBind(int port, SocketType type)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, ProtocolType.Unspecified);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
        {
            socket.Dispose();
            return null;
        }
    }
}
