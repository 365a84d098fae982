using System.Text.Json.Nodes;
using Daytwo.ApiModel.Behaviours;
using Daytwo.ApiModel.CustomResources;
using Daytwo.ApiModel.Decoding;
using Daytwo.ApiModel.Kinds;
using Daytwo.ApiModel.Objects;
using Daytwo.ApiModel.OpenApi;
using Daytwo.ApiModel.Presentation;
using Daytwo.ApiModel.Schema;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Naming;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.ApiModel.Offline;

/// <summary>
/// Reads objects as an API would, without one. It knows the kinds of Kubernetes and those of the CustomResourceDefinitions that it gets.
/// Nothing is stored, and objects are read independently of each other.
/// </summary>
public sealed class OfflineApi
{
    private static readonly KindBehaviours Behaviours = new();

    /// <summary>A group that Kubernetes served before it had <c>apps</c> and <c>networking.k8s.io</c>.</summary>
    private const string FormerGroup = "extensions";

    private readonly KindDefinition[] _kinds;
    private readonly HashSet<string> _completeGroups;
    private OpenApiCatalog? _documents;

    /// <param name="definitions">CustomResourceDefinitions; see <see cref="RefusedDefinitions"/> for invalid ones.</param>
    /// <param name="completeGroups">Groups of custom resources that have no other kinds than these.</param>
    public OfflineApi(IEnumerable<JsonObject> definitions, params IEnumerable<string> completeGroups)
    {
        var refused = new List<string>();
        _kinds = [.. BuiltInResources.All, .. definitions.SelectMany(definition => Custom(definition, refused))];
        RefusedDefinitions = refused;
        _completeGroups = [.. BuiltInResources.All.Select(kind => kind.Group), FormerGroup, .. completeGroups];
    }

    /// <summary>Why an API would reject definitions, each with its name and field.</summary>
    public IReadOnlyList<string> RefusedDefinitions { get; }

    /// <summary>The resource of a kind; null when the kind is not known.</summary>
    public ResourceType? Resource(string apiVersion, string kind) => Find(apiVersion, kind) is { } found ? Type(found) : null;

    /// <summary>
    /// Resources by their name in paths, and the group where it is given, as in <c>deployments</c> and <c>deployments.apps</c>.
    /// </summary>
    public IEnumerable<ResourceType> Named(string resource) =>
        _kinds.Where(kind => kind.Plural == resource || kind.QualifiedPlural == resource).Select(Type);

    /// <summary>Whether objects of a resource have a subresource, such as <c>scale</c>.</summary>
    public bool HasSubresource(ResourceType type, string subresource) =>
        Find(type.ApiVersion, type.Kind)?.Subresource(subresource) is not null;

    /// <summary>Every known resource.</summary>
    public IEnumerable<ResourceType> Resources => _kinds.Select(Type);

    /// <summary>What discovery of such an API says.</summary>
    public ResourceCatalog Catalog => field ??= new(
        [
            .. _kinds.Select(kind => new DiscoveredResource(Type(kind))
            {
                Singular = kind.Singular,
                ShortNames = kind.ShortNames,
                Categories = kind.Categories,
                Verbs = kind.Verbs,
                Subresources = [.. kind.Subresources.Select(subresource => subresource.Name)],
            }),
        ],
        []);

    /// <summary>The release of Kubernetes whose schemas are built in.</summary>
    public static string KubernetesVersion => BuiltInDefinitions.Instance.KubernetesVersion;

    /// <summary>The OpenAPI documents of the kinds whose schemas are known; null for another path.</summary>
    /// <param name="path">What follows <c>/openapi/v3/</c>, such as <c>apis/apps/v1</c>; empty for the index.</param>
    public byte[]? OpenApi(string path)
    {
        // A document names the kind of a subresource only in its operations, and their verbs are not known here.
        _documents ??= new OpenApiCatalog(
            from kind in _kinds
            where kind.Custom is not null || BuiltInDefinitions.Instance.NameOf(kind.Group, kind.Version, kind.Kind) is not null
            select kind with { Subresources = [.. kind.Subresources.Select(below => below with { Verbs = ["update"] })] });
        return path.Length == 0 ? _documents.Index : _documents.Find(path);
    }

