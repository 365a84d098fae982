using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Unit.Tests.Pki.Support;

/// <summary>One TLS handshake on loopback.</summary>
internal static class Handshake
{
    /// <param name="authorities">The CA file; null for the system's authorities.</param>
    /// <returns>Why the server was refused; null when it was believed.</returns>
    public static async Task<string?> Refusal(
        string? authorities, X509Certificate2 server, IReadOnlyList<Issuer> sent, string host = "127.0.0.1")
    {
        using var bundle = authorities is null ? null : AuthorityBundle.From(PemDocument.Read("ca.crt", authorities));
        return await Refusal(new ServerTrust(bundle), server, sent, host);
    }

    public static async Task<string?> Refusal(
        ServerTrust trust, X509Certificate2 server, IReadOnlyList<Issuer> sent, string host = "127.0.0.1")
    {
        var ct = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint, ct);
        using var accepted = await listener.AcceptTcpClientAsync(ct);
        await using var serving = new SslStream(accepted.GetStream());
        await using var asking = new SslStream(client.GetStream());
        var context = SslStreamCertificateContext.Create(server, [.. sent.Select(i => i.Certificate)], offline: true);
        var served = serving.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificateContext = context }, ct);
        var options = new SslClientAuthenticationOptions { TargetHost = host };
        trust.ApplyTo(options);
        try
        {
            await asking.AuthenticateAsClientAsync(options, ct);
            await served;
            return null;
        }
        catch (AuthenticationException e) when (e.InnerException is UntrustedServerException untrusted)
        {
            asking.Close();
            await served.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it may have ended before we refused
            Assert.Equal(untrusted.Message.Contains("so it has expired", StringComparison.Ordinal), untrusted.HasExpired);
            return untrusted.Message;
        }
    }
}
