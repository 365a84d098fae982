using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

/// <summary>Shows objects exactly as they are given, with the status and the times that an API would let nobody write.</summary>
internal sealed class CannedCluster(params string[] live)
{
    private readonly JsonObject[] _objects = [.. live.Where(text => text.Length > 0).Select(Given.Live)];

    public OfflineApi Kinds { get; init; } = Given.BuiltIn;

    /// <summary>The resource that the user may not read.</summary>
    public string? Forbidden { get; init; }

    /// <summary>The resource whose objects the user may read only by their names.</summary>
    public string? Unlistable { get; init; }

    /// <summary>Without discovery and queries.</summary>
    public List<string> Paths { get; } = [];

    public KubernetesClient Client => new(new CannedApi(Answer));

    private (int Status, string Json) Answer(ApiRequest request)
    {
        var path = request.Path.Split('?')[0];
        if (path is "/api" or "/apis")
        {
            var groups = Kinds.Resources.Where(type => (type.Group.Length == 0) == (path == "/api")).Select(Discovered);
            return (200, $$"""{"kind": "APIGroupDiscoveryList", "items": [{{string.Join(',', groups)}}]}""");
        }

        Paths.Add(path);
        if (path.Split('/').Contains(Forbidden) || path.Split('/')[^1] == Unlistable)
        {
            return CannedApi.Refusal(403, "Forbidden");
        }

        if (Kinds.Resources.Any(type => path.EndsWith("/" + type.Plural, StringComparison.Ordinal)))
        {
            var items = _objects.Where(json => path == Given.TypeOf(json).Path() || path == PathOf(json, null));
            return (200, $$"""{"metadata": {}, "items": [{{string.Join(',', items.Select(json => json.ToJsonString()))}}]}""");
        }

        var found = Array.Find(_objects, json => path == PathOf(json, json.Map("metadata").Text("name")));
        return found is null ? CannedApi.Refusal(404, "NotFound") : (200, found.ToJsonString());
    }

    private static string PathOf(JsonObject json, string? name) => Given.TypeOf(json).Path(json.Map("metadata").Text("namespace"), name);

    private static string Discovered(ResourceType type) => $$"""
        {"metadata": {"name": "{{type.Group}}"}, "versions": [{"version": "{{type.Version}}", "resources": [{
          "resource": "{{type.Plural}}", "responseKind": {"kind": "{{type.Kind}}"},
          "scope": "{{(type.Namespaced ? "Namespaced" : "Cluster")}}"}]}]}
        """;
}
