using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Platforms;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Reads through the balancer while machines are upgraded, as everybody else does, and counts what fails.</summary>
/// <remarks>
/// The requests carry the operator's token, so they go only where the administrator says that the API is. What machines report about that
/// is not asked. Requests count from the first answer on: an address that never answers from here says nothing about the upgrade.
/// </remarks>
/// <param name="client">Reads where the API is.</param>
/// <param name="connect">Connects to that address, if the server there proves to be the API.</param>
internal sealed class BalancerProbe(KubernetesClient client, Func<Uri, IApiTransport> connect, TimeProvider time) : IDisposable
{
    private const string NotCounted = "failed requests are not counted: ";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly HashSet<string> _followed = [];
    private CancellationTokenSource? _stop;
    private string? _name;
    private UpgradeProbe _counted = new();
    private long _answeredAt;

    /// <summary>Counts for an upgrade from now on, if it does not yet.</summary>
    /// <param name="before">What an earlier operator counted.</param>
    public async Task<UpgradeProbe> Follow(string name, UpgradeProbe? before, CancellationToken ct)
    {
        lock (_lock)
        {
            if (_name == name)
            {
                return _counted;
            }
        }

        var counted = before?.Requests > before?.Failed ? before with { Message = null } : new UpgradeProbe();
        var (addresses, trouble) = await FindApi(ct);
        if (addresses.Length == 0)
        {
            return counted with { Message = NotCounted + trouble };
        }

        lock (_lock)
        {
            if (_followed.Add(name) && counted.Requests > 0)
            {
                counted = counted with { Restarts = (counted.Restarts ?? 0) + 1 };
            }

            _stop?.Cancel();
            _stop = new CancellationTokenSource();
            (_name, _counted, _answeredAt) = (name, counted, time.GetTimestamp());
            _ = Run(new KubernetesClient(new FirstReachable([.. addresses.Select(connect)])), name, addresses[0], _stop.Token);
            return _counted;
        }
    }

    /// <summary>The upgrade is over.</summary>
    public void Leave(string name)
    {
        lock (_lock)
        {
            if (_name == name)
            {
                _stop?.Cancel();
                _name = null;
            }
        }
    }

    public void Dispose()
    {
        _stop?.Cancel();
        _stop?.Dispose();
    }

    /// <returns>Where clients reach the API; or why nobody knows.</returns>
    private async Task<(Uri[] Addresses, string? Trouble)> FindApi(CancellationToken ct)
    {
        try
        {
            if (await RecordedCluster.Read(client, ct) is not { } cluster)
            {
                return ([], "the address where clients reach the API is unknown; 'daytwo install --spec cluster.yaml' sets it");
            }

            if (!Uri.TryCreate(cluster.Server, UriKind.Absolute, out var address) || address.Scheme != Uri.UriSchemeHttps)
            {
                return ([], $"'{cluster.Server}' in the ConfigMap {JoinOrder.Namespace}/{JoinOrder.Cluster} is not an https address");
            }

            // A pod does not reach the proxy on 127.0.0.1 of its node, so the probe does what that proxy does.
            Uri[] apiServers = [.. cluster.Controllers.Select(controller => new UriBuilder(address) { Host = controller.Address }.Uri)];
            var hasNoBalancer = address.IsLoopback || (cluster.NodeProxy && apiServers.Contains(address));
            return (hasNoBalancer ? apiServers : [address], null);
        }
        catch (Exception e) when (e is HostException or ApiErrorException)
        {
            return ([], e.Message);
        }
    }

    private async Task Run(KubernetesClient api, string name, Uri address, CancellationToken ct)
    {
        try
        {
            while (true)
            {
                await Task.Delay(Interval, time, ct);
                // One that hangs must not keep the others from being sent.
                _ = Send(api, name, address, ct);
            }
        }
        catch (OperationCanceledException)
        {
            // The upgrade is over.
        }
    }

    private async Task Send(KubernetesClient api, string name, Uri address, CancellationToken ct)
    {
        using var deadline = new TimeLimit(Timeout, ct);
        try
        {
            var answer = await api.List(Kinds.NodeUpgrades, new ListRequest { Limit = 1 }, deadline.Token);
            Count(name, address, answer.Error is { Kind: not ApiErrorKind.Forbidden } error ? error.ToString() : null);
        }
        catch (IOException e)
        {
            Count(name, address, e.Message);
        }
        catch (OperationCanceledException)
        {
            if (!ct.IsCancellationRequested)
            {
                Count(name, address, $"no answer within {Timeout.TotalSeconds:0} s");
            }
        }
    }

    private void Count(string name, Uri address, string? fault)
    {
        lock (_lock)
        {
            if (_name != name)
            {
                return;
            }

            if (fault is not null && _counted.Requests == _counted.Failed)
            {
                _counted = _counted with { Message = $"{NotCounted}nothing has answered at {address.Authority} yet ({fault})" };
                return;
            }

            var gap = TimeSpan.FromMilliseconds(Math.Ceiling(time.GetElapsedTime(_answeredAt).TotalMilliseconds));
            _counted = _counted with
            {
                Requests = _counted.Requests + 1,
                Failed = _counted.Failed + (fault is null ? 0 : 1),
                LastFault = fault ?? _counted.LastFault,
                LongestGap = _counted.LongestGap > gap ? _counted.LongestGap : gap,
                Message = null,
            };
            _answeredAt = fault is null ? time.GetTimestamp() : _answeredAt;
        }
    }

    /// <summary>Sends a request to one server after the other, until one can be reached.</summary>
    private sealed class FirstReachable(IApiTransport[] servers) : IApiTransport
    {
        private int _preferred;

        public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            var first = _preferred;
            for (var tried = 0; ; tried++)
            {
                var next = (first + tried) % servers.Length;
                try
                {
                    return await servers[next].Send(request, ct);
                }
                catch (ApiUnreachableException) when (tried + 1 < servers.Length)
                {
                    _preferred = next + 1;
                }
            }
        }
    }
}
