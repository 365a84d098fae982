using System.Text.Json.Nodes;
using Daytwo.ApiModel.Objects;

namespace Daytwo.ApiModel.Selectors;

/// <summary>Requirements on fields that must all hold.</summary>
public sealed record FieldSelector(IReadOnlyList<FieldRequirement> Requirements)
{
    /// <param name="value">An object in stored form.</param>
    public bool Matches(JsonObject value) => Requirements.All(r => Text(r, value) == r.Value != r.Negated);

    private static string Text(FieldRequirement requirement, JsonObject value) =>
        JsonPath.First(requirement.Path, value)?.ToString() is { Length: > 0 } text ? text : requirement.Fallback;
}

/// <summary>One condition on a field's text.</summary>
/// <param name="Path">Where stored objects have the field.</param>
/// <param name="Fallback">The text of an absent field.</param>
public sealed record FieldRequirement(string Path, string Fallback, string Value, bool Negated);
