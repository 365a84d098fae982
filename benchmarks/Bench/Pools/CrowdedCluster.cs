using Daytwo.Bench.Measuring;
using Daytwo.Kubernetes;

namespace Daytwo.Bench.Pools;

/// <summary>Nodes with pods, as far as the API knows. Nothing runs them.</summary>
/// <param name="podsOfNode">Ten fill a node.</param>
internal sealed class CrowdedCluster(KubernetesClient client, int podsOfNode)
{
    private readonly List<string> _nodes = [];

    public IReadOnlyList<string> Nodes => _nodes;

    public Task FillUpTo(int nodes, CancellationToken ct)
    {
        string[] more = [.. Enumerable.Range(_nodes.Count, nodes - _nodes.Count).Select(index => $"w{index:0000}")];
        _nodes.AddRange(more);
        var options = new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = ct };
        return Parallel.ForEachAsync(more, options, async (node, token) =>
        {
            await client.CreateJson("", "v1", "nodes", "Node", null, $$$$"""
                {"metadata": {"name": "{{{{node}}}}"}, "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"},
                 "conditions": [{"type": "Ready", "status": "True"}]}}
                """, token);
            for (var pod = 0; pod < podsOfNode; pod++)
            {
                await CreatePod($"{node}-{pod}", "780m", node, token);
            }
        });
    }

    /// <param name="node">Null for a pod that waits.</param>
    public Task CreatePod(string name, string cpu, string? node, CancellationToken ct) =>
        client.CreateJson("", "v1", "pods", "Pod", "default", $$$$"""
            {"metadata": {"name": "{{{{name}}}}", "labels": {"app": "{{{{name[..3]}}}}"},
              "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "1", "controller": true}]},
             "spec": {{{{(node is null ? "{" : $"{{\"nodeName\": \"{node}\",")}}}}
              "containers": [{"name": "web", "image": "web", "env": [{"name": "MODE", "value": "production"}],
               "resources": {"requests": {"cpu": "{{{{cpu}}}}", "memory": "1Gi"}}}]}}
            """, ct);
}
