using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Daytwo.Etcd.Grpc;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;

namespace Daytwo.Etcd.Tls;

/// <summary>
/// Both sides of the TLS handshakes with one endpoint: whether its server is trusted, and what may be wrong with our certificate.
/// </summary>
internal sealed class EtcdHandshake(EtcdTls? tls, TimeProvider time)
{
    private static readonly TimeSpan ListeningTime = TimeSpan.FromSeconds(2);

    private readonly ServerTrust _trust = new(tls?.Authorities);

    /// <summary>Whether the last handshake's server was trusted. What fails right after that is the server's refusal of us.</summary>
    public bool ServerAccepted => _trust.Accepted;

    /// <summary>The etcd user that the client certificate stands for: its common name. Null without one.</summary>
    public string? User => tls?.Client?.Leaf.SubjectName.EnumerateRelativeDistinguishedNames()
        .Where(n => !n.HasMultipleElements && n.GetSingleElementType().Value == "2.5.4.3")
        .Select(n => n.GetSingleElementValue())
        .FirstOrDefault(n => !string.IsNullOrEmpty(n));

    public SslClientAuthenticationOptions Options()
    {
        var options = new SslClientAuthenticationOptions { ClientCertificateContext = tls?.Client?.Context };
        _trust.ApplyTo(options);
        return options;
    }

    /// <summary>
    /// Makes a connection that only listens, and so surely sees the alert with which a server refuses the client certificate.
    /// </summary>
    /// <returns>That alert; null when the server does not refuse it, or cannot be reached now.</returns>
    public async ValueTask<string?> FindRefusal(Uri endpoint, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(ListeningTime, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            var server = new DnsEndPoint(endpoint.IdnHost, endpoint.Port);
            await using var stream = new SslStream(await Platform.Current.Connect(server, either.Token).ConfigureAwait(false));
            var options = Options();
            options.TargetHost = endpoint.IdnHost;
            options.ApplicationProtocols = [SslApplicationProtocol.Http2];
            await stream.AuthenticateAsClientAsync(options, either.Token).ConfigureAwait(false);
            await stream.ReadExactlyAsync(new byte[1], either.Token).ConfigureAwait(false);
            return null;
        }
        catch (Exception e) when (e is IOException or SocketException or AuthenticationException)
        {
            return GrpcFailures.RefusalOfClient(e);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>Why the server may have refused our certificate, and what to do.</summary>
    public string ClientRemedy() => tls?.Client switch
    {
        null => "etcd requires a client certificate, and none was given",
        { } client => client.ObjectionAsClient(time.GetUtcNow())
            ?? $"{client} must be issued by a CA of etcd's --trusted-ca-file",
    };
}
