using Daytwo.Agent.Procedures.Description;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class DeprecatedApiTests
{
    /// <summary>As a kube-apiserver v1.36 reports it.</summary>
    private const string Metrics = """
        # TYPE apiserver_requested_deprecated_apis gauge
        apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
        apiserver_requested_deprecated_apis{group="networking.k8s.io",removed_release="1.37",resource="ipaddresses",subresource="",version="v1beta1"} 1
        apiserver_requested_deprecated_apis{group="networking.k8s.io",removed_release="1.37",resource="ipaddresses",subresource="status",version="v1beta1"} 1
        apiserver_request_total{code="200"} 7
        """;

    [Fact]
    public async Task Only_what_a_release_removes_is_reported()
    {
        var api = Assert.Single(await DeprecationMetrics.Parse(new StringReader(Metrics), CancellationToken.None));

        Assert.Equal(("networking.k8s.io/v1beta1/ipaddresses", "1.37"), (api.Name, api.RemovedIn));
    }
}
