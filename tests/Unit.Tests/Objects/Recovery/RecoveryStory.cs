using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

/// <summary>
/// A file says what a snapshot has (<c>saved</c>) and what the cluster has (<c>live</c>), a line each; below <c>plan</c> is what follows.
/// </summary>
internal static class RecoveryStory
{
    public static string Play(string text)
    {
        var (saved, live) = (new List<SavedObject>(), new List<JsonObject>());
        var (definitions, ranges, api) = (new List<JsonObject>(), new List<IPNetwork>(), new OfflineApi([]));
        var request = new RecoveryRequest(saved);
        var played = new StringBuilder();
        foreach (var line in text.Split('\n').TakeWhile(line => line != "plan"))
        {
            played.Append(line).Append('\n');
            var words = line.Split(' ', 2);
            switch (words[0])
            {
                case "saved": saved.Add(Saved(api, Json(words[1]))); break;
                case "sealed": saved.Add(Saved(api, Json(words[1])) with { Json = null, Obstacle = "encrypted with key1 (secretbox), a key that was not given" }); break;
                case "live": live.Add(Json(words[1])); break;
                case "defined": definitions.Add(Json(words[1])); api = new OfflineApi(definitions); break;
                case "range": ranges.Add(IPNetwork.Parse(words[1])); break;
                case "into": request = request with { Into = words[1] }; break;
                case "start": request = request with { Start = true }; break;
                case "overwrite": request = request with { Overwrite = true }; break;
            }
        }

        played.Append("plan\n");
        var plan = RecoveryPlanner.Plan(request, Live(api, live) with { ServiceRanges = ranges });
        foreach (var step in plan.Steps)
        {
            played.Append($"  {step.Action} {step.Key}{(step.Key.Namespace is null ? "" : " -n " + step.Key.Namespace)}");
            played.Append(step.Notes.Count == 0 ? "\n" : $": {string.Join("; ", step.Notes)}\n");
            if (step.Body is not null)
            {
                played.Append($"    {KubernetesText(step.Body)}\n");
            }

            played.Append(step.Status is JsonObject status ? $"    then its status {KubernetesText(status)}\n" : "");
            played.AppendJoin("", step.Needs.Where(key => !key.IsNamespace).Select(key => $"    not without {key}\n"));
        }

        foreach (var release in plan.Releases)
        {
            played.Append($"  free volume {release.Volume} of {release.Uid}\n");
        }

        return played.ToString();
    }

    private static string KubernetesText(JsonObject json) => json.ToJsonString().Replace("\"", "", StringComparison.Ordinal);

    public static JsonObject Json(string yaml) => (JsonObject)YamlReader.ReadAll(yaml, "story").Single();

    private static SavedObject Saved(OfflineApi api, JsonObject json) => new(Key(api, json), 7, json, null) { IsNew = false };

    private static ObjectKey Key(OfflineApi api, JsonObject json)
    {
        var type = api.Resource((string)json["apiVersion"]!, (string)json["kind"]!)
            ?? new ResourceType("shop.example.com", "v1", "coupons", "Coupon", Namespaced: true);
        return ObjectKey.Of(type, (string?)json["metadata"]!["namespace"], (string)json["metadata"]!["name"]!);
    }

    public static LiveState Live(OfflineApi api, List<JsonObject> live) => new(
        api.Catalog,
        live.ToDictionary(json => Key(api, json), json => JsonSerializer.Deserialize(json, KubernetesJson.Default.AnyMetadata)!.Metadata),
        live.Where(json => (string?)json["kind"] == "PersistentVolume").ToDictionary(json => (string)json["metadata"]!["name"]!))
    {
        Contents = live.ToDictionary(json => Key(api, json)),
        ClusterIps = live.Select(json => (string?)json["spec"]?["clusterIP"]).OfType<string>().ToHashSet(),
    };
}
