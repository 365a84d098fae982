using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Unit.Tests.Machines.Support;

/// <summary>A server on loopback that shows the certificate of a file.</summary>
internal sealed class TlsServer : IAsyncDisposable
{
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _end = new();
    private readonly string _path;
    private readonly Task _serving;

    public TlsServer(string path, string address = "127.0.0.1")
    {
        _listener = new TcpListener(IPAddress.Parse(address), 0);
        _path = path;
        _listener.Start();
        Certificate = File.ReadAllText(path);
        _serving = Serve();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>Whether it notices when the file changes.</summary>
    public bool Reloads { get; set; } = true;

    private string Certificate { get; set; }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _serving;
        _listener.Dispose();
        _end.Dispose();
    }

    private async Task Serve()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync(_end.Token);
                await Show(client);
            }
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }

    private async Task Show(TcpClient client)
    {
        Certificate = Reloads ? await File.ReadAllTextAsync(_path) : Certificate;
        using var certificate = X509Certificate2.CreateFromPem(Certificate, Certificate);
        await using var stream = new SslStream(client.GetStream());
        try
        {
            await stream.AuthenticateAsServerAsync(certificate);
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            // The client has seen the certificate, and hung up.
        }
    }
}
