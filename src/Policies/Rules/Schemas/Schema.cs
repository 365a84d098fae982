namespace Daytwo.Rules.Schemas;

/// <summary>Which fields a value has. Schemas may contain themselves, so they are compared by reference.</summary>
public sealed class Schema(SchemaKind kind)
{
    public static Schema Scalar { get; } = new(SchemaKind.Scalar);

    /// <summary>Of a value about which nothing is known.</summary>
    public static Schema Anything { get; } = new(SchemaKind.Anything);

    public SchemaKind Kind { get; } = kind;

    /// <summary>Of an object.</summary>
    public IReadOnlyDictionary<string, Schema>? Fields { get; set; }

    /// <summary>What a list or a map holds. An object has it when it accepts more fields than its own.</summary>
    public Schema? Item { get; set; }

    /// <summary>The schema of a field or of a map's entry; null when there can be none of that name.</summary>
    public Schema? Member(string name) => Kind switch
    {
        SchemaKind.Anything => this,
        SchemaKind.Map => Item,
        SchemaKind.Object => Fields!.GetValueOrDefault(name) ?? Item,
        _ => null,
    };

    /// <summary>Whether it accepts that name only because it accepts every name.</summary>
    public bool LeavesOpen(string name) =>
        Kind == SchemaKind.Anything || (Kind == SchemaKind.Object && Item is not null && !Fields!.ContainsKey(name));
}

public enum SchemaKind
{
    Anything,
    Scalar,
    Object,
    List,
    Map,
}
