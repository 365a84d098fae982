using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Agent.Rehearsing;

/// <summary>
/// Lets an apiserver create a pod of each workload, as a dry run. A stored template is never validated again, but each new pod is.
/// </summary>
internal sealed partial class PodWriting(CopiedServer server, ReleaseView view)
{
    private static readonly string[] Workloads =
        ["deployments", "statefulsets", "daemonsets", "replicasets", "cronjobs", "jobs", "replicationcontrollers"];

    public async Task Run(CancellationToken ct)
    {
        foreach (var type in view.Served.Values.Where(type => type.Group is "" or "apps" or "batch" && Workloads.Contains(type.Plural)))
        {
            var next = "";
            do
            {
                var page = await server.Get($"{type.Path()}?limit=50&continue={Uri.EscapeDataString(next)}", ct);
                foreach (var workload in (page["items"]?.AsArray() ?? []).OfType<JsonObject>().Where(MakesOwnPods))
                {
                    await Create(type, workload, ct);
                }

                next = $"{page["metadata"]?["continue"]}";
            }
            while (next.Length > 0);
        }
    }

    /// <summary>The ReplicaSets of a Deployment and the Jobs of a CronJob have its template, or one that it has left behind.</summary>
    private static bool MakesOwnPods(JsonObject workload)
    {
        var owners = workload["metadata"]?["ownerReferences"]?.AsArray() ?? [];
        var conditions = workload["status"]?["conditions"]?.AsArray() ?? [];
        return !owners.Any(owner => $"{owner?["kind"]}" is "Deployment" or "CronJob")
            && !conditions.Any(one => $"{one?["type"]}={one?["status"]}" is "Complete=True" or "Failed=True");
    }

    private static JsonObject PodOf(JsonNode workload, JsonNode template)
    {
        var spec = template["spec"]?.DeepClone() ?? new JsonObject();
        var volumes = (spec["volumes"] ??= new JsonArray()).AsArray();
        foreach (var claim in workload["spec"]?["volumeClaimTemplates"]?.AsArray() ?? [])
        {
            var name = $"{claim?["metadata"]?["name"]}";
            volumes.RemoveAll(volume => $"{volume?["name"]}" == name);
            volumes.Add((JsonNode)new JsonObject { ["name"] = name, ["persistentVolumeClaim"] = new JsonObject { ["claimName"] = name } });
        }

        var metadata = new JsonObject
        {
            ["name"] = "daytwo-rehearsal",
            ["labels"] = template["metadata"]?["labels"]?.DeepClone(),
            ["annotations"] = template["metadata"]?["annotations"]?.DeepClone(),
        };
        return new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Pod", ["metadata"] = metadata, ["spec"] = spec };
    }

    /// <summary>The value that a cause quotes may be that of an environment variable.</summary>
    private static string WithoutValue(JsonNode cause) =>
        Explanation().Match($"{cause["message"]}") is { Success: true } said ? said.Groups["why"].Value : $"{cause["reason"]}";

    private async Task Create(ResourceType type, JsonNode workload, CancellationToken ct)
    {
        if ((workload["spec"]?["jobTemplate"] ?? workload)["spec"]?["template"] is not { } template)
        {
            return;
        }

        var ns = $"{workload["metadata"]?["namespace"]}";
        var request = new ApiRequest(HttpMethod.Post, $"/api/v1/namespaces/{Uri.EscapeDataString(ns)}/pods?dryRun=All")
        {
            Body = Encoding.UTF8.GetBytes(PodOf(workload, template).ToJsonString()),
            ContentType = "application/json",
        };
        var (code, answer) = await server.Send(request, ct);
        if (code is 201 or 409)
        {
            return;
        }

        var name = $"{type.Kind}/{ns}/{workload["metadata"]?["name"]}";
        JsonNode[] causes = [.. (answer?["details"]?["causes"]?.AsArray() ?? []).OfType<JsonNode>().Where(cause => cause["field"] is not null)];
        foreach (var cause in causes)
        {
            view.RefusedPods.TryAdd((name, $"{cause["field"]}"), $"{cause["field"]}: {WithoutValue(cause)}");
        }

        if (causes.Length == 0)
        {
            view.RefusedPods.TryAdd((name, ""), PolicyRefusal.WithoutMessage($"{answer?["message"]}"));
        }
    }

    [GeneratedRegex("""^(Forbidden|Required value|Too long|\w+ value: ("([^"\\]|\\.)*"|[-\w.]+)): (?<why>.+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex Explanation();
}
