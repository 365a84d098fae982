using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Admission.Policies;
using Daytwo.Admission.Validating;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>What entries that fail closed carry of their rules.</summary>
public sealed class EntryScopeTests
{
    private const string Closed = "webhook: {failurePolicy: Fail}";
    private const string Shop = "namespaceSelector: {matchLabels: {team: shop}}";
    private const string Condition = "matchConditions: [{name: c, expression: \"object.metadata.name != 'a'\"}]";

    private static readonly WebhookTarget Target = WebhookTarget.OfService("daytwo-system", "daytwo-webhooks");

    [Fact]
    public void Rules_share_an_entry_only_when_they_select_the_same()
    {
        var plan = EntryPlan.Of([Rule("a", Shop), Rule("b", ""), Rule("c", Shop), Rule("d", Condition)]);

        Assert.Equal(["a c", "b", "d"], plan.Entries.Values.Select(rules => string.Join(' ', rules.Select(rule => rule.Metadata.Name))));
        Assert.Equal(["shop", null, null], Entries(plan).Select(entry => (string?)entry["namespaceSelector"]!["matchLabels"]?["team"]));
        Assert.All(plan.Entries.Keys, entry => Assert.Equal(entry with { Lane = 0 }, WebhookEntry.OfPath(entry.Path)));
        Assert.Equal(3, plan.Entries.Keys.Select(entry => entry.Path).Distinct().Count());
    }

    [Fact]
    public void Rules_that_fail_open_share_an_entry_without_their_scopes()
    {
        var plan = EntryPlan.Of([Rule("a", Shop, "failurePolicy: Ignore"), Rule("b", Condition, "mode: Warn")]);

        var entry = Assert.Single(Entries(plan));
        Assert.Equal(
            ("Ignore", "", null), ((string?)entry["failurePolicy"], Conditions(entry), entry["namespaceSelector"]!["matchLabels"]));
    }

    [Fact]
    public void Rule_with_defaults_is_open_for_the_pod_network_and_closed_for_the_rest()
    {
        var entries = Entries(EntryPlan.Of([Rule("a", "", "mode: Enforce")]));

        Assert.Equal(
            ["Ignore starts-the-pod-network", "Fail not-the-pod-network"],
            entries.Select(entry => $"{entry["failurePolicy"]} {Conditions(entry)}"));
        Assert.Equal($"!({entries[0]["matchConditions"]![0]!["expression"]})", (string?)entries[1]["matchConditions"]![0]!["expression"]);
    }

    [Theory]
    [InlineData(Condition, Closed, "match-condition-0")]
    [InlineData(Condition, Closed + ", failurePolicy: Ignore", "")]
    [InlineData("matchConditions: [{name: c, expression: 'true'}, {name: d, expression: 'object.'}]", Closed, "")]
    [InlineData("matchConditions: [{name: c, expression: \"params.data.on == 'y'\"}]", Closed + ", params: {configMap: {name: p}}", "")]
    public void Conditions_are_carried_unless_that_could_change_a_verdict_or_be_refused(string match, string more, string carried)
    {
        var plan = EntryPlan.Of([Rule("a", match, more)]);

        Assert.Equal(carried, Conditions(Entries(plan)[0]));
        Assert.Equal("", Conditions(Entries(plan, closed: false)[0]));
        Assert.Equal("", Conditions(Entries(plan.WithoutWrittenConditions())[0]));
    }

