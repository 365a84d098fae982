using System.Text.Json;
using Daytwo.Admission.Matching;
using Daytwo.Admission.Validating;
using Daytwo.Admission.Webhooks;

namespace Daytwo.Unit.Tests.Admission.Matching;

/// <summary>Which requests a policy is for. Each is "in" or "out", or the "policy" or its "binding" cannot tell.</summary>
public sealed class MatchingTests
{
    private const string Red = "{metadata: {labels: {team: red}}}";
    private const string Namespace = "resource: namespaces, kind: Namespace, ";
    private const string Broken = "{matchExpressions: [{key: team, operator: Near}]}";
    private const string Apps = "apiGroups: [apps], apiVersions: [v1], operations: [CREATE]";
    private const string Cluster = """
        cluster: {namespaces: {red: {team: red}, blue: {team: blue}}, equivalents: [{group: old, version: v1, resource: sets},
          {group: kindless, version: v1, resource: sets}, {group: apps, version: v1, resource: sets, kind: Set}]}
        """;

    [Theory]
    [InlineData("matchLabels: {team: red}", "in out out")]
    [InlineData("matchExpressions: [{key: team, operator: In, values: [green, red]}]", "in out out")]
    [InlineData("matchExpressions: [{key: team, operator: In, values: ['']}]", "out out out")]
    [InlineData("matchExpressions: [{key: team, operator: NotIn, values: [green, red]}]", "out in in")]
    [InlineData("matchExpressions: [{key: team, operator: Exists}]", "in in out")]
    [InlineData("matchExpressions: [{key: team, operator: DoesNotExist}]", "out out in")]
    [InlineData("matchExpressions: [{key: team, operator: Exists}, {key: team, operator: NotIn, values: [red]}]", "out in out")]
    [InlineData("matchExpressions: [{key: team, operator: Near}]", "policy policy policy")]
    public void Selector_tells_red_blue_and_unlabelled_objects_apart(string selector, string outcomes)
    {
        string[] unlabelled = ["{}", "{metadata: 1}", "{metadata: {}}", "{metadata: {labels: 1}}", "{metadata: {labels: {team: 1}}}"];
        string Of(string value) => Outcome($"objectSelector: {{{selector}}}", $"name: a, namespace: red, oldObject: {value}");
        Assert.All(unlabelled, bare => Assert.Equal(outcomes, $"{Of(Red)} {Of("{metadata: {labels: {team: blue}}}")} {Of(bare)}"));
    }

    [Theory]
    [InlineData("namespace: red", "in")]
    [InlineData("namespace: blue, object: " + Red, "out")]
    [InlineData(Namespace + "namespace: new, object: " + Red, "in")]
    [InlineData(Namespace + "object: {}", "out")]
    [InlineData(Namespace + "namespace: red, operation: UPDATE, object: {}", "out")]
    [InlineData(Namespace + "namespace: red, operation: DELETE", "in")]
    [InlineData(Namespace + "namespace: blue, operation: UPDATE, subresource: status, object: " + Red, "out")]
    public void Namespace_has_its_stored_labels_unless_the_request_writes_them(string request, string outcome) =>
        Assert.Equal(outcome, Outcome("namespaceSelector: {matchLabels: {team: red}}", request));

    [Theory]
    [InlineData("namespaceSelector: " + Broken, "namespace: red", "policy")]
    [InlineData("namespaceSelector: " + Broken, "", "in")]
    [InlineData("namespaceSelector: " + Broken + ", objectSelector: {matchLabels: {a: b}}", "namespace: red, object: {}", "out")]
    [InlineData("objectSelector: " + Broken + ", resourceRules: [{apiGroups: [''], resources: [pods]}]", "", "out")]
    [InlineData("", "namespace: gone", "binding")]
    public void What_cannot_be_told_is_an_error_only_if_all_else_matches(string match, string request, string outcome) =>
        Assert.Equal(outcome, Outcome(match, request));

