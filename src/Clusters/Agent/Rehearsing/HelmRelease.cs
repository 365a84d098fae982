using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Streams;

namespace Daytwo.Agent.Rehearsing;

/// <summary>A release that Helm has deployed. Helm cannot upgrade or uninstall it once an API of its manifest is gone.</summary>
/// <param name="Name">With its namespace in front.</param>
/// <param name="Kinds">Null when its record cannot be read.</param>
internal sealed record HelmRelease(string Name, IReadOnlyList<(string ApiVersion, string Kind)>? Kinds)
{
    /// <summary>Anyone who may create a Secret can write such a record.</summary>
    private static readonly SizeLimit Limit = new("a release of Helm", 32 << 20, "");

    public long Revision { get; init; }

    /// <summary>An interrupted Helm leaves several revisions marked as deployed, and goes on from the newest.</summary>
    public static HelmRelease[] Newest(IEnumerable<HelmRelease> deployed) =>
        [.. deployed.GroupBy(release => release.Name).Select(same => same.MaxBy(release => release.Revision)!)];

    /// <param name="record">A Secret or a ConfigMap.</param>
    public static HelmRelease Of(JsonNode record)
    {
        var name = $"{record["metadata"]?["namespace"]}/{record["metadata"]?["labels"]?["name"]}";
        var revision = long.TryParse($"{record["metadata"]?["labels"]?["version"]}", CultureInfo.InvariantCulture, out var number) ? number : 0;
        try
        {
            var text = $"{record["data"]?["release"]}";
            if ($"{record["kind"]}" == "Secret")
            {
                text = Encoding.ASCII.GetString(Convert.FromBase64String(text));
            }

            using var packed = new MemoryStream(Convert.FromBase64String(text));
            using var release = new LimitedStream(new GZipStream(packed, CompressionMode.Decompress), Limit);
            var objects = YamlReader.ReadAll($"{JsonNode.Parse(release)?["manifest"]}", name).SelectMany(Objects);
            return new HelmRelease(name, [.. objects.Select(one => ($"{one["apiVersion"]}", $"{one["kind"]}")).Distinct()]) { Revision = revision };
        }
        catch (Exception e) when (
            e is FormatException or InvalidDataException or IOException or JsonException or YamlSyntaxException or InvalidOperationException
                or ArgumentException)
        {
            return new HelmRelease(name, null) { Revision = revision };
        }
    }

    private static IEnumerable<JsonObject> Objects(JsonNode? document) => document switch
    {
        JsonObject list when $"{list["kind"]}".EndsWith("List", StringComparison.Ordinal) => (list["items"] as JsonArray ?? []).SelectMany(Objects),
        JsonObject one when one["apiVersion"] is not null => [one],
        _ => [],
    };
}
