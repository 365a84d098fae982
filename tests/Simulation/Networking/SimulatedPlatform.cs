using System.Net;
using System.Net.Security;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Platforms;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Networking;

/// <summary>Gives code of Daytwo the clock, the network and the signals of the simulated process that runs it.</summary>
internal sealed class SimulatedPlatform : Platform
{
    public override TimeProvider Time => Process.Current;

    public override HttpMessageHandler HttpHandler(SocketsHttpHandler settings) =>
        new HttpConnections(Process.Current, settings, Timeout.InfiniteTimeSpan);

    public override HttpClient HttpClient(SocketsHttpHandler settings, TimeSpan timeout) =>
        new(new HttpConnections(Process.Current, settings, timeout)) { Timeout = Timeout.InfiniteTimeSpan };

    public override async Task<Stream> Connect(EndPoint target, CancellationToken ct) => new TlsGreeting(await Dial(target, ct));

    /// <summary>Real handshakes would take a quarter of a run's time.</summary>
    public override async Task<X509Certificate2?> ServedCertificate(
        EndPoint server, SslClientAuthenticationOptions options, CancellationToken ct)
    {
        var route = await Dial(server, ct);
        await route.Pass(Process.Current, ct);
        return route.Server.Certificates(route.Port).FirstOrDefault() is { } shown ? new X509Certificate2(shown) : null;
    }

    public override IDisposable OnSignal(PosixSignal signal, Action<PosixSignalContext> handle)
    {
        var handlers = Process.Current.Handlers;
        handlers[signal] = handle;
        return new Registration(() => handlers.Remove(signal));
    }

    public override void ReleaseMemory()
    {
        // All simulated processes share one heap.
    }

    private static Task<Route> Dial(EndPoint target, CancellationToken ct)
    {
        var (host, port) = target is DnsEndPoint named ? (named.Host, named.Port) : Parts((IPEndPoint)target);
        return Process.Current.World.Network.Dial(Process.Current, host, port, ct);

        static (string, int) Parts(IPEndPoint address) => (address.Address.ToString(), address.Port);
    }

    private sealed class Registration(Action remove) : IDisposable
    {
        public void Dispose() => remove();
    }
}
