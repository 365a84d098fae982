using Daytwo.Admission.Validating;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Admission;

/// <summary>A <see cref="PolicyCase"/> in one line of YAML, without its braces.</summary>
internal static class InlineCase
{
    public static PolicyCase Of(string members) => new(YamlReader.ReadAll($"{{{members}}}", "test").Single().AsObject());

    public static ValidatingPolicy Policy(string policy) => ValidatingPolicyTests.Compile(Of($"policy: {{{policy}}}"));

    public static ValidationVerdict Verdict(string policy, string request = "", string more = "")
    {
        var item = Of($"policy: {{{policy}}}, request: {{{request}}}, {more}");
        return new ValidatingPolicies([ValidatingPolicyTests.Compile(item)])
            .Evaluate(CaseRequest.Of(item), new CaseCluster(item), TestContext.Current.CancellationToken);
    }

    public static string Times(int count, string item) =>
        string.Join(", ", Enumerable.Range(0, count).Select(i => item.Replace("#", $"{i}")));
}
