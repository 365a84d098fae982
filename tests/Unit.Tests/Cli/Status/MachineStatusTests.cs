using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status;
using Daytwo.Status.Dashboard;
using Daytwo.Status.Dashboard.Redacting;
using Daytwo.Status.Dashboard.Rendering;
using Daytwo.Status.Dashboard.Serving;
using Daytwo.Unit.Tests.Cli.Dashboard;
using Daytwo.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>What <c>daytwo status</c> and the dashboard make of machines, read from an API in memory.</summary>
public sealed class MachineStatusTests
{
    private const string Description =
        """
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: |
            {"balancer": {"name": "c0", "address": "10.0.0.10"}, "controllers": [{"name": "c0", "address": "10.0.0.10"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    private const string Nodes =
        """
        {apiVersion: v1, kind: Node, metadata: {name: w0}}
        ---
        {apiVersion: v1, kind: Node, metadata: {name: removed}}
        ---
        {apiVersion: v1, kind: Node, metadata: {name: joining}}
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: NodeClaim
        metadata: {name: joining}
        spec:
          pool: a
          joinTimeout: 5m
          offerings: [{type: m7i.large, zone: a, subnet: b, capacity: Spot, pricePerHour: '1', cpu: 1, memory: 1}]
          ec2: {region: a, subnets: [b], image: c}
        """;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("c0", Description, Concern.Cluster)]
    [InlineData("w0", Description, "Host")]
    [InlineData("w0", Nodes, Concern.Cluster)]
    public async Task Restore_that_only_a_known_worker_reports_concerns_that_worker(string host, string others, string kind)
    {
        var report = await Judge(host, epoch: 7, others);

        Assert.Equal(kind, Assert.Single(report.Concerns, concern => concern.Command == "daytwo resume").Kind);
        Assert.Equal(kind == Concern.Cluster, report.Hold is not null);
    }

    [Fact]
    public async Task Node_with_neither_Host_nor_NodeClaim_is_named() =>
        Assert.Equal(["removed"], (await Judge("w0", epoch: 0, Nodes)).UnknownNodes);

    [Theory]
    [InlineData(Description, HostRole.Worker)]
    [InlineData(Nodes, HostRole.Controller)]
    public async Task Role_is_the_described_one_or_the_report_says_that_it_is_not(string others, HostRole shown)
    {
        var report = await Judge("w0", epoch: 0, others);

        Assert.Equal(shown, Assert.Single(report.Hosts).Role);
        Assert.Equal(shown == HostRole.Controller, report.UncheckedRoles is not null);
    }

    [Fact]
    public void Description_that_was_refused_is_not_called_missing()
    {
        var refusal = new ApiError(ApiErrorKind.Forbidden, 403, "Forbidden", "eve cannot get configmaps", [], null);

        var described = DescribedHosts.Of(SampleCluster.Read(Reporting("w0", 0)).Objects.Hosts.Items, new Listed<ConfigMap>([], refusal));

        Assert.EndsWith("was not read: eve cannot get configmaps", described.Unchecked, StringComparison.Ordinal);
    }

    /// <summary>The worker has two concerns: it is silent, and has not been resumed.</summary>
    [Fact]
    public async Task Dashboard_follows_the_description()
    {
        var (api, client) = await SampleCluster.Serve(Reporting("w0", epoch: 7), Ct);
        using var served = api;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var (feed, poll) = (new ClusterFeed("prod", client, services), new Poll(TimeProvider.System, TimeSpan.FromMilliseconds(10)));
        var following = feed.Run(stop.Token);
        await poll.Until(() => feed.IsKnown, Ct);
        Assert.Contains("Roles are shown as the machines report them", Page(feed.Read()), StringComparison.Ordinal);

        await Apply(client, Description);
        await poll.Until(() => feed.Read().Objects.UncheckedRoles is null, Ct);

        foreach (var page in new[] { Page(feed.Read()), Page(Redaction.Of(feed.Read())) })
        {
            Assert.Contains("<h3>Workers", page, StringComparison.Ordinal);
            Assert.Contains("so its agent starts no task", page, StringComparison.Ordinal);
            Assert.Contains("its agent has not reported since", page, StringComparison.Ordinal);
        }

        await stop.CancelAsync();
        await following;

        static string Page(PageInput input) => PageRendering.Of(new ClusterView(input), "").ToString();
    }

    private static string Reporting(string host, long epoch) => $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: Host
        metadata: {name: {{host}} }
        status: {role: Controller, restoreEpoch: {{epoch}}, reportedAt: "2020-01-01T00:00:00Z"}
        """;

    private static Task Apply(KubernetesClient client, string yaml) =>
        new ManifestWriter(client, [Namespace.Resource.Type, ConfigMap.Resource.Type, Node.Resource.Type, Kinds.NodeClaims.Type], "test")
            .Apply(yaml, "the test's objects", Ct);

    private static async Task<StatusReport> Judge(string host, long epoch, string others)
    {
        var (api, client) = await SampleCluster.Serve(Reporting(host, epoch), Ct);
        using var served = api;
        await Apply(client, others);
        return StatusReport.Of(await StatusReader.Read(client, TimeProvider.System, Ct), SampleCluster.Now);
    }
}
