using System.Text.Json.Serialization;

namespace Daytwo.Cli.Proof.Auditing;

/// <summary>What an audit came to.</summary>
/// <param name="Objects">How many objects were read.</param>
internal sealed record AuditReport(
    DateTimeOffset StartedAt,
    double Seconds,
    long Objects,
    AuditCounts Summary,
    IReadOnlyList<RuleCounts> Rules,
    [property: JsonIgnore] IReadOnlyList<AuditSection> Sections)
{
    /// <summary>How many results are counted but not listed.</summary>
    public long LeftOff => Sections.Sum(section => section.LeftOff);

    public IEnumerable<AuditResult> Results => Sections.SelectMany(section => section.Results);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(AuditReport))]
internal sealed partial class AuditJson : JsonSerializerContext;

/// <summary>The results of one report: of the whole audit, or of one namespace.</summary>
/// <param name="Namespace">Null for the whole, and for what has no namespace.</param>
/// <param name="Summary">Of all results.</param>
/// <param name="Results">Worst first; passes are only counted.</param>
/// <param name="LeftOff">How many more there were.</param>
internal sealed record AuditSection(string? Namespace, AuditCounts Summary, IReadOnlyList<AuditResult> Results, long LeftOff);

/// <summary>How many results there were of each kind, those that were left off included.</summary>
internal sealed record AuditCounts(long Pass, long Fail, long Warn, long Error, long Skip)
{
    public static AuditCounts None { get; } = new(0, 0, 0, 0, 0);

    /// <summary>Whether every object keeps every rule that could be judged.</summary>
    [JsonIgnore]
    public bool Clean => Fail + Warn + Error == 0;

    [JsonIgnore]
    public long Total => Pass + Fail + Warn + Error + Skip;

    /// <summary>These and one more.</summary>
    public AuditCounts With(AuditOutcome outcome) => outcome switch
    {
        AuditOutcome.Pass => this with { Pass = Pass + 1 },
        AuditOutcome.Fail => this with { Fail = Fail + 1 },
        AuditOutcome.Warn => this with { Warn = Warn + 1 },
        AuditOutcome.Error => this with { Error = Error + 1 },
        _ => this with { Skip = Skip + 1 },
    };
}

/// <summary>The result counts of one rule.</summary>
internal sealed record RuleCounts(string Rule, AuditCounts Summary);