    [Theory]
    [InlineData("Deployment", "x", true), InlineData("Deployment", "y", false), InlineData("StatefulSet", "y", true)]
    public void Names_narrow_only_the_resource_rule_that_lists_them(string kind, string name, bool isCalled)
    {
        var rule = InlineRules.Rule("a", resources: "resourceNames: [x] | resources: [statefulsets]");
        var condition = Assert.Single(Entries(EntryPlan.Of([rule]))[0]["matchConditions"]!.AsArray())!["expression"]!.ToJsonString();

        // A policy that validates with the condition evaluates it as an apiserver does.
        var spec = $"outlet: Policy, validations: [{{expression: {condition}, message: m}}]";
        var judge = InlineRules.Rule("b", spec, resources: "resources: [deployments, statefulsets]");
        var made = RuleRenderer.Render(judge, [], TestFiles.Wall);
        var policy = ValidatingPolicy.Compile(
            made.Objects[0].Json.Deserialize(PolicyJson.Default.ValidatingAdmissionPolicy)!,
            made.Objects[1].Json.Deserialize(PolicyJson.Default.ValidatingAdmissionPolicyBinding)!);
        var request = SampleObjects.Creation(InlineRules.Yaml($"kind: {kind}, metadata: {{name: {name}}}")) with { Name = name };

        var verdict = new ValidatingPolicies([policy]).Evaluate(request, SampleObjects.Cluster, CancellationToken.None);

        Assert.Equal(isCalled, verdict.Findings is []);
        Assert.DoesNotContain(verdict.Findings, finding => finding.IsError);
    }

    [Fact]
    public void Selector_that_the_API_would_refuse_is_left_out()
    {
        var rule = Rule("a", "objectSelector: {matchExpressions: [{key: k, operator: In, values: ['no value']}]}");

        Assert.Empty(Entries(EntryPlan.Of([rule]))[0]["objectSelector"]!.AsObject());
    }

    [Fact]
    public void Exception_is_carried_until_it_expires()
    {
        var exception = YamlReader
            .ReadAll("""{metadata: {name: e}, spec: {rules: [a], match: {names: [x]}, expiresAt: "2026-12-02T00:00:00Z"}}""", "test")
            .Single()
            .Deserialize(CrdsJson.Default.RuleException)!;

        Assert.Equal("not-exempt", Conditions(Entries(EntryPlan.Of([Rule("a", "")], [exception], TestFiles.Wall))[0]));
        Assert.Equal("", Conditions(Entries(EntryPlan.Of([Rule("a", "")], [exception], TestFiles.Wall.AddDays(1)))[0]));
    }

    [Fact]
    public void Mutations_that_fail_closed_are_called_in_the_order_of_their_names()
    {
        const string mutates = Closed + ", mutations: [{jsonPatch: {expression: '[]'}}]";
        var plan = EntryPlan.Of([Rule("c", Shop, mutates), Rule("b", "", mutates), Rule("a", Shop, mutates)]);

        Assert.Equal(["a", "b", "c"], EntryRendering.Ordered(AdmissionPhase.Mutate, plan).Select(one => one.Rules.Single().Metadata.Name));
    }

    [Fact]
    public void Rule_that_needs_a_further_entry_gets_it_while_no_replica_is_alive()
    {
        var live = EntryRendering.Render(
            AdmissionPhase.Validate, EntryPlan.Of([Rule("a", ""), Rule("b", "")]), Target, ["PEM"], closed: true);
        var plan = EntryPlan.Of([Rule("a", Shop), Rule("b", "")]);

        var mended = OrphanedEntries.Mend(AdmissionPhase.Validate, plan, live, closed: true)!;

        Assert.Equal(Entries(plan).Select(entry => entry.ToJsonString()), mended.SkipLast(1).Select(entry => entry!.ToJsonString()));
    }

    private static JsonNode[] Entries(EntryPlan plan, bool closed = true) =>
        [.. EntryRendering.Render(AdmissionPhase.Validate, plan, Target, ["PEM"], closed).SkipLast(1).OfType<JsonNode>()];

    private static string Conditions(JsonNode entry) =>
        string.Join(' ', (entry["matchConditions"] as JsonArray ?? []).Select(condition => (string?)condition!["name"]));

    private static AdmissionRule Rule(string name, string match, string more = Closed) => TestFiles.Read($$"""
        kind: AdmissionRule
        metadata: {name: {{name}}}
        spec: {outlet: Webhook, validations: [{expression: 'true', message: m}], {{more}},
          match: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}], {{match}} } }
        """).Rule;
}
