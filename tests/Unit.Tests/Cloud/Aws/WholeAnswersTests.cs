using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;
using Daytwo.Cloud.Prices;

namespace Daytwo.Unit.Tests.Cloud.Aws;

/// <summary>A NodePool may name any server as its endpoint.</summary>
public sealed class WholeAnswersTests : IDisposable
{
    private const int Limit = 64 << 20;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public void Dispose() => _listener.Dispose();

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, false)]
    public async Task Answer_above_the_limit_is_refused_by_name(bool isEc2, bool declaresLength)
    {
        _listener.Start();
        var settings = new AwsSettings { Endpoint = new Uri($"http://{_listener.LocalEndpoint}"), Key = new AwsKey("id", "secret") };
        using var cloud = new Ec2Cloud(settings);
        using var prices = new PriceService(settings, TimeProvider.System);
        var sending = Send(declaresLength);

        var refusal = await Assert.ThrowsAsync<CloudException>(() => isEc2
            ? cloud.Launch(new InstanceLaunch { Token = "t", Type = "m7i.large", SubnetId = "subnet-1", ImageId = "ami-1" }, default)
            : prices.Read("us-east-1", default));

        Assert.Contains(
            $"the answer of {_listener.LocalEndpoint} is larger than the limit of 64 MiB", refusal.Message, StringComparison.Ordinal);
        // Sockets hold some MiB that nothing has read.
        Assert.InRange(await sending, 0, (declaresLength ? 0 : Limit) + (32 << 20));
    }

    /// <returns>The bytes that were sent before the client hung up.</returns>
    private async Task<long> Send(bool declaresLength)
    {
        using var client = await _listener.AcceptTcpClientAsync();
        var (stream, piece, sent) = (client.GetStream(), new byte[1 << 20], 0L);
        await stream.ReadAtLeastAsync(new byte[64 << 10], 1);
        var header = declaresLength ? $"Content-Length: {2 * Limit}" : "Connection: close";
        try
        {
            await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\n{header}\r\n\r\n"));
            for (; sent < 2 * Limit; sent += piece.Length)
            {
                await stream.WriteAsync(piece);
            }
        }
        catch (IOException)
        {
            // The client has seen enough.
        }

        return sent;
    }
}
