using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cli.Proof.Explaining;

/// <summary>What a rule matches, which policies are made of it, and what is wrong with it.</summary>
/// <param name="Matches">A line for each resource rule, such as <c>CREATE, UPDATE of pods (core/v1)</c>.</param>
/// <param name="Findings">Why it cannot be rendered, and what may surprise.</param>
/// <param name="Problems">Expressions that do not compile, in the words of the apiserver.</param>
/// <param name="Exceptions">Those in force, with owner and end.</param>
/// <param name="Expired">Names of those whose time is over.</param>
/// <param name="Rendered">The policies and bindings that both outlets use.</param>
internal sealed record RuleExplanation(
    string Rule,
    string Mode,
    string Outlet,
    IReadOnlyList<string> Matches,
    IReadOnlyList<RuleFinding> Findings,
    IReadOnlyList<string> Problems,
    IReadOnlyList<string> Exceptions,
    IReadOnlyList<string> Expired,
    IReadOnlyList<JsonObject> Rendered)
{
    /// <summary>What the expressions of a policy together may cost, for one request and parameter.</summary>
    public const long Budget = 10_000_000;

    /// <summary>Every expression with its type, and what it costs where that was asked for.</summary>
    public IReadOnlyList<ExplainedExpression> Expressions { get; init; } = [];

    /// <summary>Whose schemas the names of fields were checked against; null when they were not checked.</summary>
    public string? CheckedAgainst { get; init; }

    /// <summary>The fields that no schema could be asked about, and why.</summary>
    public IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <summary>What happens to requests when no webhook answers, and why; null for a rule that no webhook serves.</summary>
    public string? WithoutWebhook { get; init; }

    /// <summary>Whether it can be served as it is.</summary>
    public bool Servable => Problems.Count == 0 && Findings.All(finding => finding.Level != FindingLevel.Error);

    /// <summary>Pure.</summary>
    /// <exception cref="ProofException">An API would reject a sample.</exception>
    /// <param name="wall">Decides which exceptions hold.</param>
    /// <param name="costOn">Small objects to find costs with, none for common kinds; null when costs were not asked for.</param>
    public static RuleExplanation Of(
        AdmissionRule rule, IReadOnlyList<RuleException> exceptions, DateTimeOffset wall, IReadOnlyList<JsonObject>? costOn = null)
    {
        var rendered = RuleRenderer.Render(rule, exceptions, wall);
        var judge = rendered.IsRenderable ? RuleJudge.Of(rule, exceptions, wall) : null;
        var problems = (judge?.Problems ?? []).Select(problem => $"{problem.Field}: {problem.Text}");
        var costs =
            costOn is not null && judge is { Problems.Count: 0 } ? new CostTrial(rule, [.. costOn.Select(AsServed)], wall).Costs() : null;
        return new RuleExplanation(
            rule.Metadata.Name,
            rule.Spec.Mode.ToString(),
            rule.Spec.Outlet.ToString(),
            [
                .. rule.Spec.Match.ResourceRules.Select(match =>
                    $"{string.Join(", ", match.Operations.Select(operation => operation.ToString().ToUpperInvariant()))} of {string.Join(", ", match.Resources)} ({string.Join(", ", match.ApiGroups.Select(group => group.Length == 0 ? "core" : group))}/{string.Join(", ", match.ApiVersions)})"
                ),
            ],
            [
                .. rendered.Findings,
                .. UnknownResources
                    .Of(rule.Spec.Match, KnownKinds.Api)
                    .Select(unknown => new RuleFinding
                    {
                        Level = FindingLevel.Warning,
                        Field = unknown.Field,
                        Message = unknown.Message,
                    }),
            ],
            [.. problems],
            [
                .. rendered.Exceptions.Active.Select(exception =>
                    $"{exception.Metadata.Name}, owner {exception.Spec.Owner}, until {exception.Spec.ExpiresAt:u}: {exception.Spec.Reason}"
                ),
            ],
            [.. rendered.Exceptions.Expired.Select(exception => exception.Metadata.Name)],
            [.. rendered.Objects.Select(item => item.Json)])
        {
            WithoutWebhook = EntryPlan.IsServed(rule) ? WebhookFailure.Of(rule).Words : null,
            Expressions =
            [
                .. from expression in judge?.Expressions ?? []
                let field = RuleFields.Of(rule, rendered, expression.Field)
                // What rendering adds to every rule is not the user's.
                where !field.StartsWith("spec.matchConditions", StringComparison.Ordinal)
                select new ExplainedExpression(field, expression.Type, costs?.GetValueOrDefault(field)),
            ],
        };
    }

    /// <summary>A sample as the API would have it.</summary>
    private static JsonObject AsServed(JsonObject sample)
    {
        var read = KnownKinds.Api.Read(sample);
        return read.Refusals is [var refusal, ..]
            ? throw new ProofException($"{sample.Text("kind")} {sample.Text("metadata", "name")}: an API would reject it: {refusal}")
            : read.Json;
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(IReadOnlyList<RuleExplanation>))]
internal sealed partial class ExplanationJson : JsonSerializerContext;

/// <summary>An expression of a rule.</summary>
/// <param name="Field">Such as <c>spec.validations[0].expression</c>.</param>
/// <param name="Type">Of its result; null when it does not compile.</param>
/// <param name="Cost">Null when it was not asked for, and for expressions that are not estimated by themselves.</param>
internal sealed record ExplainedExpression(string Field, string? Type, ExpressionCost? Cost);

/// <summary>What an expression costs, in the units of the apiserver's budgets, the variables it reads included.</summary>
/// <param name="Small">The most on a small object of a common kind.</param>
/// <param name="Large">The most on objects as large as the API takes: the worst that was found, no bound.</param>
/// <param name="LargeObject">On which.</param>
/// <param name="OverBudget">Whether a budget was spent there: the rule's failure policy then decides about the request.</param>
internal sealed record ExpressionCost(long Small, long Large, string LargeObject, bool OverBudget);
