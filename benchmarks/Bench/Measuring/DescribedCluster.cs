using System.Text.Json.Nodes;
using Daytwo.Kubernetes;

namespace Daytwo.Bench.Measuring;

/// <summary>What <c>daytwo install --spec</c> would store for pretended machines: c0 is the control plane, the rest are workers.</summary>
internal static class DescribedCluster
{
    private const string Description =
        """
        {"balancer": {"name": "c0", "address": "127.0.0.1"}, "controllers": [{"name": "c0", "address": "127.0.0.1"}],
         "api": "none", "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    /// <remarks>The description has no address of the API, so an upgrade sends no requests of its own to it.</remarks>
    public static async Task Write(KubernetesClient client, CancellationToken ct)
    {
        await client.CreateJson("", "v1", "namespaces", "Namespace", null, """{"metadata": {"name": "daytwo-joining"}}""", ct);
        var map = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = "cluster" },
            ["data"] = new JsonObject { ["cluster.yaml"] = Description },
        };
        await client.CreateJson("", "v1", "configmaps", "ConfigMap", "daytwo-joining", map.ToJsonString(), ct);
    }
}
