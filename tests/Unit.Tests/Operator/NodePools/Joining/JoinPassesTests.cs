using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.NodePools.Joining;

public sealed class JoinPassesTests
{
    /// <summary>Then no machine may join either: nothing was created.</summary>
    [Fact]
    public async Task Without_a_description_of_the_cluster_the_way_to_write_it_is_named()
    {
        var api = new CannedApi(_ => CannedApi.Refusal(404, "NotFound"));
        var client = new KubernetesClient(api);
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var passes = new JoinPasses(client, new Informer<Host>(client, Kinds.Hosts, services), "daytwo-system", services.Time);
        var claim = new NodeClaim { Metadata = new ObjectMeta { Name = "pool-a" } };

        var refused = await Assert.ThrowsAsync<JoinException>(
            () => passes.UserData(claim, new InstanceAttempt { Number = 1 }, TestContext.Current.CancellationToken));

        Assert.Equal("the API's address for new machines is missing: run 'daytwo install --spec cluster.yaml'", refused.Message);
        Assert.All(api.Requests, request => Assert.Equal("GET", request.Method));
    }
}
