using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using Daytwo.Streams;

namespace Daytwo.Simulation.Networking;

/// <summary>
/// A bare connection. A client that begins TLS on it gets a real handshake with the server's certificate, and nothing more.
/// </summary>
internal sealed class TlsGreeting(Route route) : Duplex(new Pipe(), new Pipe())
{
    private Task? _serving;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _serving ??= route.IsSilent ? Task.CompletedTask : Serve();
        return base.WriteAsync(buffer, cancellationToken);
    }

    private async Task Serve()
    {
        await using var tls = new SslStream(OtherEnd());
        try
        {
            if (route.Server.Certificates(route.Port) is [var leaf, ..])
            {
                var context = SslStreamCertificateContext.Create(leaf, null, offline: true);
                await tls.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificateContext = context });
            }
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            // The client has seen enough.
        }
    }
}

/// <summary>One end of a connection in memory.</summary>
internal class Duplex(Pipe incoming, Pipe outgoing) : ForwardStream(FileAccess.ReadWrite)
{
    private readonly Stream _reader = incoming.Reader.AsStream();

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _reader.ReadAsync(buffer, cancellationToken);

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        await outgoing.Writer.WriteAsync(buffer, cancellationToken);

    protected Stream OtherEnd() => new Duplex(outgoing, incoming);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            outgoing.Writer.Complete();
        }

        base.Dispose(disposing);
    }
}
