using Daytwo.Admission.Mutating;
using Daytwo.Admission.Params;
using Daytwo.Admission.Policies;
using Daytwo.Cel.Values;
using Daytwo.Unit.Tests.Admission.Mutating;

namespace Daytwo.Unit.Tests.Admission.Params;

public sealed class ParamLookupTests
{
    private const string Deny = "parameterNotFoundAction: Deny";

    private const string Stored = "params: [{id: home-a, kind: ConfigMap, metadata: {name: a, namespace: home}}, "
        + "{id: home-b, kind: ConfigMap, metadata: {name: b, namespace: home, labels: {use: it}}}, "
        + "{id: other-a, kind: ConfigMap, metadata: {name: a, namespace: other}}, {id: limit-a, kind: Limit, metadata: {name: a}}]";

    [Theory]
    [InlineData("ConfigMap", $"name: a, {Deny}", "home", "home-a")]
    [InlineData("ConfigMap", "name: a, namespace: other", "home", "other-a")]
    [InlineData("ConfigMap", "name: a, namespace: other", "", "other-a")]
    [InlineData("ConfigMap", "selector: {}", "home", "home-a home-b")]
    [InlineData("ConfigMap", "selector: {}, namespace: other", "home", "other-a")]
    [InlineData("ConfigMap", $"selector: {{matchLabels: {{use: it}}}}, {Deny}", "home", "home-b")]
    [InlineData("ConfigMap", "selector: {matchLabels: {use: it}}", "other", "")]
    [InlineData("ConfigMap", "name: b", "other", "")]
    [InlineData("Limit", "name: a", "home", "limit-a")]
    [InlineData("Limit", "selector: {}", "", "limit-a")]
    public void Parameters_come_from_the_namespace_of_the_reference_or_else_of_the_request(
        string kind, string reference, string ns, string ids)
    {
        var found = Find(kind, $"{{{reference}}}", ns);

        Assert.Null(found.Error);
        Assert.Equal(ids, string.Join(' ', found.Values.Select(value => (string?)JsonConversion.Document(value)!["id"])));
    }

    [Theory]
    [InlineData(null, $"{{name: absent, {Deny}}}")]
    [InlineData("Unknown", "null")]
    [InlineData(null, "null")]
    public void Without_a_kind_or_a_reference_the_policy_runs_once_with_null(string? kind, string reference)
    {
        var found = Find(kind, reference, "home");

        Assert.Equal((null, CelKind.Null), (found.Error, Assert.Single(found.Values).Kind));
    }

    [Theory]
    [InlineData("Unknown", "name: a", "home", "Kind:Unknown")]
    [InlineData("ConfigMap", "name: a", "", "cluster-scoped")]
    [InlineData("Limit", "name: a, namespace: home", "home", "paramRef.namespace")]
    [InlineData("Limit", "name: a, selector: {}", "", "paramRef.selector")]
    [InlineData("Limit", $"name: a, selector: {{}}, {Deny}", "", "paramRef.selector")]
    [InlineData("Limit", "", "", "name or selector")]
    [InlineData("Limit", "selector: {matchExpressions: [{key: a, operator: Near}]}", "", "Near")]
    [InlineData("Limit", $"name: b, {Deny}", "", "parameterNotFoundAction")]
    [InlineData("Limit", $"selector: {{matchLabels: {{use: it}}}}, {Deny}", "", "parameterNotFoundAction")]
    public void Reference_that_cannot_be_followed_is_an_error_with_its_cause(string kind, string reference, string ns, string cause)
    {
        var found = Find(kind, $"{{{reference}}}", ns);

        Assert.Contains(cause, found.Error, StringComparison.Ordinal);
        Assert.Empty(found.Values);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("absent")]
    public void Parameters_that_have_not_been_read_are_neither_present_nor_absent(string name)
    {
        var found = Find("Limit", $"{{name: {name}, parameterNotFoundAction: Allow}}", "", synced: "false");

        Assert.Contains("synced", found.Error, StringComparison.Ordinal);
        Assert.Empty(found.Values);
    }

    private static ParamSet Find(string? kind, string reference, string ns, string synced = "true")
    {
        var item = InlineCase.Of($"request: {{namespace: '{ns}'}}, cluster: {{synced: {synced}, {Stored}}}");
        var lookup = new ParamLookup(
            kind is null ? null : new ParamKind { ApiVersion = "v1", Kind = kind },
            InlineMutation.Binding($"paramRef: {reference}").Spec.ParamRef);
        return lookup.Find(CaseRequest.Of(item), new CaseCluster(item));
    }
}
