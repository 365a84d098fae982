using System.Net;
using System.Net.Sockets;
using Daytwo.Platforms;

namespace Daytwo.Etcd.Grpc;

/// <summary>
/// Finds out whether a server without TLS speaks HTTP/2. Any other server answers the preface and hangs up; if it is quicker than the
/// request, .NET drops that answer and reports only a lost connection.
/// </summary>
internal static class Http2Probe
{
    private const byte SettingsFrame = 4;

    private static readonly TimeSpan ListeningTime = TimeSpan.FromSeconds(2);

    /// <summary>What a client sends first: a fixed text, and empty settings.</summary>
    private static readonly byte[] Preface = [.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, 0, 0, 0, SettingsFrame, 0, 0, 0, 0, 0];

    /// <returns>False also when the server says nothing, or cannot be reached now.</returns>
    public static async ValueTask<bool> FindsOtherProtocol(Uri endpoint, TimeProvider time, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(ListeningTime, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            var server = new DnsEndPoint(endpoint.IdnHost, endpoint.Port);
            await using var stream = await Platform.Current.Connect(server, either.Token).ConfigureAwait(false);
            await stream.WriteAsync(Preface, either.Token).ConfigureAwait(false);

            // A server of HTTP/2 begins with its settings. A frame has three bytes of length, then its type.
            var start = new byte[4];
            await stream.ReadExactlyAsync(start, either.Token).ConfigureAwait(false);
            return start[3] != SettingsFrame;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            return false;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return false;
        }
    }
}
