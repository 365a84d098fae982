using System.Net;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCloud;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.NodePools;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>A pool starts one worker for a pod, after 'daytwo resume'. When the pool is deleted, the worker is drained and ends.</summary>
/// <remarks>A volume stays attached after the drain, until the Node is fenced.</remarks>
internal static class PoolScenario
{
    public static Task<SweepOutcome> Run(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        var ec2 = new Ec2Model([new LocalSubnet("subnet-1", "us-east-1a", IPNetwork.Parse("10.240.1.0/24"))], run.Clock);
        Prepare(swept);
        run.Always("nothing starts before 'daytwo resume'", () => run.IsResumed() || Claims().Count == 0);
        run.Always("one pod gets one instance", () => ec2.Instances.Count <= 1);
        run.Always("an instance ends only without pods", () => ec2.Instances.All(IsAlive) || cluster.All(PlacedPod.Resource).Count == 0);
        run.Always("the volume is freed only when the machine is off", () => !ec2.Instances.Any(IsShuttingDown) || Attached(cluster).Any());
        run.StartKubelets();
        return swept.While(wiring => NodePoolController.AddTo(wiring, _ => ec2), async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(3));
            cluster.Apply("Host", "c0", "spec: {restoreEpoch: 5}");
            await run.Until("an instance starts", () => Claims() is [{ Status.InstanceID: not null }]);
            var name = Claims()[0].Metadata.Name;
            Join(swept, name);
            await run.Until("its Node takes pods", () => Claims().All(ClaimDecisions.IsReady));
            cluster.Delete(PlacedPod.Resource.Type, "web-1", "default");
            run.AddPod("web-2", name);
            cluster.Delete(Kinds.NodePools.Type, "general");
            await run.Until("the machine is gone", () => Claims().Count == 0);
            await run.Wait(SweptOperator.AWhile);
            return new SweepOutcome($"""
                instances: {ec2.Instances.Count}, of which {ec2.Instances.Count(IsAlive)} run
                nodes: {cluster.All(Node.Resource).Count}
                hosts: {cluster.All(Kinds.Hosts).Count}
                secrets: {string.Join(", ", cluster.All(Secret.Resource).Select(secret => secret.Metadata.Name))}
                """);
        });

        IReadOnlyList<NodeClaim> Claims() => cluster.All(Kinds.NodeClaims);
    }

    private static bool IsAlive(Instance instance) => instance.State is InstanceState.Pending or InstanceState.Running;

    private static bool IsShuttingDown(Instance instance) => instance.State == InstanceState.ShuttingDown;

    private static IEnumerable<Node> Attached(SweptCluster cluster) =>
        cluster.All(Node.Resource).Where(node => !FenceTaints.IsFenced(node));

    private static void Prepare(SweptOperator swept)
    {
        swept.Install("NodePool");
        swept.Run.OtherEndpoints = request => Token(request) ?? Attachments(swept.Cluster, request);
        swept.Cluster.Apply("""
            {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: daytwo-joining}, data: {ca.crt: the CA}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: aws, namespace: daytwo-system}
            stringData: {AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key}
            """);
        swept.Run.Report("c0", "restoreEpoch: 5, programs: [{name: kube-apiserver, version: 1.36.3}]");
        swept.Run.AddPod("web-1", node: null);
        swept.Cluster.Apply("NodePool", "general", """
            spec: {max: 5, instances: {families: [m7i]},
              ec2: {region: us-east-1, subnets: [subnet-1], image: ami-1, credentialsSecret: {name: aws}}}
            """);
    }

    private static ApiResponse? Token(ApiRequest request)
    {
        if (!request.Path.Split('?')[0].EndsWith("/token", StringComparison.Ordinal))
        {
            return null;
        }

        var body = """{"kind":"TokenRequest","status":{"token":"token","expirationTimestamp":"2100-01-01T00:00:00Z"}}"""u8;
        return new ApiResponse(201, new MemoryStream(body.ToArray())) { ContentType = "application/json" };
    }

    private static ApiResponse? Attachments(SweptCluster cluster, ApiRequest request)
    {
        if (!request.Path.Contains("/volumeattachments", StringComparison.Ordinal))
        {
            return null;
        }

        var items = Attached(cluster).Select(node => $$"""{"metadata": {"name": "disk"}, "spec": {"nodeName": "{{node.Metadata.Name}}"} }""");
        var body = Encoding.UTF8.GetBytes($$"""{"metadata": {"resourceVersion": "1"}, "items": [{{string.Join(',', items)}}]}""");
        return new ApiResponse(200, new MemoryStream(body)) { ContentType = "application/json" };
    }

    private static void Join(SweptOperator swept, string name)
    {
        var taint = $"{{key: {ClaimJoin.Taint}, effect: NoSchedule}}";
        swept.Cluster.Apply($"{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, spec: {{taints: [{taint}]}}}}");
        swept.Run.AddNode(name);
        swept.Run.Report(name);
    }
}
