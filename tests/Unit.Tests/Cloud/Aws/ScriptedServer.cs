using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Daytwo.Unit.Tests.Cloud.Aws;

/// <summary>Answers one request after the other with what a test says.</summary>
internal sealed class ScriptedServer : IDisposable
{
    public const string Subnets =
        """
        <DescribeSubnetsResponse><subnetSet><item>
          <subnetId>subnet-1</subnetId><availabilityZone>us-east-1a</availabilityZone><availableIpAddressCount>7</availableIpAddressCount>
        </item></subnetSet></DescribeSubnetsResponse>
        """;

    private readonly X509Certificate2? _certificate;
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    /// <param name="certificate">Null for plain HTTP.</param>
    public ScriptedServer(X509Certificate2? certificate = null)
    {
        _certificate = certificate;
        _listener.Start();
    }

    public Uri Address => new($"{(_certificate is null ? "http" : "https")}://{_listener.LocalEndpoint}");

    /// <returns>The request: its headers and its form.</returns>
    public async Task<string> Answer(string body)
    {
        using var connection = await _listener.AcceptTcpClientAsync();
        await using var stream = await Secure(connection.GetStream());
        var (request, buffer) = (new StringBuilder(), new byte[64 * 1024]);
        while (!request.ToString().Contains("Version=", StringComparison.Ordinal))
        {
            var count = await stream.ReadAsync(buffer);
            request.Append(count > 0 ? Encoding.ASCII.GetString(buffer, 0, count) : throw new EndOfStreamException());
        }

        await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}"));
        return request.ToString();
    }

    public void Dispose() => _listener.Dispose();

    private async Task<Stream> Secure(NetworkStream network)
    {
        if (_certificate is null)
        {
            return network;
        }

        var stream = new SslStream(network);
        await stream.AuthenticateAsServerAsync(_certificate);
        return stream;
    }
}
