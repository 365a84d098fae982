using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Proof.Files;

/// <summary>The kinds that are known without an API.</summary>
internal static class KnownKinds
{
    private static readonly Lazy<JsonObject[]> Own = new(() =>
        [.. YamlReader.ReadAll(CrdManifests.Yaml, "the CustomResourceDefinitions of this binary").Cast<JsonObject>()]);
    private static readonly Lazy<OfflineApi> Standard = new(() => new OfflineApi(Own.Value, Kinds.Group));

    /// <summary>An API with Kubernetes' own kinds and those of this program.</summary>
    public static OfflineApi Api => Standard.Value;

    /// <summary>The same with more custom resources.</summary>
    public static OfflineApi With(IEnumerable<JsonObject> definitions) =>
        definitions.ToList() is { Count: > 0 } given ? new OfflineApi([.. given, .. Own.Value], Kinds.Group) : Api;

    public static bool IsDefinition(JsonObject json) =>
        json.Text("kind") == "CustomResourceDefinition" && json.Text("apiVersion") == "apiextensions.k8s.io/v1";
}
