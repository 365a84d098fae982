using System.Text.Json.Nodes;

namespace Daytwo.Objects.Comparison;

/// <summary>A field that differs between two states of an object.</summary>
/// <param name="Path">Such as <c>spec.template.spec.containers[web].image</c>.</param>
/// <param name="Before">Null when there was none. Values of Secrets are replaced by <c>(hidden)</c>.</param>
/// <param name="After">Null when there is none.</param>
public sealed record FieldChange(string Path, JsonNode? Before, JsonNode? After);
