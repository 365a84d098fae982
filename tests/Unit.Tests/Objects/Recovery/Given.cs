using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

/// <summary>Objects in one line: <c>[apiVersion/]Kind [namespace/]name [of Kind name] [| fields in YAML]</c>.</summary>
/// <remarks>
/// The namespace is <c>shop</c>. A saved object has its name for a uid, and a live one <c>new-</c> and its name. <c>of</c> names a
/// controller, and <c>for</c> in its place another owner.
/// </remarks>
internal static class Given
{
    public const string Unfinished = "metadata: {managedFields: [{manager: daytwo-recover}]}";
    public const string Deleting = "metadata: {deletionTimestamp: '2026-01-02T03:04:05Z'}";

    public const string Coupons = """
        CustomResourceDefinition coupons.shop.example.com | spec: {group: shop.example.com, scope: Namespaced,
          names: {plural: coupons, kind: Coupon},
          versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object}}}]}
        """;

    public static OfflineApi BuiltIn { get; } = new([]);

    public static OfflineApi WithCoupons { get; } = new([Saved(Coupons)]);

    public static JsonObject Saved(string text) => Parse(text, "");

    public static JsonObject Live(string text) => Parse(text, "new-");

    public static ObjectDraft Draft(string text) => new(Saved(text));

    public static ObjectKey Key(string text) => Stored(text).Key;

    public static SavedObject Stored(string text)
    {
        var json = Saved(text);
        var key = ObjectKey.Of(TypeOf(json), (string?)At(json, "metadata.namespace"), json.Map("metadata").Text("name"));
        return new SavedObject(key, 7, json, null) { IsNew = false };
    }

    public static RecoveryRequest Request(params string[] saved) => new([.. saved.Select(Stored)]);

    public static RecoveryRequest Copy(params string[] saved) => Request(saved) with { Into = "copy" };

    /// <param name="live">Empty texts are skipped.</param>
    public static LiveState Cluster(params string[] live) =>
        RecoveryStory.Live(WithCoupons, [.. live.Where(text => text.Length > 0).Select(Live)]);

    /// <summary>The step for the first object of the request.</summary>
    public static RecoveryStep Step(RecoveryRequest request, LiveState live) =>
        RecoveryPlanner.Plan(request, live).Steps.Single(step => step.Saved == request.Objects[0]);

    public static RecoveryStep Step(RecoveryRequest request, params string[] live) => Step(request, Cluster(live));

    public static JsonNode? Yaml(string value) => RecoveryStory.Json($"{{value: {value}}}")["value"];

    public static JsonNode? At(JsonNode? json, string path) => path.Split('.').Aggregate(json, (parent, name) => parent?[name]);

    public static void AssertJson(string yaml, JsonNode? actual) =>
        Assert.True(JsonNode.DeepEquals(Yaml(yaml), actual), $"expected {yaml}, found {actual?.ToJsonString()}");

    /// <summary>The check after a recovery fails at any difference that the plan has not told of.</summary>
    public static void AssertAnnounced(RecoveryStep step) => Assert.DoesNotContain(
        SavedComparison.Differences(step.Saved!, step.Body!), change => !step.Announced.Any(announced => announced.Covers(change)));

    /// <summary>That there is one note, which has this name or number; for null, that there is none.</summary>
    public static void AssertNote(string? named, IEnumerable<string> notes)
    {
        if (named is null)
        {
            Assert.Empty(notes);
        }
        else
        {
            Assert.Contains(named, Assert.Single(notes), StringComparison.Ordinal);
        }
    }

    public static string Fields(IEnumerable<Announcement> announced) =>
        string.Join(' ', announced.Select(one => one.Field).Distinct().Order(StringComparer.Ordinal));

    public static ResourceType TypeOf(JsonObject json) => TypeOf($"{json.Text("apiVersion")}/{json.Text("kind")}");

    private static ResourceType TypeOf(string word)
    {
        var known = BuiltIn.Resources.Append(new ResourceType("shop.example.com", "v1", "coupons", "Coupon", Namespaced: true));
        var parts = word.Split('/');
        if (parts is [var only])
        {
            return known.First(type => type.Kind == only);
        }

        var (group, version, kind) = (parts.Length == 3 ? parts[0] : "", parts[^2], parts[^1]);
        var other = new ResourceType(group, version, kind.ToLowerInvariant() + "s", kind, Namespaced: true);
        return (known.FirstOrDefault(type => (type.Group, type.Kind) == (group, kind)) ?? other) with { Version = version };
    }

    private static JsonObject Parse(string text, string uidPrefix)
    {
        var parts = text.Split('|', 2, StringSplitOptions.TrimEntries);
        var words = parts[0].Split(' ');
        var (type, place) = (TypeOf(words[0]), words[1].Split('/'));
        var json = RecoveryStory.Json($"{{{parts.ElementAtOrDefault(1)}}}");
        (json["apiVersion"], json["kind"]) = (type.ApiVersion, type.Kind);
        var metadata = (json["metadata"] ??= new JsonObject()).AsObject();
        metadata["name"] = place[^1];
        metadata["uid"] ??= uidPrefix + place[^1];
        if (type.Namespaced)
        {
            metadata["namespace"] = place is [var ns, _] ? ns : "shop";
        }

        if (words is [_, _, var relation, var kind, var name])
        {
            var owner = TypeOf(kind);
            metadata["ownerReferences"] = new JsonArray(new JsonObject
            {
                ["apiVersion"] = owner.ApiVersion,
                ["kind"] = owner.Kind,
                ["name"] = name,
                ["uid"] = name,
                ["controller"] = relation == "of",
            });
        }

        return json;
    }
}
