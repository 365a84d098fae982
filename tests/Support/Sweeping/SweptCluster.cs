using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>The embedded API as a scenario and its stand-ins use it: without faults, and without waiting.</summary>
internal sealed partial class SweptCluster : IDisposable
{
    private static readonly Caller Scenario = Caller.Administrator("scenario");

    private static readonly ConcurrentDictionary<string, byte[]> Definitions = new();

    /// <summary>These differ between runs that did the same.</summary>
    private static readonly string[] Incidental = ["uid", "resourceVersion", "managedFields", "generation", "observedGeneration"];

    private readonly TimeProvider _time;

    public SweptCluster(TimeProvider time)
    {
        _time = time;
        Embedded = new EmbeddedApi(new EmbeddedApiOptions { Clock = time, Random = new Random(1) });
        Client = new KubernetesClient(new EmbeddedApiTransport(Embedded, Scenario));
    }

    public EmbeddedApi Embedded { get; }

    public KubernetesClient Client { get; }

    /// <summary>Installs Daytwo's namespace and some of its kinds. Each kind costs time in every run.</summary>
    public void Install(params IEnumerable<ResourceType> kinds)
    {
        Apply($"{{apiVersion: v1, kind: Namespace, metadata: {{name: {Kinds.SecretsNamespace}}}}}");
        foreach (var kind in kinds)
        {
            var definition = Definitions.GetOrAdd($"{kind.Plural}.{kind.Group}", name => Encoding.UTF8.GetBytes(
                YamlReader.ReadAll(CrdManifests.All.Single(crd => crd.Name == name).Yaml, name).Single()!.ToJsonString()));
            Send(HttpMethod.Post, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "application/json", definition);
        }
    }

    /// <summary>Describes a cluster with the controllers c0 and c1, and the workers w1 and w2.</summary>
    public void DescribeMachines() => Apply(
        """
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: |
            {"balancer": {"name": "c0", "address": "10.240.0.10"},
             "controllers": [{"name": "c0", "address": "10.240.0.10"}, {"name": "c1", "address": "10.240.0.11"}],
             "workers": [{"name": "w1", "address": "10.240.0.21"}, {"name": "w2", "address": "10.240.0.22"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24", "plugin": "bridge"}}
        """);

    /// <summary>Who holds the control plane's Lease now; null when it is free or has expired.</summary>
    public string? LeaseHolder =>
        Find(Lease.Resource, Kinds.ControlPlaneLease, Kinds.SecretsNamespace)?.Spec is { HolderIdentity.Length: > 0 } lease
        && lease.RenewTime + TimeSpan.FromSeconds(lease.LeaseDurationSeconds ?? 0) > _time.GetUtcNow()
            ? lease.HolderIdentity
            : null;

    /// <summary>Gives the control plane's Lease to another program for an hour; an empty name frees it.</summary>
    public void GiveLease(string holder) => Apply(
        $$"""
        apiVersion: coordination.k8s.io/v1
        kind: Lease
        metadata: {name: {{Kinds.ControlPlaneLease}}, namespace: {{Kinds.SecretsNamespace}} }
        spec: {holderIdentity: "{{holder}}", leaseDurationSeconds: 3600, renewTime: "{{_time.GetUtcNow():yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'}}"}
        """);

    /// <summary>Applies one of Daytwo's objects.</summary>
    /// <param name="fields">Such as <c>spec: {paused: true}</c>.</param>
    public void Apply(string kind, string name, string fields) =>
        Apply($"{{apiVersion: {Kinds.ApiVersion}, kind: {kind}, metadata: {{name: {name}}}, {fields}}}");

