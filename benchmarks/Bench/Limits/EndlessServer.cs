using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Daytwo.Bench.Limits;

/// <summary>An HTTP server on loopback whose answers declare no length, and never end.</summary>
internal sealed class EndlessServer : IDisposable
{
    private static readonly byte[] Filler = Encoding.ASCII.GetBytes(new string('a', 1 << 16));

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly byte[] _start;

    /// <param name="start">What each answer begins with. Letters follow.</param>
    public EndlessServer(string contentType, string start)
    {
        _start = Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Type: {contentType}\r\nConnection: close\r\n\r\n{start}");
        _listener.Start();
        _ = Accept();
    }

    public string Url => $"http://{_listener.LocalEndpoint}";

    public void Dispose() => _listener.Dispose();

    private async Task Accept()
    {
        try
        {
            while (true)
            {
                _ = Answer(await _listener.AcceptSocketAsync());
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The server was disposed.
        }
    }

    private async Task Answer(Socket client)
    {
        await using var stream = new NetworkStream(client, ownsSocket: true);
        try
        {
            await stream.ReadAtLeastAsync(new byte[1 << 16], 1);
            await stream.WriteAsync(_start);
            while (true)
            {
                await stream.WriteAsync(Filler);
            }
        }
        catch (IOException)
        {
            // The client has hung up, as it should.
        }
    }
}
