using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Install;

/// <summary>Why pods are not ready, as kubelet and the scheduler see it.</summary>
internal static class PodFaults
{
    /// <returns>A sentence for each pod that is not ready.</returns>
    public static IReadOnlyList<string> Of(IEnumerable<DynamicObject> pods) =>
    [
        .. pods.Where(pod => Condition(pod, "Ready")?["status"]?.GetValue<string>() != "True")
            .Select(pod => $"{pod.Metadata.Name}: {Reason(pod)}"),
    ];

    private static string Reason(DynamicObject pod)
    {
        var containers = pod.Json["status"]?["containerStatuses"] as JsonArray ?? [];
        var waiting = containers.Select(container => container?["state"]?["waiting"]).FirstOrDefault(state => state is not null);
        if ((string?)waiting?["reason"] is { } reason && reason != "ContainerCreating")
        {
            return reason switch
            {
                "CrashLoopBackOff" => $"it crashes again and again; {Log(pod)}",
                "ErrImageNeverPull" => $"{(string?)pod.Json["spec"]?["nodeName"]} does not have the image: import it there, or name one of your registry with --image",
                _ => $"{reason} {(string?)waiting["message"]}".Trim(),
            };
        }

        return Condition(pod, "PodScheduled") is { } scheduled && (string?)scheduled["status"] == "False"
            ? "no node takes it: " + (string?)scheduled["message"]
            : containers.Any(container => container?["state"]?["running"] is not null)
                ? $"it runs and is not ready; {Log(pod)}"
                : "it has not started yet";
    }

    private static string Log(DynamicObject pod) => $"'kubectl -n {pod.Metadata.Namespace} logs {pod.Metadata.Name}' shows why";

    private static JsonNode? Condition(DynamicObject pod, string type) =>
        (pod.Json["status"]?["conditions"] as JsonArray)?.FirstOrDefault(condition => (string?)condition?["type"] == type);
}