    /// <summary>Objects of one resource as <c>kubectl get</c> shows them. An unknown resource has the columns of any.</summary>
    /// <param name="objects">In the version of the resource.</param>
    /// <param name="wide">With the columns of <c>-o wide</c>.</param>
    /// <param name="clock">For ages.</param>
    public ObjectTable Table(ResourceType type, IEnumerable<JsonObject> objects, bool wide, TimeProvider clock)
    {
        var all = Find(type.ApiVersion, type.Kind)?.Columns ?? ColumnDefinition.Standard;
        var columns = all.Where(column => wide || column.Priority == 0).ToArray();
        return new ObjectTable(
            [.. columns.Select(column => column.Name)],
            [.. objects.Select(json => columns.Select(column => Cells.Of(column, json, clock.GetUtcNow())?.ToString() ?? "").ToArray())]);
    }

    /// <summary>
    /// The subresources that take objects of a kind that is not stored itself, as <c>pods/eviction</c> takes an Eviction.
    /// </summary>
    public IEnumerable<(ResourceType Parent, string Subresource)> Taking(string apiVersion, string kind) =>
        from parent in _kinds
        from subresource in parent.Subresources
        where subresource.Kind == kind && subresource.ApiVersion == apiVersion
        select (Type(parent), subresource.Name);

    /// <summary>
    /// Whether every resource of a group is known: that holds for Kubernetes' own groups, seldom for those of custom resources.
    /// </summary>
    public bool KnowsAllOf(string group) => _completeGroups.Contains(group) || !group.Contains('.', StringComparison.Ordinal);

    /// <summary>Every known resource of a group.</summary>
    public IEnumerable<ResourceType> ResourcesOf(string group) => _kinds.Where(kind => kind.Group == group).Select(Type);

    /// <summary>What an API would make of an object that is created so.</summary>
    /// <param name="json">Stays as it is.</param>
    public ObjectReading Read(JsonObject json)
    {
        var (apiVersion, kind) = (json.Text("apiVersion"), json.Text("kind"));
        return Find(apiVersion, kind) is { } known ? Read(json, known, Type(known))
            : new ObjectReading(null, json.Clone(), WhyUnknown(apiVersion, kind) is { } why ? [why] : []);
    }

    /// <summary>What an API would make of an object that is sent to a subresource, such as a Scale to <c>deployments/scale</c>.</summary>
    /// <param name="json">Stays as it is.</param>
    public ObjectReading Read(JsonObject json, ResourceType type, string subresource)
    {
        var parent = Find(type.ApiVersion, type.Kind);
        var kind = parent?.Subresource(subresource) is { Kind: { } own } sent
            ? new KindDefinition
            {
                Group = sent.Group ?? "",
                Version = sent.Version ?? "",
                Kind = own,
                Plural = type.Plural,
                Singular = "",
                Namespaced = type.Namespaced,
            }
            : parent;
        return kind is null ? new ObjectReading(null, json.Clone(), [])
            : (json.Text("apiVersion"), json.Text("kind")) == (kind.ApiVersion, kind.Kind) ? Read(json, kind, type)
            : new ObjectReading(
                type,
                json.Clone(),
                [
                    $"apiVersion, kind: {type.Plural}/{subresource} takes {kind.ApiVersion} {kind.Kind}, not {json.Text("apiVersion")} {json.Text("kind")}",
                ]);
    }

    /// <summary>What <c>RESOURCE/scale</c> returns for an object; null when its resource has no such subresource.</summary>
    public JsonObject? Scale(ResourceType type, JsonObject json) =>
        Find(type.ApiVersion, type.Kind) is { Scale: not null } kind ? ScaleView.Of(kind, json) : null;

    /// <summary>
    /// Why an API would reject the values of an object: its name and labels, and for a custom resource what the definition requires.
    /// </summary>
    /// <param name="read">An object as <see cref="Read(JsonObject)"/> returned it.</param>
    /// <param name="isPartial">Whether required fields may be missing.</param>
    /// <returns>Each with field and value.</returns>
    public IReadOnlyList<string> Check(ObjectReading read, bool isPartial = false) =>
        read.Type is { } type && Find(type.ApiVersion, type.Kind) is { } kind
            ?
            [
                .. MetadataValidation
                    .New(Named(read.Json), kind)
                    .Concat(kind.Custom?.Schema.Validate(read.Json) ?? [])
                    .Where(error => error.Field != "<nil>" && !(isPartial && error.Type == FieldErrorType.Required))
                    .Select(error => error.ToString()),
            ]
            : [];

