using System.Net;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Bench.Pools;

/// <summary>A NodePool with all that it needs to be Ready, and an imitation of EC2 to start its machines.</summary>
internal sealed class BenchPool(Ec2Model model, Ec2Endpoint cloud) : IAsyncDisposable
{
    public const string Name = "general";

    private const string Controller =
        """
        {"status": {"role": "Controller",
         "programs": [{"name": "kube-apiserver", "unit": "kube-apiserver.service", "version": "1.36.3"}]}}
        """;

    /// <summary>How many machines EC2 was asked for.</summary>
    public int Launched => model.Instances.Count;

    public static async Task<BenchPool> Create(KubectlTool kubectl, CancellationToken ct)
    {
        var model = new Ec2Model([new LocalSubnet("subnet-a", "a", IPNetwork.Parse("10.0.0.0/20"))], TimeProvider.System);
        var cloud = new Ec2Endpoint(new IPEndPoint(IPAddress.Loopback, 0), model, TimeProvider.System, NullLoggerFactory.Instance);
        await cloud.Start(ct);
        await kubectl.Apply(Objects(cloud.Address.GetLeftPart(UriPartial.Authority)), ct);
        await kubectl.Run(["patch", "host", "c0", "--subresource=status", "--type=merge", "-p", Controller], ct);
        return new BenchPool(model, cloud);
    }

    public ValueTask DisposeAsync() => cloud.DisposeAsync();

    private static string Objects(string endpoint) =>
        $$"""
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining} }
        ---
        {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: daytwo-joining}, data: {ca.crt: authority} }
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          pods: 10.200.0.0/16
          cluster.yaml: |
            {"balancer": {"name": "lb", "address": "10.0.0.1"}, "controllers": [{"name": "c0", "address": "10.0.0.2"}],
            "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"} }
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: ec2, namespace: daytwo-system}, stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b} }
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: Host
        metadata: {name: c0}
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: NodePool
        metadata: {name: {{Name}} }
        spec:
          max: 100
          instances: {types: [m7i.xlarge]}
          ec2: {region: local, endpoint: "{{endpoint}}", credentialsSecret: {name: ec2}, subnets: [subnet-a], image: ami-1}
        """;
}
