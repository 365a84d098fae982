using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>Kubelets and agents that do what the API tells them, without checking anything.</summary>
internal static class StandIns
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(2);

    /// <summary>Adds a Node that is Ready.</summary>
    public static void AddNode(this SweepRun run, string name, string release = "v1.36.2") => run.Cluster.Apply($$"""
        apiVersion: v1
        kind: Node
        metadata: {name: {{name}} }
        status:
          conditions: [{type: Ready, status: "True"}]
          nodeInfo: {kubeletVersion: {{release}} }
          allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
        """);

    /// <summary>Creates a Node that is not Ready, or merges fields into it.</summary>
    public static void ChangeNode(this SweepRun run, string name, string fields) =>
        run.Cluster.Apply($"{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, {fields}}}");

    /// <summary>Adds a pod that the Deployment <c>web</c> would recreate.</summary>
    /// <param name="node">Null for a pod that waits.</param>
    public static void AddPod(this SweepRun run, string name, string? node)
    {
        run.Cluster.Apply("""
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: {name: web, namespace: default}
            spec:
              selector: {matchLabels: {app: web}}
              template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
            """);
        var owner = run.Cluster.Read("/apis/apps/v1/namespaces/default/replicasets/web")!["metadata"]!["uid"];
        run.Cluster.Apply($$"""
            apiVersion: v1
            kind: Pod
            metadata:
              name: {{name}}
              namespace: default
              ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "{{owner}}", controller: true}]
            spec: { {{(node is null ? "" : $"nodeName: {node},")}} containers: [{name: web, image: "web:1"}] }
            """);
    }

    public static bool HasPods(this SweepRun run, string node) =>
        run.Cluster.All(PlacedPod.Resource).Any(pod => pod.Spec?.NodeName == node);

    /// <summary>Pods that were evicted end a moment later.</summary>
    public static void StartKubelets(this SweepRun run) => run.Every(Step, () =>
    {
        foreach (var pod in run.Cluster.All(PlacedPod.Resource).Where(pod => pod.Metadata.DeletionTimestamp is not null))
        {
            run.Cluster.Delete(PlacedPod.Resource.Type, pod.Metadata.Name, pod.Metadata.Namespace);
        }
    });

    /// <summary>Tasks begin, and succeed a moment later. A control plane machine, named c…, must have its task under the Lease.</summary>
    /// <param name="finish">Does what the task asks for.</param>
    public static void StartAgents(this SweepRun run, Action<HostTask> finish)
    {
        run.Always("a control plane machine works only while its task has the Lease", () => run.Cluster.All(Kinds.HostTasks)
            .Where(task => task.Metadata.Name.StartsWith('c') && task.Status.CompletedAt is null)
            .All(task => task.Spec.Holder is { } holder && holder == run.Cluster.LeaseHolder));
        run.Every(Step, () =>
        {
            run.CheckInvariants();
            foreach (var task in run.Cluster.All(Kinds.HostTasks))
            {
                if (task.Status.State is null)
                {
                    run.Cluster.Apply("HostTask", task.Metadata.Name, $"status: {{state: Running, startedAt: {run.Now()}}}");
                }
                else if (task.Status.State == HostTaskState.Running)
                {
                    finish(task);
                    run.Cluster.Apply(
                        "HostTask", task.Metadata.Name, $"status: {{state: Succeeded, message: done, completedAt: {run.Now()}}}");
                }
            }
        });
    }

    /// <summary>Creates a Host that is Ready, or reports again.</summary>
    /// <param name="status">Further fields.</param>
    public static void Report(this SweepRun run, string host, string status = "") => run.Cluster.Apply(
        "Host", host, $"spec: {{}}, status: {{reportedAt: {run.Now()}, {status}}}");

    /// <summary>The time as YAML.</summary>
    public static string Now(this SweepRun run, double days = 0) => $"\"{run.Clock.GetUtcNow().AddDays(days):yyyy-MM-dd'T'HH:mm:ss'Z'}\"";
}
