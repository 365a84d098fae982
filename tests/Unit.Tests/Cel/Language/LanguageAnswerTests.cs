using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Cel;
using Daytwo.Cel.Cases;
using Daytwo.Unit.Tests.Cel.Recorded;

namespace Daytwo.Unit.Tests.Cel.Language;

/// <summary>
/// Macros, optionals, operators, literals, conversions and mistakes over one object, as the
/// apiservers answered: value, error, compile error and cost.
/// </summary>
public sealed class LanguageAnswerTests
{
    [Fact]
    public void Expressions_are_answered_as_by_the_apiserver() => Agree("Language/answers.jsonl", CelDialect.Kubernetes136);

    [Fact]
    public void Expressions_are_answered_as_by_the_next_apiserver() => Agree("Language/answers37.jsonl", CelDialect.Kubernetes137);

    /// <summary>Messages of google.protobuf: both versions answer alike.</summary>
    [Theory]
    [InlineData(CelDialect.Kubernetes136)]
    [InlineData(CelDialect.Kubernetes137)]
    public void Messages_are_answered_as_by_the_apiserver(CelDialect dialect) => Agree("Language/messages.jsonl", dialect);

    [Theory]
    [InlineData("[[1]].flatten(9223372036854775807)")]
    [InlineData("[[1], [2]].flatten(-7)")]
    public void Cost_beyond_all_bounds_exceeds_the_limit(string expression)
    {
        var environment = CelEnvironment.Create();
        var result = environment.Compile(expression).Program!.Evaluate(new CelActivation(environment));
        Assert.Equal(CelOutcome.OverBudget, result.Outcome);
    }

    private static void Agree(string file, CelDialect dialect) => RecordedCases.Agree(file, cells =>
    {
        var question = JsonSerializer.SerializeToUtf8Bytes(new { expr = cells[0], vars = new { @object = cells[1] } });
        var answer = JsonNode.Parse(ExpressionCases.Answer(question, dialect));

        // The answer recorded stands for ours when both mean the same, however numbers are written.
        return JsonNode.DeepEquals(answer, JsonNode.Parse(cells[2].GetRawText())) ? RecordedCases.Text(cells[2]) : answer!.ToJsonString();
    });
}