    [Theory]
    [InlineData("resources: [jobs, sets]", "group: apps", "in")]
    [InlineData("resources: [sets]", "group: apps, version: v2", "out")]
    [InlineData("resources: [sets]", "group: other", "out")]
    [InlineData("resources: [sets]", "group: apps, operation: UPDATE", "out")]
    [InlineData("resources: [jobs]", "group: apps", "out")]
    [InlineData("resources: [sets/scale]", "group: apps, subresource: scale", "in")]
    [InlineData("resources: [sets/scale]", "group: apps, subresource: status", "out")]
    [InlineData("resources: ['sets/*']", "group: apps, subresource: status", "in")]
    [InlineData("resources: [sets], resourceNames: [a, b]", "group: apps, name: b", "in")]
    [InlineData("resources: [sets], scope: Namespaced", "group: apps, namespace: red", "in")]
    [InlineData("resources: [sets], scope: Cluster", "group: apps", "in")]
    [InlineData("resources: [sets], scope: Other", "group: apps", "out")]
    public void Rule_takes_in_or_excludes_exactly_what_it_names(string rule, string request, string outcome)
    {
        var rules = $"[{{}}, {{{Apps}, {rule}}}], matchPolicy: Exact";
        Assert.Equal(outcome, Outcome($"resourceRules: {rules}", $"resource: sets, {request}"));
        Assert.Equal(outcome == "in" ? "out" : "in", Outcome($"excludeResourceRules: {rules}", $"resource: sets, {request}"));
    }

    [Theory]
    [InlineData("resourceRules", "apps", "a", "in")]
    [InlineData("resourceRules", "apps", "b", "out")]
    [InlineData("resourceRules", "old", "b", "out")]
    [InlineData("resourceRules", "kindless", "a", "policy")]
    [InlineData("excludeResourceRules", "apps", "a", "out")]
    [InlineData("excludeResourceRules", "other", "a", "in")]
    [InlineData("excludeResourceRules", "kindless", "a", "policy")]
    public void Rule_reaches_a_request_through_an_equivalent_group_of_known_kind(string list, string group, string name, string outcome) =>
        Assert.Equal(outcome, Outcome(
            $"{list}: [{{apiGroups: [{group}], apiVersions: [v1], operations: ['*'], resources: [sets], resourceNames: [{name}]}}]",
            "group: old, resource: sets, name: a"));

    [Fact]
    public void Webhook_whose_namespace_cannot_be_told_is_not_called_and_gives_an_error()
    {
        var item = InlineCase.Of($$"""
            request: {group: apps, resource: sets, namespace: red}, {{Cluster}},
            webhook: {rules: [{ {{Apps}}, resources: [sets]}], namespaceSelector: {{Broken}} }
            """);
        var webhook = new CompiledWebhook("checks", item.Json["webhook"].Deserialize(WebhookJson.Default.AdmissionWebhook)!);
        var match = webhook.Match(CaseRequest.Of(item), new CaseCluster(item), TestContext.Current.CancellationToken);
        Assert.Equal((false, true, false), (match.Called, match.Error is not null, match.IsForbidden));
    }

    [Theory]
    [InlineData("admissionregistration", "validatingadmissionpolicybindings mutatingadmissionpolicies mutatingadmissionpolicybindings")]
    [InlineData("authentication", "tokenreviews selfsubjectreviews")]
    [InlineData("authorization", "localsubjectaccessreviews selfsubjectaccessreviews selfsubjectrulesreviews subjectaccessreviews")]
    public void Policies_and_reviews_are_exempt_and_nothing_else(string group, string resources) => Assert.All(resources.Split(' '), one =>
    {
        Assert.Equal("out", Outcome("", $"group: {group}.k8s.io, resource: {one}"));
        Assert.Equal("in", Outcome("", $"group: {group}.k8s.io, resource: others"));
        Assert.Equal("in", Outcome("", $"group: example.com, resource: {one}"));
    });

    [Fact]
    public void Policies_are_found_by_group_resource_and_subresource_and_remembered_within_bounds()
    {
        var policy = InlineCase.Policy($"matchConstraints: {{resourceRules: [{{{Apps}, resources: [sets, '*/scale']}}]}}");
        var index = new ResourceIndex<ValidatingPolicy>([policy], one => one.Matcher);
        var (request, cluster) = (CaseRequest.Of(new([])), new CaseCluster(new([])));
        ValidatingPolicy[] Find(string group, string resource, string below = "") =>
            index.For(request with { Resource = new(group, "v1", resource), Subresource = below }, cluster);
        Assert.Equal([policy], Find("apps", "sets"));
        Assert.Empty(Find("other", "sets").Concat(Find("apps", "jobs")).Concat(Find("apps", "sets", "status")));
        Assert.All(Enumerable.Range(4, 4092), i => Assert.Same(Find("apps", $"r{i}", "scale"), Find("apps", $"r{i}", "scale")));
        Assert.NotSame(Find("apps", "more", "scale"), Find("apps", "more", "scale"));
    }

    private static string Outcome(string match, string request) =>
        InlineCase.Verdict($"matchConstraints: {{{match}}}, validations: [{{expression: 'false'}}]", request, Cluster).Denial switch
        {
            null => "out",
            { IsError: false } => "in",
            var error => error.Binding ?? "policy",
        };
}
