using System.Globalization;
using Daytwo.Embedded.Store;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>The scheduler's work, by selectors, taints and requests of processors.</summary>
internal sealed class Placement(World world, ApiObjects cluster)
{
    /// <summary>On the Node with the fewest pods of the same kind.</summary>
    public void Place(StoredObject pod)
    {
        var pods = cluster.All("pods");
        var siblings = pods.Where(other => !other.Value.IsDeleted() && other.Value.HasLabels(pod.Value.At("metadata.labels")));
        var chosen = cluster.All("nodes")
            .Where(node => Admits(node.Value, pod.Value) && HasRoom(node, pods.Where(other => IsOn(other, node)).Append(pod)))
            .MinBy(node => (siblings.Count(other => IsOn(other, node)), world.Chance.Next()));
        cluster.Change(pod, changed =>
        {
            changed.SetCondition("PodScheduled", chosen is null ? "False" : "True", world.Scheduler.Date);
            if (chosen is null)
            {
                changed.Condition("PodScheduled")!["reason"] = "Unschedulable";
                changed.Condition("PodScheduled")!["message"] = "no node is available";
            }
            else
            {
                changed["spec"]!["nodeName"] = chosen.Name;
            }
        });
    }

    private static bool IsOn(StoredObject pod, StoredObject node) => pod.Value.Text("spec.nodeName") == node.Name;

    private static bool Admits(JsonNode node, JsonNode pod) =>
        node.Has("Ready") && !node.Is("spec.unschedulable") && node.HasLabels(pod.At("spec.nodeSelector"))
        && node.Items("spec.taints").All(taint => pod.Items("spec.tolerations").Any(toleration => Covers(toleration, taint)));

    /// <summary>A toleration with a time limit only lets a pod stay.</summary>
    private static bool Covers(JsonNode toleration, JsonNode taint) =>
        toleration.Text("key") == taint.Text("key") && toleration.At("tolerationSeconds") is null
        && (toleration.Text("operator") == "Exists" || toleration.Text("value") == taint.Text("value"));

    private static bool HasRoom(StoredObject node, IEnumerable<StoredObject> pods) =>
        pods.SelectMany(pod => pod.Value.Items("spec.containers")).Sum(container => Millicores(container.Text("resources.requests.cpu")))
        <= Millicores(node.Value.Text("status.allocatable.cpu"));

    private static int Millicores(string? cpu) =>
        cpu is null ? 0 : int.Parse(cpu.TrimEnd('m'), CultureInfo.InvariantCulture) * (cpu.EndsWith('m') ? 1 : 1000);
}
