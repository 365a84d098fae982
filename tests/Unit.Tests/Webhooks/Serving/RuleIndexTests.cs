using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Metrics;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class RuleIndexTests
{
    private static readonly WebhookEntry Judge = new(AdmissionPhase.Validate, WebhookFailurePolicy.Ignore);

    [Theory]
    [InlineData("", "v1", "pods", "", "CREATE", "any pods")]
    [InlineData("", "v1", "pods", "", "DELETE", "any")]
    [InlineData("", "v1", "pods", "status", "CREATE", "any")]
    [InlineData("", "v1", "pods", "exec", "CONNECT", "any exec")]
    [InlineData("", "v2", "pods", "", "CREATE", "any")]
    [InlineData("apps", "v1", "deployments", "", "CREATE", "any")]
    public void Candidates_are_those_whose_resources_versions_and_operations_fit(
        string group, string version, string resource, string subresource, string operation, string names)
    {
        var index = Index(
            Rule("pods", "pods", AdmissionOperation.Create),
            Rule("exec", "pods/exec", AdmissionOperation.Connect),
            Rule("any", "*/*", AdmissionOperation.Any, "*", "*"));
        var review = Review(group, version, resource, subresource, operation);

        // A rule with other versions of a resource has a lane of its own, so both are asked, as apiservers do.
        var found = index.Find(Judge, review).Rules.Concat(index.Find(Judge with { Lane = 1 }, review).Rules);
        Assert.Equal(names, string.Join(' ', found.Select(rule => rule.Name).Order(StringComparer.Ordinal)));
    }

    [Fact]
    public void Exact_rule_does_not_concern_a_converted_request()
    {
        var rule = Rule("pods", "pods", AdmissionOperation.Create);
        var index = Index(rule with { Spec = rule.Spec with { Match = rule.Spec.Match with { MatchPolicy = MatchPolicy.Exact } } });
        var review = Review("", "v1", "pods", "", "CREATE");
        Assert.Single(index.Find(Judge, review).Rules);
        Assert.Empty(index.Find(Judge, review with { RequestResource = new ReviewResource("", "v1beta1", "pods", "") }).Rules);
    }

    [Fact]
    public void Equivalent_rule_concerns_a_converted_request()
    {
        var rule = Rule("pods", "pods", AdmissionOperation.Create);
        var index = Index(rule with { Spec = rule.Spec with { Match = rule.Spec.Match with { MatchPolicy = MatchPolicy.Equivalent } } });
        var converted = Review("", "v1", "pods", "", "CREATE") with { RequestResource = new ReviewResource("", "v1beta1", "pods", "") };
        Assert.Equal("pods", Assert.Single(index.Find(Judge, converted).Rules).Name);
    }

    [Fact]
    public void Other_entry_has_other_rules()
    {
        var index = Index(Rule("open", "pods", AdmissionOperation.Create), Closed("closed"));
        Assert.Equal("open", Called(index, Judge));
        Assert.Equal("closed", Called(index, Judge with { FailurePolicy = WebhookFailurePolicy.Fail }));
    }

    [Theory]
    [InlineData(AdmissionPhase.Validate)]
    [InlineData(AdmissionPhase.Mutate)]
    public void No_rule_is_missed_while_apiserver_and_replica_have_different_entries(AdmissionPhase phase)
    {
        AdmissionRule[][] states =
        [
            [Closed("b")],
            [Closed("b"), Closed("c")],
            [Closed("b", "x"), Closed("c")],
            [Closed("a", "y"), Closed("b"), Closed("c")],
            [Closed("a", "y"), Closed("b", "y"), Closed("c", "x")],
        ];
        foreach (var (written, loaded) in states.SelectMany(_ => states, (written, loaded) => (written, loaded)))
        {
            var index = Index(loaded);
            var paths = EntryPlan.Of(written).Entries.Keys.Where(entry => entry.Phase == phase).Select(entry => entry.Path);
            var called = paths.SelectMany(path => Called(index, WebhookEntry.OfPath(path)!.Value).Split(' ')).ToList();
            foreach (var name in written.IntersectBy(loaded.Select(Name), Name).Select(Name))
            {
                Assert.InRange(called.Count(one => one == name), 1, phase == AdmissionPhase.Mutate ? 1 : written.Length);
            }
        }

        static string Name(AdmissionRule rule) => rule.Metadata.Name;
    }

    [Theory]
    [InlineData("*", "", "", 1)]
    [InlineData("*", "other", "", 0)]
    [InlineData("*/status", "", "status", 1)]
    [InlineData("pods/*", "", "status", 1)]
    [InlineData("jobs/status", "", "status", 0)]
    [InlineData("jobs", "", "", 0)]
    public void One_fitting_resource_and_operation_suffice(string pattern, string group, string below, int found)
    {
        var rule = Rule("a", "sets", AdmissionOperation.Update);
        var named = rule.Spec.Match.ResourceRules[0];
        named = named with { Resources = [.. named.Resources, pattern], Operations = [.. named.Operations, AdmissionOperation.Create] };
        var index = Index(rule with { Spec = rule.Spec with { Match = new RuleMatch { ResourceRules = [named] } } });
        Assert.Equal(found, index.Find(Judge, Review(group, "v1", "pods", below, "CREATE")).Rules.Length);
    }

    [Fact]
    public void Unknown_entry_gets_the_enforced_validations_and_no_mutations()
    {
        var warns = Closed("warns");
        var index = Index(Closed("enforced"), warns with { Spec = warns.Spec with { Mode = RuleMode.Warn } });
        Assert.Equal("enforced", Called(index, Judge with { Lane = 9 }));
        Assert.Empty(Called(index, Judge with { Phase = AdmissionPhase.Mutate }));
    }

    /// <summary>The apiserver also calls the entry that fails open, and would get that mutation twice.</summary>
    [Theory]
    [InlineData(0, ""), InlineData(2, "a b")]
    public void Closed_mutating_entry_that_the_replica_lacks_gets_no_mutation_that_fails_open(int closed, string names)
    {
        var open = Closed("open");
        open = open with { Spec = open.Spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Ignore } } };
        var index = Index([open, .. "ab".Take(closed).Select(name => Closed($"{name}"))]);

        Assert.Equal(names, Called(index, new(AdmissionPhase.Mutate, WebhookFailurePolicy.Fail)));
        Assert.Equal("open", Called(index, new(AdmissionPhase.Mutate, WebhookFailurePolicy.Ignore)));
    }

    [Fact]
    public void Kinds_of_request_beyond_4096_are_answered_but_not_remembered()
    {
        var index = Index(Rule("any", "*/*", AdmissionOperation.Any, "*", "*"));
        Candidates Find(int kind) => index.Find(Judge, Review("", "v1", $"kind{kind}", "", "CREATE"));
        var first = Enumerable.Range(0, 4097).Select(Find).ToList();

        Assert.Same(first[4095], Find(4095));
        Assert.NotSame(first[4096], Find(4096));
        Assert.Equal("any", Assert.Single(first[4096].Rules).Name);
    }

    private static string Called(RuleIndex index, WebhookEntry entry) =>
        string.Join(' ', index.Find(entry, Review("", "v1", "pods", "", "CREATE")).Rules.Select(rule => rule.Name));

    /// <param name="team">The label of the objects that it selects; null for all.</param>
    private static AdmissionRule Closed(string name, string? team = null)
    {
        const string patch = "[JSONPatch{op: 'remove', path: '/a'}]";
        var rule = Rule(name, "pods", AdmissionOperation.Create);
        var selector = team is null ? null : new LabelSelector { MatchLabels = new Dictionary<string, string> { ["team"] = team } };
        return rule with
        {
            Spec = rule.Spec with
            {
                Match = rule.Spec.Match with { ObjectSelector = selector },
                Mutations = [new RuleMutation { JsonPatch = new MutationExpression { Expression = patch } }],
                Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail },
            },
        };
    }

    private static RuleIndex Index(params AdmissionRule[] rules)
    {
        var metrics = new RuleMetrics(new MetricsRegistry());
        return new RuleIndex(
            EntryPlan.Of(rules),
            rules.ToDictionary(
                rule => rule.Metadata.Name,
                rule =>
                    ServedRule.Compile(
                        rule,
                        RuleRenderer.Render(rule, [], DateTimeOffset.UnixEpoch),
                        metrics,
                        new RuleTally(1, DateTimeOffset.UnixEpoch),
                        out _)!));
    }

    private static Review Review(string group, string version, string resource, string subresource, string operation)
    {
        var asked = new ReviewResource(group, version, resource, subresource);
        return new Review { Request = default, Uid = default, Resource = asked, RequestResource = asked, Operation = operation };
    }

    private static AdmissionRule Rule(
        string name, string resource, AdmissionOperation operation, string group = "", string version = "v1") =>
        new()
        {
            Metadata = new ObjectMeta { Name = name },
            Spec = new AdmissionRuleSpec
            {
                Outlet = RuleOutlet.Webhook,
                FailurePolicy = FailurePolicy.Ignore,
                Match = new RuleMatch
                {
                    ResourceRules =
                    [
                        new RuleResources
                        {
                            ApiGroups = [group],
                            ApiVersions = [version],
                            Resources = [resource],
                            Operations = [operation],
                        },
                    ],
                },
                Validations = [new RuleValidation { Expression = "true", Message = "m" }],
            },
        };
}
