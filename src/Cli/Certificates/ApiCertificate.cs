using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Daytwo.Status;

namespace Daytwo.Cli.Certificates;

/// <summary>The certificate that the API shows. Without agents it is the only one of the machines that anybody sees.</summary>
internal static class ApiCertificate
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>Null when the API has no TLS, is behind a proxy, or does not answer.</returns>
    public static async Task<CertificateRow?> Read(ClusterConnection connection, CancellationToken ct)
    {
        if (connection is not { Proxy: null, Servers: [{ Scheme: "https" } server, ..] })
        {
            return null;
        }

        // An expired one must be seen, too. Nothing is sent.
        var options = new SslClientAuthenticationOptions { TargetHost = connection.TlsServerName ?? server.IdnHost };
        ServerTrust.Anyone().ApplyTo(options);
        using var deadline = new TimeLimit(Timeout, ct);
        try
        {
            var endpoint = new DnsEndPoint(server.IdnHost, server.Port);
            using var shown = await Platform.Current.ServedCertificate(endpoint, options, deadline.Token);
            return shown is null
                ? null
                : new CertificateRow(
                    "-", "shown by the API", shown.Subject, shown.Issuer, shown.SerialNumber, shown.NotAfter.ToUniversalTime(), Served: true, Used: true);
        }
        catch (Exception e) when (
            e is IOException or SocketException or AuthenticationException
            || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return null;
        }
    }
}
