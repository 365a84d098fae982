using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Routes;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Routes;

/// <summary>The routes of w0, in a cluster with another worker, w1.</summary>
public sealed class PodRoutesTests : IAsyncLifetime
{
    private const string Present = "route replace 10.200.1.0/24 via 10.240.0.21\n";

    private readonly EmbeddedApi _api = new();
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly TestMachine _machine;
    private readonly RecordedLog _log = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly KubernetesClient _client;
    private readonly PodRoutes _routes;
    private readonly Informer<Node> _nodes;
    private readonly Informer<NodeClaim> _claims;
    private Task _informing = Task.CompletedTask;
    private bool _isClosed;

    public PodRoutesTests()
    {
        _machine = new TestMachine("w0", _clock);
        _client = new KubernetesClient(new AgentsApi(this));
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        _nodes = new Informer<Node>(_client, Node.Resource, services);
        _claims = new Informer<NodeClaim>(_client, Daytwo.Crds.Kinds.NodeClaims, services);
        var profile = new HostProfile("prod", "w0", "id", []) { Pods = "10.200.0.0/24" };
        _routes = new PodRoutes(_machine.Machine, profile, _nodes, _claims, new ClusterRecord(_client, _clock), _log);
    }

    public async ValueTask InitializeAsync()
    {
        await Write(CrdManifests.Yaml, CustomResourceDefinition.Resource.Type);
        _machine.Write(RouteFile.Path, Present);
    }

    [Fact]
    public async Task Node_with_a_text_as_address_changes_nothing()
    {
        await Describe();
        await Create(Worker("w1", "10.200.1.0/24", @"10.240.0.66\nlink delete eth0"));

        Assert.Equal(ReconcileResult.Done, await Reconcile("w1"));

        Unchanged();
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public async Task Node_with_the_range_of_another_one_changes_nothing()
    {
        await Describe();
        await Create(Worker("w1", "10.200.1.0/24", "10.240.0.21"), Worker("w2", "10.200.1.0/24", "10.240.0.22"));

        Assert.NotNull((await Reconcile("w2")).WakeAt);

        Unchanged();
        Assert.Equal(
            "Warning: Routes to pods stay as they are: w2 has 10.200.1.0/24, which belongs to the Node w1", Assert.Single(_log.Lines));
    }

    [Fact]
    public async Task Without_a_description_routes_stay_and_the_reason_is_logged_once()
    {
        await Create(Worker("w1", "10.200.1.0/24", "10.240.0.99"), Worker("w2", "10.200.2.0/24", "10.240.0.22"));

        foreach (var name in new[] { "w1", "w2", "w1" })
        {
            Assert.NotNull((await Reconcile(name)).WakeAt);
            _clock.Advance(TimeSpan.FromSeconds(60));
        }

        Unchanged();
        var logged = Assert.Single(_log.Lines);
        Assert.Contains("the cluster is not described: 'daytwo install --spec cluster.yaml'", logged, StringComparison.Ordinal);

        await Describe();
        Assert.Equal(ReconcileResult.Done, await Reconcile("w2"));
        Assert.Equal(Present + "route replace 10.200.2.0/24 via 10.240.0.22\n", _machine.Files.Read(RouteFile.Path));
    }

    /// <summary>An agent may have read the description just before it got the machine.</summary>
    [Fact]
    public async Task New_machine_is_looked_for_again_soon_and_then_from_time_to_time()
    {
        await Describe();
        await Create(Worker("w9", "10.200.9.0/24", "10.240.0.29"));

        var pauses = new List<double>();
        for (var i = 0; i < 3; i++)
        {
            pauses.Add(((await Reconcile("w9")).WakeAt!.Value - _clock.GetUtcNow()).TotalSeconds);
        }

        Assert.Equal([6, 60, 60], pauses);
    }

    /// <summary>The agent is newer than the roles in the cluster.</summary>
    [Fact]
    public async Task Agent_that_may_not_read_the_description_leaves_routes_alone()
    {
        await Describe();
        await Create(Worker("w2", "10.200.2.0/24", "10.240.0.22"));
        _isClosed = true;

        Assert.NotNull((await Reconcile("w2")).WakeAt);

        Unchanged();
        Assert.Contains("closed to this agent", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _informing;
        _stop.Dispose();
        _routes.Dispose();
        _api.Dispose();
        _machine.Dispose();
    }

    private static string Worker(string name, string range, string address) =>
        $$"""
        apiVersion: v1
        kind: Node
        metadata: {name: {{name}}}
        spec: {podCIDR: {{range}}}
        status: {addresses: [{type: InternalIP, address: "{{address}}"}]}
        """;

    private void Unchanged()
    {
        Assert.Equal(Present, _machine.Files.Read(RouteFile.Path));
        Assert.Empty(_machine.Services.Started);
    }

    private async Task Create(params string[] nodes)
    {
        await Write(string.Join("\n---\n", nodes), Node.Resource.Type);
        _informing = Task.WhenAll(_nodes.Run(_stop.Token), _claims.Run(_stop.Token));
        await _nodes.WaitForSync(CancellationToken.None);
        await _claims.WaitForSync(CancellationToken.None);
    }

    private Task Describe() => Write(RecordedText.Manifest, Namespace.Resource.Type, ConfigMap.Resource.Type);

    private async Task Write(string manifest, params ResourceType[] types) =>
        await new ManifestWriter(_client, types, "test").Apply(manifest, "a test", CancellationToken.None);

    private async Task<ReconcileResult> Reconcile(string name) =>
        await _routes.Reconcile(new ReconcileContext(new ObjectKey("", name), 0), CancellationToken.None);

    /// <summary>The API as agents see it, which may be closed to them in part.</summary>
    private sealed class AgentsApi(PodRoutesTests test) : IApiTransport
    {
        private readonly EmbeddedApiTransport _inner = new(test._api);
        private readonly CannedApi _refusal = new(_ => CannedApi.Refusal(403, "Forbidden"));

        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) =>
            test._isClosed && request.Path.Contains(JoinOrder.Namespace, StringComparison.Ordinal)
                ? _refusal.Send(request, ct)
                : _inner.Send(request, ct);
    }
}
