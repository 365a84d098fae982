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
    private const int MaxValues = 500_000, MaxKinds = 500, MaxNameLength = 300;

    private static readonly SizeLimit Limit = new("a release of Helm", 32 << 20, "");

    public long Revision { get; init; }

    /// <summary>An interrupted Helm leaves several revisions marked as deployed, and goes on from the newest.</summary>
    public static HelmRelease[] Newest(IEnumerable<HelmRelease> deployed) =>
        [.. deployed.GroupBy(release => release.Name).Select(same => same.MaxBy(release => release.Revision)!)];

    /// <param name="record">A Secret or a ConfigMap.</param>
    public static HelmRelease Of(JsonNode record)
    {
        var labels = record["metadata"]?["labels"];
        var unread = new HelmRelease($"{record["metadata"]?["namespace"]}/{labels?["name"]}", Kinds: null)
        {
            Revision = long.TryParse($"{labels?["version"]}", CultureInfo.InvariantCulture, out var number) ? number : 0,
        };
        try
        {
            var text = $"{record["data"]?["release"]}";
            if ($"{record["kind"]}" == "Secret")
            {
                text = Encoding.ASCII.GetString(Convert.FromBase64String(text));
            }

            using var packed = new MemoryStream(Convert.FromBase64String(text));
            using var release = new LimitedStream(new GZipStream(packed, CompressionMode.Decompress), Limit);
            var objects = YamlReader.ReadAtMost($"{JsonNode.Parse(release)?["manifest"]}", unread.Name, MaxValues).SelectMany(Objects);
            (string ApiVersion, string Kind)[] kinds = [.. objects.Select(KindOf).Distinct().Take(MaxKinds + 1)];
            return kinds.Length > MaxKinds ? unread : unread with { Kinds = kinds };
        }
        catch (Exception e) when (
            e is FormatException or InvalidDataException or IOException or JsonException or YamlSyntaxException or InvalidOperationException
                or ArgumentException)
        {
            return unread;
        }
    }

    private static (string ApiVersion, string Kind) KindOf(JsonObject one) => (NameIn(one["apiVersion"]), NameIn(one["kind"]));

    private static string NameIn(JsonNode? field)
    {
        var name = (string?)field ?? "";
        return name.Length <= MaxNameLength ? name : throw new FormatException("no API has such a name");
    }

    private static IEnumerable<JsonObject> Objects(JsonNode? document) => document switch
    {
        JsonObject list when NameIn(list["kind"]).EndsWith("List", StringComparison.Ordinal) => (list["items"] as JsonArray ?? []).SelectMany(Objects),
        JsonObject one when one["apiVersion"] is not null => [one],
        _ => [],
    };
}
