using System.Net;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

/// <summary>A model of EC2 at an address, and the real client.</summary>
internal sealed class ServedCloud : IAsyncDisposable
{
    private ServedCloud(Ec2Endpoint endpoint)
    {
        Endpoint = endpoint;
        Client = new Ec2Cloud(new AwsSettings { Region = "us-east-1", Endpoint = endpoint.Address, Key = new AwsKey("key", "secret") });
    }

    public Ec2Endpoint Endpoint { get; }

    public Ec2Cloud Client { get; }

    public static async Task<ServedCloud> Start(Ec2Model model, TimeProvider time, IMachineRoom? room = null)
    {
        var endpoint = new Ec2Endpoint(new IPEndPoint(IPAddress.Loopback, 0), model, time, NullLoggerFactory.Instance, room);
        await endpoint.Start(default);
        return new ServedCloud(endpoint);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await Endpoint.DisposeAsync();
    }
}
