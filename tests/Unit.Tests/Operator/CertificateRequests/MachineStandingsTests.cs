using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.CertificateRequests;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.CertificateRequests;

public sealed class MachineStandingsTests
{
    [Theory]
    [InlineData("w1", "renew", "Running", false, true), InlineData("w1", "renew", "Succeeded", true, false)]
    [InlineData("w2", "restart", "Running", false, false)]
    public async Task Machine_stands_as_its_own_objects_say(string name, string task, string state, bool isUnexpected, bool renews)
    {
        var one = $$$"""{"metadata":{"name":"w1"},"spec":{"{{{task}}}":{}},"status":{"address":"10.0.0.7","state":"{{{state}}}"}}""";
        var client = new KubernetesClient(new CannedApi(request => request.Path switch
        {
            var path when path.Contains("watch=", StringComparison.Ordinal) => CannedApi.Refusal(422, "Invalid"),
            var path when path.EndsWith("/w2", StringComparison.Ordinal) || path.Contains("configmaps", StringComparison.Ordinal) =>
                CannedApi.Refusal(404, "NotFound"),
            _ => (200, $$"""{"metadata": {"resourceVersion": "1"}, "items": [{{one}}]}"""),
        }));
        var services = new RuntimeServices(new FakeTimeProvider(), new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var nodes = new Informer<Node>(client, Node.Resource, services);
        var claims = new Informer<NodeClaim>(client, Kinds.NodeClaims, services);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var following = Task.WhenAll(nodes.Run(stop.Token), claims.Run(stop.Token));
        await Task.WhenAll(nodes.WaitForSync(stop.Token), claims.WaitForSync(stop.Token));

        var standing = await new MachineStandings(client, nodes, claims).Read(name, isUnexpected ? new(null, []) : null, stop.Token);

        await stop.CancelAsync();
        await following;
        Assert.Equal((name == "w1", name == "w1", renews), (standing.HasHost, standing.HasNode, standing.IsRenewing));
        Assert.Equal(name == "w1" && !isUnexpected ? "10.0.0.7" : null, standing.Claimed?.Address);
    }
}
