using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Platforms;

/// <summary>
/// What a process gets from its operating system: connections, timeouts, signals and memory. The simulation replaces it for its whole
/// process.
/// </summary>
public class Platform
{
    public static Platform Current { get; set; } = new();

    /// <summary>For timeouts of single requests. Decisions take the clock that they are given.</summary>
    public virtual TimeProvider Time => TimeProvider.System;

    /// <summary>What sends requests with these settings. It owns them.</summary>
    public virtual HttpMessageHandler HttpHandler(SocketsHttpHandler settings) => settings;

    /// <summary>A client that owns these settings.</summary>
    public virtual HttpClient HttpClient(SocketsHttpHandler settings, TimeSpan timeout) => new(settings) { Timeout = timeout };

    /// <summary>Opens a TCP connection.</summary>
    /// <exception cref="SocketException">It is refused, or there is no route.</exception>
    public virtual async Task<Stream> Connect(EndPoint target, CancellationToken ct)
    {
        // The resolver would refuse 0.0.0.0, which as an address means this machine.
        if (target is DnsEndPoint named && IPAddress.TryParse(named.Host, out var address))
        {
            target = new IPEndPoint(address, named.Port);
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(target, ct).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>The certificate that a server shows in a TLS handshake; null if it shows none.</summary>
    public virtual async Task<X509Certificate2?> ServedCertificate(
        EndPoint server, SslClientAuthenticationOptions options, CancellationToken ct)
    {
        using var stream = new SslStream(await Connect(server, ct).ConfigureAwait(false));
        await stream.AuthenticateAsClientAsync(options, ct).ConfigureAwait(false);
        return stream.RemoteCertificate is { } shown ? X509CertificateLoader.LoadCertificate(shown.GetRawCertData()) : null;
    }

    /// <summary>Handles a signal until the result is disposed.</summary>
    public virtual IDisposable OnSignal(PosixSignal signal, Action<PosixSignalContext> handle) =>
        PosixSignalRegistration.Create(signal, handle);

    /// <summary>Gives unused memory back to the operating system.</summary>
    public virtual void ReleaseMemory() => GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
