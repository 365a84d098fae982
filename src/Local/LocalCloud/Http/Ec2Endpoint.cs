using System.Net;
using Daytwo.Cloud.Notices;
using Daytwo.Runtime.Connections;
using Microsoft.Extensions.Logging;

namespace Daytwo.LocalCloud.Http;

/// <summary>Serves an <see cref="Ec2Model"/> as EC2 serves itself, over plain HTTP. It accepts any credentials.</summary>
internal sealed class Ec2Endpoint : IAsyncDisposable
{
    private readonly BareServer _server;
    private readonly AwsApplication _application;
    private readonly RoomFollower? _follower;
    private readonly TimeProvider _time;
    private ITimer? _timer;

    /// <param name="room">Provides machines for the instances; null for none.</param>
    public Ec2Endpoint(IPEndPoint address, Ec2Model model, TimeProvider time, ILoggerFactory loggers, IMachineRoom? room = null)
    {
        _server = new BareServer(address, loggers);
        _follower = room is null ? null : new RoomFollower(model, room, loggers.CreateLogger<RoomFollower>());
        _application = new AwsApplication(
            new Ec2Actions(model),
            new Dictionary<string, IService>
            {
                ["AmazonSQS"] = new SqsActions(model, time),
                ["AWSPriceListService"] = new PriceActions(model),
            },
            () => _follower?.Follow());
        _time = time;
    }

    /// <summary>Where it listens, such as <c>http://127.0.0.1:8080</c>; the port chosen when 0 was asked for. Known once started.</summary>
    public Uri Address => new(_server.Address);

    /// <summary>A queue with the events of the instances, for <see cref="SqsNotices"/>.</summary>
    public Uri Queue => new(Address, "/notices");

    public async Task Start(CancellationToken ct)
    {
        await _server.Start(_application, ct);

        // Interrupted instances end without a request.
        _timer = _time.CreateTimer(_ => _follower?.Follow(), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
    }

    /// <summary>Also removes the machines of all instances.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_timer is not null)
        {
            await _timer.DisposeAsync();
        }

        await _server.DisposeAsync();
        if (_follower is not null)
        {
            await _follower.DisposeAsync();
        }
    }
}
