using System.Net.Sockets;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Networking;

/// <summary>Who reaches whom. Machines that are off or cut off answer nothing; a closed port refuses.</summary>
internal sealed class Network(World world)
{
    /// <summary>The address of the Service kubernetes.</summary>
    public const string ApiService = "10.32.0.1";

    private static readonly TimeSpan LongestConnect = TimeSpan.FromMinutes(2);

    private TaskCompletionSource _change = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Servers outside of the cluster, by their names.</summary>
    public Dictionary<string, IServer> Outside { get; } = [];

    /// <summary>Ends when a server or a link may have come or gone.</summary>
    public Task NextChange => _change.Task;

    public static bool Links(Computer? one, Computer? other) =>
        one == other || (one is null or { IsOn: true, IsCutOff: false } && other is null or { IsOn: true, IsCutOff: false });

    public void NoteChange()
    {
        var waiting = _change;
        _change = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        waiting.SetResult();
    }

    /// <summary>Takes the time of one packet. Its length decides which of two processes comes first.</summary>
    public Task Travel(Process process, CancellationToken ct = default) =>
        process.Sleep(TimeSpan.FromMilliseconds(world.Chance.Next(1, 12)), ct);

    /// <exception cref="SocketException">The port is closed, or nothing has answered for two minutes.</exception>
    public async Task<Route> Dial(Process client, string host, int port, CancellationToken ct)
    {
        var begun = world.Scheduler.Now;
        await Travel(client, ct);
        while (world.Scheduler.Now - begun < LongestConnect)
        {
            if (Find(client.Computer, host, port) is { } route)
            {
                return route;
            }

            await client.Sleep(1, ct);
        }

        throw new SocketException((int)SocketError.TimedOut);
    }

    /// <summary>The apiserver that a simulated program gets at an address right now; null if there is none.</summary>
    public ApiServer? ApiAt(Computer from, Uri address)
    {
        try
        {
            return Find(from, address.Host, address.Port) is { IsSilent: false, Server: ApiServer server } ? server : null;
        }
        catch (SocketException)
        {
            return null;
        }
    }

    private Route? Find(Computer? from, string host, int port)
    {
        if (Outside.TryGetValue(host, out var outside))
        {
            return Links(from, null) ? new Route(from, port, outside) : null;
        }

        if (host == ApiService)
        {
            var endpoints = world.Running<ApiServer>().Where(server => server.IsEndpoint).ToArray();
            return endpoints.Length == 0 ? throw Refused() : Find(from, world.Chance.Pick(endpoints).Computer.Address, ApiServer.Port);
        }

        var target = host is "127.0.0.1" or "localhost" ? from : world.Computers.LastOrDefault(one => one.Address == host);
        if (target is null)
        {
            throw new SocketException((int)SocketError.HostUnreachable);
        }

        if (!Links(from, target))
        {
            return null;
        }

        return target.Systemd.Daemons.FirstOrDefault(daemon => daemon.ListensOn(port)) switch
        {
            null => throw Refused(),
            Haproxy balancer => balancer.Connect(from),
            var daemon => new Route(from, port, daemon),
        };
    }

    private static SocketException Refused() => new((int)SocketError.ConnectionRefused);
}
