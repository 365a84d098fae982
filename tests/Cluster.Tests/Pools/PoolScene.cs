using System.Net;
using System.Text.Json.Nodes;
using Daytwo.Cloud;
using Daytwo.Cluster.Tests.Kubernetes;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Daytwo.LocalCluster.Servers;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cluster.Tests.Pools;

/// <summary>A real control plane with its scheduler, the operator, and an EC2 whose instances register Nodes but run nothing.</summary>
internal sealed class PoolScene : IAsyncDisposable
{
    private const string Description =
        """
        {apiVersion: v1, kind: Secret, metadata: {name: ec2, namespace: daytwo-system}, stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b}}
        ---
        {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: c0}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          pods: 10.200.0.0/16
          cluster.yaml: |
            {"balancer": {"name": "lb", "address": "10.0.0.250"}, "controllers": [{"name": "c0", "address": "10.0.0.251"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    private const string Report = """{"status": {"programs": [{"name": "kube-apiserver", "unit": "kube-apiserver.service", "version": "1.36.3"}]}}""";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(15);

    private readonly LocalControlPlane _plane;
    private readonly HttpApiTransport _transport;
    private readonly Ec2Endpoint _endpoint;

    /// <summary>When each Node last said that it is Ready.</summary>
    private readonly Dictionary<string, DateTimeOffset> _nodes = [];

    private RunningOperator? _operator;

    private PoolScene(LocalControlPlane plane)
    {
        _plane = plane;
        _transport = new HttpApiTransport(ConnectedApi.Connection(plane.ApiServers[0].Kubeconfig), TimeProvider.System);
        _endpoint = new Ec2Endpoint(new IPEndPoint(IPAddress.Loopback, 0), Ec2, TimeProvider.System, NullLoggerFactory.Instance);
        (Client, Kubectl) = (new KubernetesClient(_transport), new Kubectl(plane.ApiServers[0]));
    }

    /// <summary>The control plane is in the first subnet.</summary>
    public Ec2Model Ec2 { get; } =
        new([new("subnet-a", "a", IPNetwork.Parse("10.0.0.0/24")), new("subnet-b", "b", IPNetwork.Parse("10.0.1.0/24"))], TimeProvider.System);

    public KubernetesClient Client { get; }

    public Kubectl Kubectl { get; }

    /// <summary>The fields of <c>spec.ec2</c> that all pools have.</summary>
    public string Access =>
        $"region: local, endpoint: '{_endpoint.Address.GetLeftPart(UriPartial.Authority)}', credentialsSecret: {{name: ec2}}, image: ami-1, subnets: [subnet-a, subnet-b]";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<PoolScene> Start()
    {
        Array.ForEach(["etcd", "kubectl", "kube-apiserver", "kube-controller-manager", "kube-scheduler"], name => Programs.Require(name));
        var scene = new PoolScene(await LocalControlPlane.Start(Programs.Catalog, 1, TimeProvider.System, Ct));
        await scene._endpoint.Start(Ct);
        await scene.Kubectl.Succeeds("apply", "--server-side", "-k", Repository.Path("config", "default"));
        await scene.Kubectl.Succeeds("-n", "daytwo-system", "delete", "deployments", "--all");
        await scene.Kubectl.Succeeds("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
        await scene.Apply(Description);
        await scene.Kubectl.Succeeds("patch", "host", "c0", "--subresource=status", "--type=merge", "-p", Report);
        scene._operator = new RunningOperator(scene._plane.ApiServers[0].Kubeconfig);
        return scene;
    }

    public async Task Apply(string yaml)
    {
        var file = Path.Combine(_plane.Folder, "applied.yaml");
        await File.WriteAllTextAsync(file, yaml, Ct);
        await Kubectl.Succeeds("apply", "--server-side", "--validate=false", "-f", file);
    }

    public async Task<IReadOnlyList<NodeClaim>> Claims() =>
        (await Client.List(Kinds.NodeClaims, new ListRequest(), Ct)).Required().Readable;

    /// <summary>Plays the kubelets until something holds.</summary>
    public async Task Until(Func<Task<bool>> holds)
    {
        var begun = TimeProvider.System.GetTimestamp();
        while (!await holds())
        {
            if (TimeProvider.System.GetElapsedTime(begun) > Limit)
            {
                Assert.Fail(await Kubectl.Succeeds("get", "nodepools,nodeclaims,pods", "-A", "-o", "wide"));
            }

            var running = Ec2.Instances.Where(one => one.State == InstanceState.Running).Select(one => one.Id).ToArray();
            foreach (var claim in (await Claims()).Where(claim => running.Contains(claim.Status.InstanceID)))
            {
                await Live(claim);
            }

            await Task.Delay(TimeSpan.FromSeconds(1), Ct);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await (_operator?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _endpoint.DisposeAsync();
        _transport.Dispose();
        await _plane.DisposeAsync();
    }

    private async Task Live(NodeClaim claim)
    {
        var (name, now) = (claim.Metadata.Name, DateTimeOffset.UtcNow);
        if (_nodes.TryAdd(name, now))
        {
            (await Client.Create(DynamicObject.Resource(Node.Resource.Type), null, NodeOf(claim), KubernetesJson.Default.JsonObject, Ct))
                .Required();
        }
        else if (_nodes[name] + Heartbeat < now)
        {
            _nodes[name] = now;
            await Client.JsonPatch(Node.Resource, null, name, [JsonPatchOperation.Add("/status/conditions/0/lastHeartbeatTime", $"{now:s}Z")], "status", Ct);
        }
    }

    private static JsonObject NodeOf(NodeClaim claim)
    {
        var offering = claim.Status.Attempt!.Offering;
        var room = $$"""{"cpu": "{{(offering.Cpu * 1000) - 200}}m", "memory": "{{(long)(offering.Memory * 0.93) - (500 << 20)}}", "pods": "110"}""";
        var taints = (claim.Spec.Taints ?? []).Select(taint => taint.Key).Append("daytwo.dev/joining")
            .Select(key => $$"""{"key": "{{key}}", "effect": "NoSchedule"}""");
        var labels = (claim.Spec.Kubelet?.GetValueOrDefault("node-labels")?.Split(',') ?? [])
            .Concat(["kubernetes.io/os=linux", "kubernetes.io/arch=amd64", "beta.kubernetes.io/os=linux", "beta.kubernetes.io/arch=amd64"])
            .Append("kubernetes.io/hostname=" + claim.Metadata.Name)
            .Select(label => label.Split('='))
            .Select(label => $"\"{label[0]}\": \"{label[1]}\"");
        return JsonNode.Parse($$"""
            {"apiVersion": "v1", "kind": "Node",
             "metadata": {"name": "{{claim.Metadata.Name}}", "labels": { {{string.Join(',', labels)}} } },
             "spec": {"taints": [{{string.Join(',', taints)}}]},
             "status": {"capacity": {{room}}, "allocatable": {{room}}, "conditions": [{"type": "Ready", "status": "True"}]} }
            """)!.AsObject();
    }
}
