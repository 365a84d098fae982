namespace Daytwo.Unit.Tests.Agent.Routes;

/// <summary>A description of a cluster, as its administrator's program writes it.</summary>
internal static class RecordedText
{
    public const string Manifest =
        """
        apiVersion: v1
        kind: Namespace
        metadata: {name: daytwo-joining}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: |
            {"name":"prod","balancer":{"name":"lb","address":"10.240.0.5"},"controllers":[{"name":"c0","address":"10.240.0.10"}],
            "workers":[{"name":"w0","address":"10.240.0.20"},{"name":"w1","address":"10.240.0.21"},{"name":"w2","address":"10.240.0.22"},
            {"name":"w7","address":"10.240.0.27"}],"network":{"pods":"10.200.0.0/16","services":"10.32.0.0/24","plugin":"bridge"}}
        """;
}
