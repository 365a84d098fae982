using System.Net;
using System.Net.Sockets;
using Daytwo.Aws;

namespace Daytwo.Operator.Receivers;

/// <summary>All that calls to receivers use of the network.</summary>
/// <param name="Resolve">Looks a host name up.</param>
/// <param name="Connect">Connects to a port of the first address that accepts.</param>
/// <param name="Proxy">Null for none.</param>
public sealed record ReceiverNetwork(
    Func<string, CancellationToken, Task<IPAddress[]>> Resolve,
    Func<IPAddress[], int, CancellationToken, Task<Stream>> Connect,
    IWebProxy? Proxy)
{
    public static ReceiverNetwork OfProcess() => new(LookUp, OpenSocket, ProxyRules.OfProcess());

    /// <summary>The system's lookup cannot be interrupted, so it is left behind.</summary>
    private static Task<IPAddress[]> LookUp(string host, CancellationToken ct) => Dns.GetHostAddressesAsync(host, ct).WaitAsync(ct);

    private static async Task<Stream> OpenSocket(IPAddress[] addresses, int port, CancellationToken ct)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, port, ct);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
