using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.ApiModel.Protobuf;
using Daytwo.ApiModel.Schema;

namespace Daytwo.ApiModel.Kinds;

/// <summary>
/// A served kind in one version: everything the API must know of it, as data. Built-in kinds come from
/// <c>kinds.json</c>, custom ones from their definition.
/// </summary>
/// <remarks>The setters take null for absent: the generated JSON reader sets what the JSON lacks to null.</remarks>
public sealed record KindDefinition
{
    private static readonly string[] AllVerbs = ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"];

    /// <summary>The API group; empty for the core group.</summary>
    public required string Group { get; init; }

    public required string Version { get; init; }

    public required string Plural { get; init; }

    public required string Singular { get; init; }

    public required string Kind { get; init; }

    public string? ListKind { get; init; }

    public bool Namespaced { get; init; }

    public IReadOnlyList<string> ShortNames { get; init => field = value ?? []; } = [];

    public IReadOnlyList<string> Categories { get; init => field = value ?? []; } = [];

    public IReadOnlyList<string> Verbs { get; init => field = value ?? AllVerbs; } = AllVerbs;

    public IReadOnlyList<SubresourceDefinition> Subresources { get; init => field = value ?? []; } = [];

    public IReadOnlyList<ColumnDefinition> Columns { get; init => field = value ?? ColumnDefinition.Standard; } = ColumnDefinition.Standard;

    /// <summary>
    /// Field selectors beyond <c>metadata.name</c> and <c>metadata.namespace</c>, with the path each reads in stored form.
    /// </summary>
    public IReadOnlyDictionary<string, string> SelectableFields
    {
        get;
        init => field = value ?? new Dictionary<string, string>();
    } = new Dictionary<string, string>();

    /// <summary>The collection objects are stored in when it is another resource's (both Event kinds are one).</summary>
    public string? StoredAs { get; init; }

    /// <summary>This version's field names, with what stored objects call them.</summary>
    public IReadOnlyDictionary<string, string> Renames
    {
        get;
        init => field = value ?? new Dictionary<string, string>();
    } = new Dictionary<string, string>();

    /// <summary>Whether <c>metadata.generation</c> counts changes of the wanted state.</summary>
    public bool Generation { get; init; }

    /// <summary>The rule for names of objects.</summary>
    public NameRule Names { get; init; }

    public ScalePaths? Scale { get; init; }

    /// <summary>Whether a new object keeps the status it is created with.</summary>
    public bool KeepsStatus { get; init; }

    /// <summary>Whether an update of a missing object creates it.</summary>
    public bool CreateOnUpdate { get; init; }

    /// <summary>Values of absent fields, see <see cref="Decoding.DefaultValues"/>.</summary>
    public JsonObject? Defaults { get; init; }

    /// <summary>Values that the API itself gives to absent fields, which get no owner; as <see cref="Defaults"/>.</summary>
    public JsonObject? Admitted { get; init; }

    /// <summary>What a new object gets, whatever its creator sends.</summary>
    public JsonObject? Initial { get; init; }

    /// <summary>Whether a replacement may leave out the version it replaces.</summary>
    public bool ReplacedOnlyByVersion { get; init; }

    /// <summary>The definition of a custom kind; null for built-in kinds.</summary>
    [JsonIgnore]
    public CustomKind? Custom { get; init; }

    [JsonIgnore]
    public string ApiVersion => Group.Length == 0 ? Version : $"{Group}/{Version}";

    /// <summary>The plural with its group, as messages name resources.</summary>
    [JsonIgnore]
    public string QualifiedPlural => Group.Length == 0 ? Plural : $"{Plural}.{Group}";

    /// <summary>Where objects of every version of this resource are stored.</summary>
    [JsonIgnore]
    public string Collection => StoredAs ?? QualifiedPlural;

    [JsonIgnore]
    public string ListKindName => ListKind ?? Kind + "List";

    /// <summary>What every object has without being sent; null for nothing.</summary>
    [JsonIgnore]
    public JsonObject? Blank => Custom is null ? WireShape.Blank(ApiVersion, Kind) ?? Structures : null;

    /// <summary>The structures that objects of a kind without a wire shape always have.</summary>
    public JsonObject? Structures { get; init; }

    public SubresourceDefinition? Subresource(string name) => Subresources.FirstOrDefault(s => s.Name == name);

    /// <summary>Whether objects have a status that only the status subresource writes.</summary>
    [JsonIgnore]
    public bool HasStatus => Subresource("status") is not null;

    /// <summary>The group version kind that errors and managed fields name.</summary>
    public override string ToString() => $"{ApiVersion}, Kind={Kind}";
}

/// <summary>A subresource of a kind; group, version and kind are given when its objects are of another kind, such as Scale.</summary>
public sealed record SubresourceDefinition(
    string Name, IReadOnlyList<string> Verbs, string? Group = null, string? Version = null, string? Kind = null)
{
    /// <summary>The apiVersion of its objects, when they are of another kind.</summary>
    public string? ApiVersion => string.IsNullOrEmpty(Group) ? Version : $"{Group}/{Version}";
}

/// <summary>Where the scale subresource reads and writes, as JSON paths.</summary>
/// <param name="Selector">The path of the label selector; null when the kind has none.</param>
public sealed record ScalePaths(string SpecReplicas, string StatusReplicas, string? Selector = null);

/// <summary>One version of a CustomResourceDefinition.</summary>
/// <param name="Schema">The version's schema.</param>
/// <param name="StorageVersion">The version objects are stored in.</param>
public sealed record CustomKind(CustomResourceSchema Schema, string StorageVersion)
{
    /// <summary>The warning each request to this version gets when it is deprecated.</summary>
    public string? DeprecationWarning { get; init; }
}

/// <summary>What names the objects of a kind may have.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<NameRule>))]
public enum NameRule
{
    /// <summary>A DNS subdomain (RFC 1123).</summary>
    [JsonStringEnumMemberName("subdomain")]
    Subdomain,

    /// <summary>A DNS label (RFC 1123): no dots, at most 63 characters.</summary>
    [JsonStringEnumMemberName("label")]
    Label,

    /// <summary>Anything that is one segment of a path.</summary>
    [JsonStringEnumMemberName("pathSegment")]
    PathSegment,
}
