using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Rules.Webhooks;
using static Daytwo.Unit.Tests.Rules.Webhooks.InlineRules;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>What apiservers read in the entries of rules.</summary>
public sealed class EntryRenderingTests
{
    private const string Condition = "matchConditions: [{name: c, expression: 'true'}]";
    private const string Shop = "objectSelector: {matchLabels: {team: shop}}";
    private const string Again = ", reinvocationPolicy: IfNeeded";

    private static readonly WebhookTarget Target = WebhookTarget.OfUrl(new Uri("https://127.0.0.1:1/ignored"));

    [Theory]
    [InlineData(AdmissionPhase.Validate, "", "", "apiVersions: [v2], apiGroups: [batch]", 1)]
    [InlineData(AdmissionPhase.Validate, "", "", "apiVersions: [v2], apiGroups: [batch, '*']", 2)]
    [InlineData(AdmissionPhase.Validate, "", "", "apiVersions: [v2], resources: [jobs, '*']", 2)]
    [InlineData(AdmissionPhase.Validate, "", "", "resources: [jobs] | apiVersions: [v2]", 2)]
    [InlineData(AdmissionPhase.Validate, "", "matchPolicy: Exact", "apiVersions: [v2]", 2)]
    [InlineData(AdmissionPhase.Validate, Again, "", "", 1)]
    [InlineData(AdmissionPhase.Mutate, Again, "", "", 2)]
    [InlineData(AdmissionPhase.Mutate, "", "", "", 1)]
    public void Versions_or_reinvocation_part_open_rules(AdmissionPhase phase, string spec, string match, string of, int lanes)
    {
        AdmissionRule Other(string name) => Rule(name, Open + Mutates + spec, match, of);
        AdmissionRule[] plain = [Rule("b", Open + Mutates, resources: "resources: [others], apiGroups: [x]"), Rule("c", Open + Mutates)];
        Assert.Equal(lanes, Entries(phase, [Other("a"), .. plain]).Length);
        Assert.Equal(lanes, Entries(phase, [.. plain, Other("d")]).Length);
    }

    [Theory]
    [InlineData("validations: [], mutations: [], auditAnnotations: []", "")]
    [InlineData("validations: [], auditAnnotations: [{key: k, valueExpression: 'null'}]", "Validate")]
    [InlineData("validations: []" + Mutates, "Mutate")]
    public void Rule_is_called_only_in_phases_in_which_it_does_something(string spec, string phases) =>
        Assert.Equal(phases, string.Join(' ', EntryPlan.Phases(Rule("a", spec).Spec)));

    [Theory]
    [InlineData(AdmissionPhase.Validate, "operations: [UPDATE] | | ", "CREATE,UPDATE deployments *")]
    [InlineData(AdmissionPhase.Validate, "operations: ['*'], scope: Cluster", "CREATE,UPDATE,DELETE,CONNECT deployments Cluster")]
    [InlineData(AdmissionPhase.Mutate, "operations: ['*']", "CREATE,UPDATE,CONNECT deployments *")]
    [InlineData(AdmissionPhase.Mutate, "operations: [DELETE] | resources: [sets] | resources: [jobs]", "CREATE jobs *; CREATE sets *")]
    public void Entry_names_each_resource_once_and_no_deletion_is_mutated(AdmissionPhase phase, string resources, string expected) =>
        Assert.Equal(expected, string.Join("; ", Entries(phase, Rule("a", Open + Mutates, resources: resources))[0]["rules"]!.AsArray()
            .Select(rule => $"{string.Join(',', rule!["operations"]!.AsArray())} {rule["resources"]![0]} {rule["scope"]}")));

    [Theory]
    [InlineData(AdmissionPhase.Mutate, "IfNeeded Never", "MutatingWebhookConfiguration")]
    [InlineData(AdmissionPhase.Validate, " ", "ValidatingWebhookConfiguration")]
    public void Only_the_mutating_configuration_speaks_of_reinvocation(AdmissionPhase phase, string policies, string kind)
    {
        var entries = EntryRendering.Render(phase, EntryPlan.Of([Rule("a", Open + Mutates + Again)]), Target, [], closed: true);
        Assert.Equal(policies, string.Join(' ', entries.Select(entry => entry!["reinvocationPolicy"])));
        Assert.Equal((kind, false), (ConfigurationType.Of(phase).Kind, ConfigurationType.Of(phase).Namespaced));
    }

    [Fact]
    public void Entry_waits_as_long_as_its_most_patient_rule_and_trusts_each_authority_once()
    {
        var entry = Entries(AdmissionPhase.Validate, Rule("a", Open), Rule("b", Open + ", webhook: {timeoutSeconds: 9}")).Single();
        Assert.Equal((9, "https://127.0.0.1:1/validate/ignore"), ((int)entry["timeoutSeconds"]!, (string?)entry["clientConfig"]!["url"]));
        Assert.Equal("A\nB\n", Encoding.ASCII.GetString(Convert.FromBase64String((string)entry["clientConfig"]!["caBundle"]!)));
    }

    [Theory]
    [InlineData(Closed + Mutates, Closed, "Mutate Fail False, Validate Fail False")]
    [InlineData(Closed, Open, "Validate Fail False, Validate Ignore False")]
    [InlineData("", Open, "Validate Fail False, Validate Ignore False, Validate Ignore True")]
    [InlineData(Closed + Mutates, "mode: Warn" + Mutates, "Mutate Fail False, Validate Fail False, Validate Ignore False")]
    public void Entry_is_called_by_its_lane_unless_its_rules_come_and_go(string one, string other, string expected) => Assert.Equal(
        expected,
        string.Join(", ", EntryPlan.Of([Rule("a", one), Rule("b", other)]).Entries.Keys
            .Select(entry => $"{entry.Phase} {entry.FailurePolicy} {entry.Members is not null}")));

