using System.Net;
using Daytwo.Cli.Operation;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator;
using Daytwo.Runtime;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>
/// The operator in this process, until disposed. When it loses its leadership, as on a disk that
/// stalls, it is started anew, as a cluster would do.
/// </summary>
internal sealed class RunningOperator : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpApiTransport _transport;
    private readonly ApiServerTransports _apiServers;
    private readonly Task _running;

    /// <param name="reach">Where an announced address of an apiserver really is.</param>
    /// <param name="kinds">Those that it looks after; null for all.</param>
    /// <param name="metrics">Where it serves metrics; null for nowhere.</param>
    /// <param name="elect">False for an operator that goes on however long the API is away.</param>
    public RunningOperator(
        string kubeconfig,
        string identity = "operator-1",
        TimeProvider? time = null,
        Func<Uri, Uri>? reach = null,
        KindSelection? kinds = null,
        IPEndPoint? metrics = null,
        bool elect = true)
    {
        var clock = time ?? TimeProvider.System;
        var connection = ConnectionLoader.Load(new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, clock);
        _transport = new HttpApiTransport(connection, clock);
        _apiServers = new ApiServerTransports(connection, clock);
        var options = new OperatorOptions
        {
            Identity = identity,
            LeaderElect = elect,
            Kinds = kinds ?? KindSelection.All,
            ProbeAddress = metrics,
            ConnectTo = server => _apiServers.ConnectTo(reach is null ? server : reach(server)),
        };
        _running = Run(options, clock);
    }

    /// <summary>Of the last start.</summary>
    public MetricsRegistry Metrics { get; private set; } = new();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _apiServers.Dispose();
        _transport.Dispose();
        _stop.Dispose();
    }

    private async Task Run(OperatorOptions options, TimeProvider clock)
    {
        while (await OperatorProgram.Run(
                _transport,
                "test",
                options,
                new RuntimeServices(clock, new SeededRandom(1), Metrics, NullLoggerFactory.Instance),
                _stop.Token) == HostExit.LeadershipLost)
        {
            Metrics = new MetricsRegistry();
        }
    }
}
