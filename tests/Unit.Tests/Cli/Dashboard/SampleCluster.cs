using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Install.Manifests;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Status;
using Daytwo.Status.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

/// <summary>Objects from YAML, as a page gets them: read at once, or from an API in memory.</summary>
internal static class SampleCluster
{
    /// <summary>When the objects of testdata/cluster.yaml are current.</summary>
    public static DateTimeOffset Now { get; } = new(2026, 12, 23, 9, 0, 0, TimeSpan.Zero);

    public static string Yaml { get; } = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Cli", "Dashboard/testdata/cluster.yaml"));

    public static PageInput Read(string yaml) => Read(YamlReader.ReadAll(yaml, "sample"));

    public static PageInput Read(IReadOnlyList<JsonNode> documents)
    {
        var objects = new ClusterObjects
        {
            EtcdBackups = Of(Kinds.EtcdBackups),
            Hosts = Of(Kinds.Hosts),
            NodePools = Of(Kinds.NodePools),
            NodeClaims = Of(Kinds.NodeClaims),
            NodeUpgrades = Of(Kinds.NodeUpgrades),
            CertRotations = Of(Kinds.CertRotations),
            AdmissionRules = Of(Kinds.AdmissionRules),
        };
        return new PageInput("prod", objects, Of(Kinds.EtcdSnapshots), Now) { Events = Of(ClusterEvent.Resource) };

        Listed<T> Of<T>(Resource<T> kind) where T : class, IObject => new(
            [.. documents.Where(document => (string?)document["kind"] == kind.Type.Kind).Select(document => document.Deserialize(kind.Json)!)]);
    }

    /// <summary>An API that has the kinds and these objects.</summary>
    public static async Task<(EmbeddedApi Api, KubernetesClient Client)> Serve(string yaml, CancellationToken ct)
    {
        var api = new EmbeddedApi(new EmbeddedApiOptions());
        var client = new KubernetesClient(new EmbeddedApiTransport(api));
        await new ManifestApplier(client, TimeProvider.System).ApplyKinds(ct);
        await Write(client, yaml, ct);
        return (api, client);
    }

    /// <summary>Writes objects with their status, as the operator and agents do.</summary>
    public static async Task Write(KubernetesClient client, string yaml, CancellationToken ct)
    {
        foreach (var document in YamlReader.ReadAll(yaml, "sample").Select(node => node.AsObject()))
        {
            var (type, name) = (Type((string)document["kind"]!), (string)document["metadata"]!["name"]!);
            var ns = (string?)document["metadata"]!["namespace"];
            string?[] subresources = document.ContainsKey("status") ? [null, "status"] : [null];
            foreach (var subresource in subresources)
            {
                var part = (JsonObject)document.DeepClone();
                part.Remove(subresource is null ? "status" : "spec");
                (await client.Apply(
                    DynamicObject.Resource(type), ns, name, part, ManifestJson.Default.JsonNode, new ApplyRequest("sample", Force: true, Subresource: subresource), ct))
                    .Required();
            }
        }
    }

    private static ResourceType Type(string kind) => new ResourceType[]
    {
        Kinds.EtcdBackups.Type, Kinds.EtcdSnapshots.Type, Kinds.Hosts.Type, Kinds.NodePools.Type, Kinds.NodeUpgrades.Type,
        Kinds.CertRotations.Type, Kinds.AdmissionRules.Type, Kinds.NodeClaims.Type, ClusterEvent.Resource.Type,
    }.Single(type => type.Kind == kind);
}
