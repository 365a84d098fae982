using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.History;

namespace Daytwo.Cli.Objects;

/// <summary>What <c>backup history -o json</c> prints.</summary>
internal sealed record HistoryReport(IReadOnlyList<ChangeRow> Changes)
{
    /// <summary>Gaps and damage in the backup; absent when none were met.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }
}

/// <summary>One change of an object.</summary>
/// <param name="At">When, in UTC; absent when nothing says so.</param>
internal sealed record ChangeRow(
    long Revision, DateTimeOffset? At, string Resource, string? Namespace, string Name, ChangeKind Change, IReadOnlyList<FieldRow> Fields)
{
    public static ChangeRow Of(ObjectChange change) => new(
        change.Revision,
        change.At?.ToUniversalTime(),
        change.Key.Resource,
        change.Key.Namespace,
        change.Key.Name,
        change.Kind,
        FieldRow.Of(change.Fields));
}

/// <summary>One field that was changed. Values of Secrets are hidden.</summary>
internal sealed record FieldRow(string Path, JsonNode? Before, JsonNode? After)
{
    public static IReadOnlyList<FieldRow> Of(IReadOnlyList<FieldChange> fields) =>
        [.. fields.Select(field => new FieldRow(field.Path, field.Before, field.After))];
}

/// <summary>What <c>backup diff -o json</c> prints.</summary>
internal sealed record DifferenceReport(string Before, string After, IReadOnlyList<DifferenceRow> Differences)
{
    /// <summary>Gaps and damage in the backup; absent when none were met.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }
}

/// <summary>One object that differs.</summary>
internal sealed record DifferenceRow(
    string Resource, string? Namespace, string Name, DifferenceKind Difference, IReadOnlyList<FieldRow> Fields)
{
    public static DifferenceRow Of(ObjectDifference difference) => new(
        difference.Key.Resource, difference.Key.Namespace, difference.Key.Name, difference.Kind, FieldRow.Of(difference.Fields));
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(HistoryReport))]
[JsonSerializable(typeof(DifferenceReport))]
[JsonSerializable(typeof(RecoveryReport))]
internal sealed partial class ObjectReportsJson : JsonSerializerContext;