    /// <summary>An object without a name gets one of five letters after its <c>generateName</c>.</summary>
    private static JsonObject Named(JsonObject json)
    {
        if (json.ObjectName().Length > 0 || json.Child("metadata").Text("generateName") is not { Length: > 0 } prefix)
        {
            return json;
        }

        var named = json.Clone();
        named.Metadata()["name"] = prefix + "abcde";
        return named;
    }

    private static ObjectReading Read(JsonObject json, KindDefinition kind, ResourceType type)
    {
        var value = json.Clone();
        if (KindDecoding.Misfit(kind, value) is { } misfit)
        {
            return new ObjectReading(type, value, [misfit.Explained]);
        }

        string[] unknown = [.. KindDecoding.Unknown(kind, value).Select(path => UnknownFields.Describe(kind, path))];
        KindDecoding.Default(kind, value);
        Behaviours.Of(kind).Complete(value);
        if (kind.Admitted is not null)
        {
            DefaultValues.Fill(value, kind.Admitted);
        }

        return new ObjectReading(type, value, []) { Unknown = unknown };
    }

    public KindDefinition? Find(string apiVersion, string kind) =>
        Array.Find(_kinds, known => known.Kind == kind && known.ApiVersion == apiVersion);

    private static ResourceType Type(KindDefinition kind) => new(kind.Group, kind.Version, kind.Plural, kind.Kind, kind.Namespaced);

    private static IEnumerable<KindDefinition> Custom(JsonObject definition, List<string> refused)
    {
        var value = definition.Clone();
        var behaviour = new DefinitionBehaviour();
        behaviour.Complete(value);
        if (behaviour.Check(value, null).FirstOrDefault() is { } error)
        {
            refused.Add($"CustomResourceDefinition {value.ObjectName()}: {error}");
            return [];
        }

        return DefinitionReader.Kinds(value);
    }

    /// <summary>Why no API can have a kind; null when it may be that of a definition not given here.</summary>
    private string? WhyUnknown(string apiVersion, string kind)
    {
        if (Taking(apiVersion, kind).Select(taking => $"{taking.Parent.Plural}/{taking.Subresource}").Distinct().ToList() is
            { Count: > 0 } takers)
        {
            return $"apiVersion, kind: objects of kind {kind} are not stored; they are sent to {string.Join(" or ", takers)}";
        }

        var group = apiVersion.Contains('/', StringComparison.Ordinal)
            ? apiVersion[..apiVersion.IndexOf('/', StringComparison.Ordinal)]
            : "";
        string[] elsewhere = [.. _kinds.Where(known => known.Kind == kind).Select(known => known.ApiVersion)];
        var sameGroup = Array.Exists(_kinds, known => known.Group == group && known.Kind == kind);
        if (!KnowsAllOf(group)
            && !sameGroup
            && !(elsewhere.Length > 0 && NearestWord.To(group, _kinds.Select(known => known.Group)) is not null))
        {
            return null;
        }

        var near = NearestWord.To(kind, ResourcesOf(group).Select(known => known.Kind));
        var meant =
            elsewhere.Length > 0 ? $"; it is in {string.Join(" and ", elsewhere)}"
            : near is not null ? $"; did you mean {near}?"
            : "";
        return $"apiVersion, kind: there is no kind {kind} in {apiVersion}{meant}";
    }
}

/// <summary>An object as an API would have it.</summary>
/// <param name="Type">Null when its kind is not known.</param>
/// <param name="Json">The object with its defaults, without empty and unknown fields.</param>
/// <param name="Refusals">Why an API would reject it, each with the field. None for an unknown kind that may be a custom one.</param>
public sealed record ObjectReading(ResourceType? Type, JsonObject Json, IReadOnlyList<string> Refusals)
{
    /// <summary>
    /// Fields that the kind does not have, each with what may have been meant. An API leaves them out; only clients that ask for it, as
    /// kubectl does, have the object refused.
    /// </summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];
}