    /// <summary>Creates objects, or merges the given fields into them. A status is written too, and null removes a field.</summary>
    public void Apply(string yaml)
    {
        foreach (var document in YamlReader.ReadAll(yaml, "the scenario").Cast<JsonObject>())
        {
            var collection = Collection(document);
            var path = $"{collection}/{document["metadata"]!["name"]}";
            var body = Encoding.UTF8.GetBytes(document.ToJsonString());
            if (Read(path) is null)
            {
                Send(HttpMethod.Post, collection, "application/json", body);
            }
            else
            {
                Send(HttpMethod.Patch, path, "application/merge-patch+json", body);
            }

            if (document["status"] is not null)
            {
                var part = document["kind"]!.ToString() == "CertificateSigningRequest" ? "/approval" : "/status";
                Send(HttpMethod.Patch, path + part, "application/merge-patch+json", body);
            }
        }
    }

    public void Merge(string path, string json) =>
        Send(HttpMethod.Patch, path, "application/merge-patch+json", Encoding.UTF8.GetBytes(json));

    /// <summary>Deletes at once, also a pod that has a grace period.</summary>
    public void Delete(ResourceType type, string name, string? ns = null) =>
        Send(HttpMethod.Delete, type.Path(ns, name), "application/json", """{"gracePeriodSeconds":0}"""u8.ToArray());

    public T? Find<T>(Resource<T> resource, string name, string? ns = null) where T : class, IObject =>
        Read(resource.Type.Path(ns, name))?.Deserialize(resource.Json);

    public IReadOnlyList<T> All<T>(Resource<T> resource) where T : class, IObject =>
        Client.List(resource, new ListRequest(), CancellationToken.None).AsTask().GetAwaiter().GetResult().Required().Readable;

    /// <returns>Null when there is nothing at that path.</returns>
    public JsonNode? Read(string path)
    {
        var response = Embedded.Handle(new ApiRequest(HttpMethod.Get, path), Scenario);
        using var body = response.Body;
        return response.StatusCode == 404 ? null : JsonNode.Parse(body);
    }

    /// <summary>All objects of some kinds, a line for each value, without times, UIDs and versions.</summary>
    public string Describe(params IEnumerable<ResourceType> kinds) => string.Join(
        '\n',
        from kind in kinds
        from item in Read(kind.Path(null))?["items"]!.AsArray() ?? []
        from line in Lines($"{kind.Kind} {item["metadata"]!["name"]} ", item)
        select TimeOrUid().Replace(line, "*"));

    public void Dispose() => Embedded.Dispose();

    private static IEnumerable<string> Lines(string path, JsonNode? node) => node switch
    {
        JsonObject fields => fields.Where(field => !Incidental.Contains(field.Key))
            .OrderBy(field => field.Key, StringComparer.Ordinal)
            .SelectMany(field => Lines($"{path}.{field.Key}", field.Value)),
        JsonArray items => items.SelectMany((item, index) => Lines($"{path}[{(item as JsonObject)?["type"] ?? index}]", item)).Order(),
        _ => [$"{path}: {node}"],
    };

    private static string Collection(JsonObject document)
    {
        var version = (string)document["apiVersion"]!;
        var group = version == "v1" ? "/api/v1" : "/apis/" + version;
        var ns = document["metadata"]!["namespace"] is { } name ? $"/namespaces/{name}" : "";
        var plural = ((string)document["kind"]!).ToLowerInvariant() switch
        {
            [.. var stem, 'y'] => stem + "ies",
            [.., 's'] and var kind => kind + "es",
            var kind => kind + "s",
        };
        return $"{group}{ns}/{plural}";
    }

    private void Send(HttpMethod method, string path, string contentType, byte[] body)
    {
        var response = Embedded.Handle(new ApiRequest(method, path) { ContentType = contentType, Body = body }, Scenario);
        using var answer = new StreamReader(response.Body);
        if (response.StatusCode >= 300)
        {
            throw new InvalidOperationException($"the scenario's {method} {path} was refused: {answer.ReadToEnd()}");
        }
    }

    [GeneratedRegex(@"\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.+]*Z?|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")]
    private static partial Regex TimeOrUid();
}
