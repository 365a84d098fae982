using Daytwo.Embedded.Store;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>Makes the pods of Deployments, StatefulSets and DaemonSets.</summary>
internal sealed class Workloads(World world, ApiObjects cluster)
{
    public static JsonObject Named(string? ns, string name) => new() { ["name"] = name, ["namespace"] = ns };

    public static bool IsDaemon(StoredObject pod) => pod.Value.Items("metadata.ownerReferences")
        .Any(owner => owner.Text("kind") == "DaemonSet");

    public void Reconcile(bool schedules)
    {
        Array.ForEach(cluster.All("deployments.apps"), Roll);
        Array.ForEach(cluster.All("statefulsets.apps"), KeepOne);
        Array.ForEach(cluster.All("daemonsets.apps"), Spread);
        foreach (var pod in cluster.All("pods"))
        {
            var node = pod.Value.Text("spec.nodeName");
            if (node is null && schedules && !pod.Value.IsDeleted())
            {
                new Placement(world, cluster).Place(pod);
            }
            else if (node is not null && cluster.Find("nodes", null, node) is null)
            {
                cluster.Delete(pod, atOnce: true);
            }
        }
    }

    private static JsonObject OwnedBy(StoredObject owner, string name)
    {
        var metadata = Named(owner.Namespace, name);
        metadata["ownerReferences"] = new JsonArray(new JsonObject
        {
            ["apiVersion"] = "apps/v1",
            ["kind"] = owner.Value.Text("kind"),
            ["name"] = owner.Name,
            ["uid"] = owner.Uid,
            ["controller"] = true,
        });
        return metadata;
    }

    private StoredObject[] Owned(string collection, StoredObject owner) =>
        [.. cluster.All(collection).Where(one => one.Value.Items("metadata.ownerReferences").Any(by => by.Text("uid") == owner.Uid))];

    private StoredObject[] Living(StoredObject owner) => [.. Owned("pods", owner).Where(pod => !pod.Value.IsDeleted())];

    private void Roll(StoredObject deployment)
    {
        var name = $"{deployment.Name}-{DownloadSite.Digest(deployment.Value.At("spec.template")!.ToJsonString())[..8]}";
        if (cluster.Find("replicasets.apps", deployment.Namespace, name) is not { } current)
        {
            var spec = new JsonObject
            {
                ["selector"] = deployment.Value.At("spec.selector")!.DeepClone(),
                ["template"] = deployment.Value.At("spec.template")!.DeepClone(),
            };
            cluster.Create("replicasets.apps", new JsonObject { ["metadata"] = OwnedBy(deployment, name), ["spec"] = spec });
            return;
        }

        var (wanted, pods) = ((int)(deployment.Value.Number("spec.replicas") ?? 1), Living(current));
        for (var count = pods.Length; count < wanted; count++)
        {
            CreatePod(current, $"{name}-{world.Chance.Next(0x100000):x5}");
        }

        var old = Owned("replicasets.apps", deployment).Where(set => set.Name != name).SelectMany(Living).ToArray();
        var ready = pods.Count(pod => pod.Value.Has("Ready"));
        Array.ForEach([.. pods.Skip(wanted), .. old.Skip(wanted - ready)], pod => cluster.Delete(pod));
        ready += old.Count(pod => pod.Value.Has("Ready"));
        cluster.Change(deployment, changed => changed["status"] = new JsonObject
        {
            ["observedGeneration"] = deployment.Value.Number("metadata.generation"),
            ["replicas"] = pods.Length + old.Length,
            ["updatedReplicas"] = pods.Length,
            ["readyReplicas"] = ready,
            ["availableReplicas"] = ready,
        });
    }

    private void KeepOne(StoredObject set)
    {
        if (cluster.Find("pods", set.Namespace, set.Name + "-0") is null)
        {
            CreatePod(set, set.Name + "-0");
        }
    }

    private void Spread(StoredObject set)
    {
        var nodes = cluster.All("nodes").Where(node => node.Value.HasLabels(set.Value.At("spec.template.spec.nodeSelector")));
        var (wanted, pods) = (nodes.Select(node => node.Name).ToArray(), Living(set));
        foreach (var node in wanted.Except(pods.Select(pod => pod.Value.Text("spec.nodeName"))))
        {
            CreatePod(set, $"{set.Name}-{world.Chance.Next(0x100000):x5}", node);
        }

        Array.ForEach([.. pods.Where(pod => !wanted.Contains(pod.Value.Text("spec.nodeName")))], pod => cluster.Delete(pod));
    }

    private void CreatePod(StoredObject owner, string name, string? node = null)
    {
        var pod = new JsonObject { ["metadata"] = OwnedBy(owner, name), ["spec"] = owner.Value.At("spec.template.spec")!.DeepClone() };
        pod["metadata"]!["labels"] = owner.Value.At("spec.template.metadata.labels")?.DeepClone();
        pod["spec"]!["nodeName"] = node ?? pod.Text("spec.nodeName");
        cluster.Create("pods", pod);
    }
}
