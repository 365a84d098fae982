using System.Text.Json.Nodes;
using Daytwo.ApiModel.Kinds;
using Daytwo.ApiModel.Objects;
using Daytwo.ApiModel.Presentation.Formats;

namespace Daytwo.ApiModel.Presentation;

/// <summary>An object as its scale subresource shows it.</summary>
public static class ScaleView
{
    public static JsonObject Of(KindDefinition kind, JsonObject scaled)
    {
        var metadata = new JsonObject();
        foreach (var field in (string[])["name", "namespace", "uid", "resourceVersion", "creationTimestamp"])
        {
            metadata.Take(field, scaled.Child("metadata"));
        }

        var paths = kind.Scale!;
        var status = new JsonObject { ["replicas"] = JsonPath.First(paths.StatusReplicas, scaled)?.DeepClone() ?? 0 };
        if (Selector(paths, scaled) is { Length: > 0 } selector)
        {
            status["selector"] = selector;
        }

        var spec = new JsonObject();
        if (JsonPath.First(paths.SpecReplicas, scaled) is { } replicas)
        {
            spec["replicas"] = replicas.DeepClone();
        }

        return new JsonObject
        {
            ["kind"] = "Scale",
            ["apiVersion"] = "autoscaling/v1",
            ["metadata"] = metadata,
            ["spec"] = spec,
            ["status"] = status,
        };
    }

    private static string Selector(ScalePaths paths, JsonObject scaled) =>
        paths.Selector is null
            ? ""
            : JsonPath.First(paths.Selector, scaled) switch
            {
                JsonObject selector => selector.ContainsKey("matchLabels") || selector.ContainsKey("matchExpressions")
                    ? LabelText.Selector(selector)
                    : LabelText.Map(selector),
                { } text => text.ToString(),
                null => "",
            };
}
