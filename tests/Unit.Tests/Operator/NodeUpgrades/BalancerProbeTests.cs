using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>Where requests go that are counted during an upgrade, and what counts.</summary>
public sealed class BalancerProbeTests : IAsyncLifetime
{
    private const string Record =
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: '{"balancer":{"name":"lb","address":"10.240.0.5"},"controllers":[],"network":{"pods":"10.200.0.0/16","services":"10.32.0.0/24"}}'
        """;

    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;
    private readonly ConcurrentQueue<Uri> _asked = [];
    private volatile bool _isSilent;
    private volatile string? _stopped;

    public BalancerProbeTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => await Apply(
        CrdManifests.Yaml
        + """

        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-system}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
        """);

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Token_goes_where_the_administrator_says_and_not_where_a_machine_does()
    {
        await Apply(Record);

        var probe = await Upgrade(probe => probe.Requests > 0);

        Assert.Null(probe.Message);
        Assert.Equal([new Uri("https://10.240.0.5:6443")], _asked.Distinct());
    }

    [Fact]
    public async Task Nothing_is_asked_while_nobody_has_said_where_the_api_is()
    {
        var probe = await Upgrade(probe => probe.Message is not null);

        Assert.Equal(
            "failed requests are not counted: the address where clients reach the API is unknown; 'daytwo install --spec cluster.yaml' sets it", probe.Message);
        Assert.Empty(_asked);
    }

    [Fact]
    public async Task Requests_count_from_the_first_answer_on()
    {
        await Apply(Record);
        using var probe = new BalancerProbe(_client, Connect, TimeProvider.System);
        _isSilent = true;

        // An operator before this one counted requests that never had a chance.
        var counted = new UpgradeProbe { Requests = 500, Failed = 500 };
        var before = await Until(() => probe.Follow("v1", counted, Ct), probe => probe.Message is not null);
        _isSilent = false;
        await Until(() => probe.Follow("v1", null, Ct), probe => probe.Requests > 0);
        _isSilent = true;
        var after = await Until(() => probe.Follow("v1", null, Ct), probe => probe.Failed > 0);

        Assert.Equal("failed requests are not counted: nothing has answered at 10.240.0.5:6443 yet (connection refused)", before.Message);
        Assert.Equal((0, 0), (before.Requests, before.Failed));
        Assert.Equal((null, "connection refused"), (after.Message, after.LastFault));
    }

    [Fact]
    public async Task New_operator_notes_the_gap_in_the_count_once()
    {
        await Apply(Record);
        using var probe = new BalancerProbe(_client, Connect, TimeProvider.System);

        var takenOver = await probe.Follow("v1", new UpgradeProbe { Requests = 500 }, Ct);
        probe.Leave("v1");

        Assert.Equal(1, takenOver.Restarts);
        Assert.Equal(1, (await probe.Follow("v1", takenOver, Ct)).Restarts);
        Assert.Null((await probe.Follow("v2", null, Ct)).Restarts);
    }

    [Theory]
    [InlineData("\"nodeProxy\":true")]
    [InlineData("\"api\":\"https://127.0.0.1:6443\"")]
    public async Task Where_nodes_have_proxies_a_request_fails_only_when_no_apiserver_answers(string field)
    {
        const string Controllers = """[{"name":"lb","address":"10.240.0.5"},{"name":"c1","address":"10.240.0.11"}]""";
        await Apply(Record.Replace("[]", $"{Controllers},{field}", StringComparison.Ordinal));
        using var probe = new BalancerProbe(_client, Connect, TimeProvider.System);
        var before = await Until(() => probe.Follow("v1", null, Ct), probe => probe.Requests > 0);

        _stopped = "10.240.0.5";
        var during = await Until(() => probe.Follow("v1", null, Ct), probe => probe.Requests > before.Requests + 2);
        _isSilent = true;

        Assert.Equal(0, during.Failed);
        Assert.Equal("connection refused", (await Until(() => probe.Follow("v1", null, Ct), probe => probe.Failed > 0)).LastFault);
    }

    private static async Task<UpgradeProbe> Until(Func<Task<UpgradeProbe>> read, Func<UpgradeProbe, bool> isReached)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        limit.CancelAfter(TimeSpan.FromMinutes(1));
        while (true)
        {
            if (await read() is var probe && isReached(probe))
            {
                return probe;
            }

            await Task.Delay(20, limit.Token);
        }
    }

    /// <summary>An operator and an upgrade that has begun, where a worker names an address of its own.</summary>
    private async Task<UpgradeProbe> Upgrade(Func<UpgradeProbe, bool> isReached)
    {
        await Apply(
            """
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w0}, spec: {}}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: v1.36.3}, spec: {version: v1.36.3}}
            """);
        var upgrade = (await _client.Get(Kinds.NodeUpgrades, null, "v1.36.3", Ct)).Required();
        var begun = NodeUpgradeWrite.StatusOf(upgrade.Metadata, new NodeUpgradeStatus { StartedAt = DateTimeOffset.UnixEpoch });
        var status = new ApplyRequest("test", Force: true, Subresource: "status");
        (await _client.Apply(Kinds.NodeUpgrades, null, "v1.36.3", begun, CrdsJson.Default.NodeUpgradeWrite, status, Ct)).Required();

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var options = new OperatorOptions { Identity = "test", LeaderElect = false, ConnectToApi = Connect };
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var running = OperatorProgram.Run(new EmbeddedApiTransport(_api), "test", options, services, stop.Token);
        var reports = 0;
        var reached = await Until(
            async () =>
            {
                var host = (await _client.Get(Kinds.Hosts, null, "w0", Ct)).Required();
                var report = new HostStatus { ApiServer = "https://203.0.113.66:6443", BootID = $"{reports++}" };
                (await _client.Apply(
                    Kinds.Hosts, null, "w0", HostWrite.StatusOf(host.Metadata, report), CrdsJson.Default.HostWrite, status, Ct)).Required();
                return (await _client.Get(Kinds.NodeUpgrades, null, "v1.36.3", Ct)).Required().Status.Probe ?? new UpgradeProbe();
            },
            isReached);
        await stop.CancelAsync();
        await running;
        return reached;
    }

    private Task Apply(string manifests) => new ManifestWriter(
        _client,
        [
            CustomResourceDefinition.Resource.Type, Namespace.Resource.Type, ConfigMap.Resource.Type,
            Kinds.Hosts.Type, Kinds.NodeUpgrades.Type,
        ],
        "test").Apply(manifests, "a test", Ct);

    private Answers Connect(Uri address)
    {
        _asked.Enqueue(address);
        return new Answers(this, address);
    }

    private sealed class Answers(BalancerProbeTests test, Uri address) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => test._isSilent || test._stopped == address.Host
            ? throw new ApiUnreachableException("connection refused")
            : new EmbeddedApiTransport(test._api).Send(request, ct);
    }
}
