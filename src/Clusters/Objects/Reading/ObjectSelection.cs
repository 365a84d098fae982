using System.Text.Json.Nodes;

namespace Daytwo.Objects.Reading;

/// <summary>Which objects of a snapshot are wanted.</summary>
public sealed record ObjectSelection
{
    /// <summary>Everything.</summary>
    public static ObjectSelection All { get; } = new();

    /// <summary>The resources and names that are wanted; none for everything.</summary>
    public IReadOnlyList<WantedObjects> Wanted { get; init; } = [];

    /// <summary>The namespace; null for all. Objects of the cluster are selected by their resource, whatever this says.</summary>
    public string? Namespace { get; init; }

    /// <summary>What else must hold of an object, such as its labels; null for nothing.</summary>
    public Predicate<JsonObject>? Filter { get; init; }
}

/// <summary>Objects of a resource.</summary>
/// <param name="Resource">As people name it, such as <c>deploy</c> or <c>deployments.apps</c>.</param>
/// <param name="Name">Null for all.</param>
public sealed record WantedObjects(string Resource, string? Name = null);
