using Daytwo.Cel.Admission;

namespace Daytwo.Unit.Tests.Cel.Parsing;

/// <summary>How deep expressions may be nested: the most that kube-apiserver accepts, and its answer to one level more.</summary>
public sealed class DepthTests
{
    private const string TooHigh = "max recursion depth exceeded";
    private const string TooDeep = "expression recursion limit exceeded: 250";

    [Theory]
    [InlineData("1", "+1", "==1", 249, TooHigh)]
    [InlineData("1", "*1", "==1", 249, TooHigh)]
    [InlineData("1", "+1*1", "==1", 248, TooHigh)]
    [InlineData("[1", "+1", "]==[]", 249, TooHigh)]
    [InlineData("true", "==true", "", 250, TooHigh)]
    [InlineData("true", " in [true]", "", 250, TooHigh)]
    [InlineData("object", ".a", "==1", 249, TooHigh)]
    [InlineData("'a'", ".trim()", "=='a'", 249, TooHigh)]
    [InlineData("", "true?true:", "true", 249, TooDeep)]
    public void Chain_of_operators_is_as_long_as_the_apiserver_accepts(
        string first, string repeated, string last, int most, string error) =>
        AssertMost(n => first + string.Concat(Enumerable.Repeat(repeated, n)) + last, most, error);

    [Theory]
    [InlineData("(", "true", ")", 249, TooDeep)]
    [InlineData("[", "", "]", 250, TooDeep)]
    [InlineData("string(", "'a'", ")", 249, TooDeep)]
    public void Expression_is_as_deep_as_the_apiserver_accepts(string open, string inner, string close, int most, string error) =>
        AssertMost(n => string.Concat(Enumerable.Repeat(open, n)) + inner + string.Concat(Enumerable.Repeat(close, n)), most, error);

    private static void AssertMost(Func<int, string> expression, int most, string error)
    {
        var environment = AdmissionEnvironment.Create();
        Assert.DoesNotContain("recursion", environment.Compile(expression(most)).Error ?? "", StringComparison.Ordinal);
        Assert.Contains(error, environment.Compile(expression(most + 1)).Error, StringComparison.Ordinal);
    }
}