    [Fact]
    public void Open_entry_keeps_its_path_beside_closed_ones_of_different_scopes() => Assert.Equal(
        [true, true, true, false],
        EntryPlan.Of([Rule("a"), Rule("b", match: Shop), Rule("c", match: "matchPolicy: Exact"), Rule("d", Open)]).Entries.Keys
            .Select(entry => entry.Members is not null));

    [Theory]
    [InlineData("daytwo.dev/compare", Condition, "Fail")]
    [InlineData("daytwo.dev/compare", "", "Ignore Ignore")]
    [InlineData("team", Condition, "Ignore Ignore")]
    public void Only_copies_for_a_comparison_fail_closed_before_apiservers_reach_the_webhooks(string label, string match, string policies)
    {
        var rules = "ab".Select(name => Rule($"{name}", Closed + Mutates, match))
            .Select(rule => rule with { Metadata = rule.Metadata with { Labels = new Dictionary<string, string> { [label] = "x" } } });
        var entries = EntryRendering.Render(AdmissionPhase.Mutate, EntryPlan.Of(rules), Target, [], closed: false).SkipLast(1);
        Assert.Equal(policies, string.Join(' ', entries.Select(entry => entry!["failurePolicy"])));
    }

    [Theory]
    [InlineData("excludeResourceRules: []", "resourceNames: []", "names: [x]", "not-exempt", "not-exempt")]
    [InlineData("excludeResourceRules: [{resources: [x]}]", "resourceNames: [x] | ", "", "named not-excluded", "named not-excluded")]
    [InlineData(Condition, "", "condition: 'true'", "match-condition-0 not-exempt-by-condition", "")]
    [InlineData(Condition, "", "condition: 'params.data.a == 1'", "", "")]
    public void Closed_entry_leaves_out_what_its_rule_does(string match, string resources, string exempt, string closed, string open)
    {
        var exception = Yaml($"metadata: {{name: e}}, spec: {{rules: [a], match: {{{exempt}}}, expiresAt: '2999-01-01T00:00:00Z'}}");
        var rule = Rule("a", Closed + ", params: {configMap: {name: p}}", match, resources);
        var plan = EntryPlan.Of([rule], exempt == "" ? [] : [exception.Deserialize(CrdsJson.Default.RuleException)!], TestFiles.Wall);
        string Names(bool isClosed) => string.Join(
            ' ', (EntryRendering.Entries(AdmissionPhase.Validate, plan, isClosed)[0]["matchConditions"] as JsonArray ?? []).Select(Name));
        Assert.Equal((closed, open), (Names(true), Names(false)));
    }

    [Theory]
    [InlineData("a, b", 1)]
    [InlineData("a, 'no value'", 0)]
    public void Selector_is_carried_only_if_all_its_values_are_valid(string values, int members)
    {
        var rule = Rule("a", match: $"objectSelector: {{matchExpressions: [{{key: k, operator: In, values: [{values}]}}]}}");
        Assert.Equal(members, Entries(AdmissionPhase.Validate, rule)[0]["objectSelector"]!.AsObject().Count);
    }

    [Fact]
    public void Orphaned_entries_at_an_address_get_the_paths_of_their_rules()
    {
        var live = EntryRendering.Render(AdmissionPhase.Validate, EntryPlan.Of([Rule("a")]), Target, ["A", "B"], closed: true);
        AdmissionRule[] rules = [Rule("a"), Rule("b", match: Shop)];
        var mended = OrphanedEntries.Mend(AdmissionPhase.Validate, EntryPlan.Of(rules), live, closed: true)!;
        Assert.Equal(Entries(AdmissionPhase.Validate, rules), mended.SkipLast(1), JsonNode.DeepEquals);
    }

    [Theory]
    [InlineData("/canary/mutate/0123456789ab", true)]
    [InlineData("/canary/mutate/0123456789aZ", false)]
    [InlineData("/canary/mutate/0123456789a", false)]
    [InlineData("/canary/other/0123456789ab", false)]
    [InlineData("/parrot/mutate/0123456789ab", false)]
    public void Canary_answers_only_its_own_paths(string path, bool answers) =>
        Assert.Equal(answers, WebhookCanary.IsOne(WebhookCanary.Answer(path) ?? ""));

    [Theory]
    [InlineData("/validate/fail/for/0123", "validate-fail.webhooks.daytwo.org")]
    [InlineData("/other/fail/for/0123456789ab", "other-fail-1.webhooks.daytwo.dev")]
    [InlineData("/validate/fail/64", "validate-fail-x.webhooks.daytwo.dev")]
    public void Foreign_paths_and_names_are_no_entries(string path, string name) =>
        Assert.Null(WebhookEntry.OfPath(path) ?? WebhookEntry.OfName(name));

    [Fact]
    public void Certificate_names_the_Service_or_the_bare_address()
    {
        Assert.Equal(["s.n.svc", "s.n.svc.cluster.local"], WebhookTarget.OfService("n", "s").Hosts);
        Assert.Equal(["::1"], WebhookTarget.OfUrl(new Uri("https://[::1]:1")).Hosts);
    }

    private static string? Name(JsonNode? condition) => (string?)condition!["name"];

    private static JsonNode[] Entries(AdmissionPhase phase, params AdmissionRule[] rules) =>
        [.. EntryRendering.Render(phase, EntryPlan.Of(rules), Target, ["B", "A\n", "A"], closed: true).SkipLast(1).OfType<JsonNode>()];
}
