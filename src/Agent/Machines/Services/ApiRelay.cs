using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Services;

/// <summary>
/// Takes the connections of an apiserver that is stopped, and passes them on to another one. A balancer that only checks whether the port
/// is open sends clients here for seconds after that.
/// </summary>
/// <remarks>
/// Guarantee: the port is free again when this is disposed; what was connected by then stays connected. Only bytes pass: clients and
/// apiserver check each other's certificates as always. Relays that run on several machines at once pass no connection round in a circle.
/// </remarks>
internal sealed class ApiRelay : IAsyncDisposable
{
    /// <summary>Anyone who reaches the API can connect, and each connection takes two sockets and two buffers of the agent.</summary>
    private const int MaxConnections = 4096;

    private const int BufferSize = 8 << 10;

    /// <summary>
    /// A TLS client speaks first, and its first bytes end with a random number. So they tell its connection from all others.
    /// </summary>
    internal const int OpeningLength = 43;

    /// <summary>An apiserver waits as long for a handshake.</summary>
    private static readonly TimeSpan OpeningLimit = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan BindInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(1);

    private readonly IPEndPoint _address;
    private readonly IReadOnlyList<IPEndPoint> _others;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<string, bool> _openings = new(StringComparer.Ordinal);
    private readonly Task _listening;
    private int _freePlaces;

    private ApiRelay(IPEndPoint address, IReadOnlyList<IPEndPoint> others, TimeProvider time, int maxConnections)
    {
        _freePlaces = maxConnections;
        _address = address;
        _others = others;
        _time = time;
        _listening = Listen(_stop.Token);
    }

    /// <summary>Listens as soon as the apiserver of this machine no longer does.</summary>
    /// <returns>Null when the balancer needs none, or etcd, which runs beside each apiserver, knows no other machine.</returns>
    public static async Task<ApiRelay?> Start(MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        var flags = ClusterProcesses.FlagsOf("kube-apiserver", files) ?? new Dictionary<string, string>();
        // A relay would answer /readyz, and draw clients to an apiserver that is still starting.
        if (ApiShutdown.IsDelayed(flags))
        {
            return null;
        }

        var port = int.Parse(flags.GetValueOrDefault("secure-port") ?? "6443", CultureInfo.InvariantCulture);
        var listens = IPAddress.TryParse(flags.GetValueOrDefault("bind-address"), out var given) ? given : IPAddress.Any;
        try
        {
            var peers = await LocalMember.Use(files, time, member => member.Peers(ct));
            var others = await OtherMachines(peers, ct);
            return others.Length == 0
                ? null
                : Start(new IPEndPoint(listens, port), [.. others.Select(other => new IPEndPoint(other, port))], time, Places(files));
        }
        catch (HostException)
        {
            // A restart is often the cure for what keeps etcd or its certificates from working.
            return null;
        }
    }

    /// <param name="address">Where the apiserver listens.</param>
    /// <param name="others">Other apiservers, tried in this order.</param>
    internal static ApiRelay Start(
        IPEndPoint address, IReadOnlyList<IPEndPoint> others, TimeProvider time, int maxConnections = MaxConnections) =>
        new(address, others, time, maxConnections);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _listening;
        _stop.Dispose();
    }

    /// <summary>Over ssh a process may open only 1,024 files. Half of them are left to the restart that this relay serves.</summary>
    internal static int Places(MachineFiles files)
    {
        const string Row = "Max open files";
        var line = ProcessTable.Text(files.Locate("/proc/self/limits")).Split('\n')
            .FirstOrDefault(one => one.StartsWith(Row, StringComparison.Ordinal));
        var softLimit = line?[Row.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries).FirstOrDefault();
        return int.TryParse(softLimit, CultureInfo.InvariantCulture, out var limit) ? Math.Min(MaxConnections, limit / 4) : MaxConnections;
    }

    private static async Task<IPAddress[]> OtherMachines(IEnumerable<string> peers, CancellationToken ct)
    {
        var own = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(card => card.GetIPProperties().UnicastAddresses)
            .Select(address => address.Address)
            .ToHashSet();
        List<IPAddress> found = [];
        foreach (var host in peers.Select(peer => new Uri(peer).IdnHost).Distinct())
        {
            try
            {
                found.AddRange(await Dns.GetHostAddressesAsync(host, ct));
            }
            catch (SocketException)
            {
                // A name that nobody knows belongs to no machine that could help.
            }
        }

        return [.. found.Where(address => !own.Contains(address) && !IPAddress.IsLoopback(address))];
    }

    private async Task Listen(CancellationToken stop)
    {
        try
        {
            using var listener = await Bind(stop);
            while (true)
            {
                _ = Serve(await listener.AcceptAsync(stop));
            }
        }
        catch (OperationCanceledException)
        {
            // The apiserver is about to start.
        }
    }

    private async Task<Socket> Bind(CancellationToken stop)
    {
        var everywhere = _address.Address.Equals(IPAddress.Any) && Socket.OSSupportsIPv6;
        while (true)
        {
            // An apiserver that listens on 0.0.0.0 takes IPv6 as well.
            var listener = everywhere
                ? new Socket(AddressFamily.InterNetworkV6, SocketType.Stream, ProtocolType.Tcp) { DualMode = true }
                : new Socket(_address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                listener.Bind(everywhere ? new IPEndPoint(IPAddress.IPv6Any, _address.Port) : _address);
                listener.Listen();
                return listener;
            }
            catch (SocketException)
            {
                listener.Dispose();
                await Task.Delay(BindInterval, _time, stop);
            }
        }
    }

    /// <summary>A connection above the limit is closed at once. Its client tries again, as it would without a relay.</summary>
    private async Task Serve(Socket client)
    {
        try
        {
            if (Interlocked.Decrement(ref _freePlaces) >= 0)
            {
                await PassOnce(client);
            }
        }
        finally
        {
            Interlocked.Increment(ref _freePlaces);
            client.Dispose();
        }
    }

    /// <summary>A connection that this relay is passing on already has come back through another relay, and is closed.</summary>
    private async Task PassOnce(Socket client)
    {
        client.NoDelay = true;
        using var from = new NetworkStream(client, ownsSocket: true);
        if (await ReadOpening(from) is not { } opening || !_openings.TryAdd(Convert.ToHexString(opening), true))
        {
            return;
        }

        try
        {
            await Pass(from, opening);
        }
        finally
        {
            _openings.TryRemove(Convert.ToHexString(opening), out _);
        }
    }

    /// <returns>Null when the client says nothing, as a balancer that checks the port.</returns>
    private async Task<byte[]?> ReadOpening(NetworkStream from)
    {
        var opening = new byte[OpeningLength];
        using var limit = new CancellationTokenSource(OpeningLimit, _time);
        try
        {
            await from.ReadExactlyAsync(opening, limit.Token);
            return opening;
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            return null;
        }
    }

    private async Task Pass(NetworkStream from, byte[] opening)
    {
        foreach (var other in _others)
        {
            using var server = new Socket(other.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            using var limit = new CancellationTokenSource(ConnectLimit, _time);
            try
            {
                await server.ConnectAsync(other, limit.Token);
                await server.SendAsync(opening, limit.Token);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                continue;
            }

            using var to = new NetworkStream(server);
            await Task.WhenAny(from.CopyToAsync(to, BufferSize), to.CopyToAsync(from, BufferSize));
            return;
        }
    }
}
