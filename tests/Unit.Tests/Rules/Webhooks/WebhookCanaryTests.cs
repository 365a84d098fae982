using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Rules.Rendering;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

public sealed class WebhookCanaryTests
{
    private static readonly WebhookTarget Target = WebhookTarget.OfService("daytwo-system", "daytwo-webhooks");

    [Fact]
    public void Canary_stands_beside_entries_and_is_called_by_a_path_that_says_what_is_expected()
    {
        var plan = EntryPlan.Of([Rule("pods")]);

        var entries = EntryRendering.Render(AdmissionPhase.Validate, plan, Target, ["PEM"], closed: true);

        Assert.Equal(
            ["validate-ignore.webhooks.daytwo.dev", "validate-canary.webhooks.daytwo.dev"],
            entries.Select(entry => (string?)entry!["name"]));
        var path = (string)entries[1]!["clientConfig"]!["service"]!["path"]!;
        Assert.Equal(WebhookCanary.Expected(AdmissionPhase.Validate, plan, closed: true), WebhookCanary.Answer(path));
        Assert.Equal(
            "request.name == 'daytwo-webhook-canary' && request.?dryRun.orValue(false)",
            (string?)entries[1]!["matchConditions"]![0]!["expression"]);
        Assert.Equal((string?)entries[0]!["clientConfig"]!["caBundle"], (string?)entries[1]!["clientConfig"]!["caBundle"]);
    }

    [Fact]
    public void Canary_of_other_entries_says_something_else_and_that_of_other_authorities_the_same()
    {
        string Path(AdmissionRule rule, string authority) =>
            (string)EntryRendering.Render(AdmissionPhase.Validate, EntryPlan.Of([rule]), Target, [authority], closed: true)[1]!
                ["clientConfig"]!["service"]!["path"]!;

        Assert.Equal(Path(Rule("pods"), "A"), Path(Rule("pods"), "B"));
        Assert.NotEqual(Path(Rule("pods"), "A"), Path(Rule("services"), "A"));
    }

    /// <summary>Who answers with the one or the other shows which of them it has in force.</summary>
    [Fact]
    public void Entry_that_is_to_fail_closed_lets_pass_until_it_may_and_the_canary_says_which()
    {
        var rule = Rule("pods") with
        {
            Spec = Rule("pods").Spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail } },
        };
        var plan = EntryPlan.Of([rule]);

        var (open, closed) = (Entry(false), Entry(true));

        Assert.Equal(("Ignore", "Fail"), ((string?)open["failurePolicy"], (string?)closed["failurePolicy"]));
        // The same path: requests are judged all the same while the one replaces the other.
        Assert.Equal((string?)open["clientConfig"]!["service"]!["path"], (string?)closed["clientConfig"]!["service"]!["path"]);
        Assert.NotEqual(
            WebhookCanary.Expected(AdmissionPhase.Validate, plan, closed: false),
            WebhookCanary.Expected(AdmissionPhase.Validate, plan, closed: true));
        Assert.Equal(
            WebhookCanary.Expected(AdmissionPhase.Validate, EntryPlan.Of([Rule("pods")]), closed: false),
            WebhookCanary.Expected(AdmissionPhase.Validate, EntryPlan.Of([Rule("pods")]), closed: true));

        System.Text.Json.Nodes.JsonNode Entry(bool closed) =>
            EntryRendering.Render(AdmissionPhase.Validate, plan, Target, ["PEM"], closed)[0]!;
    }

    [Fact]
    public void Where_no_rule_is_served_there_is_no_canary()
    {
        var plan = EntryPlan.Of([Rule("pods")]);
        Assert.Empty(EntryRendering.Render(AdmissionPhase.Mutate, plan, Target, ["PEM"], closed: true));
        Assert.Null(WebhookCanary.Expected(AdmissionPhase.Mutate, plan, closed: true));
    }

    /// <summary>The guard lets through what it knows: the very texts that are rendered.</summary>
    [Fact]
    public void Guard_of_the_replicas_knows_the_canary_and_what_is_always_left_out()
    {
        var guard = File.ReadAllText(Repository.Path("config", "webhooks", "guard_policy.yaml"));
        Assert.Contains($"\"{WebhookCanary.Condition}\"", guard, StringComparison.Ordinal);
        var conditions = EntryRendering.Render(AdmissionPhase.Validate, EntryPlan.Of([Rule("services")]), Target, [], closed: true)[0]![
            "matchConditions"
        ]!.AsArray();
        Assert.NotEmpty(conditions);
        Assert.All(conditions, c => Assert.Contains($"\"{c!["expression"]}\"", guard, StringComparison.Ordinal));
        Assert.Contains($"[{string.Join(", ", AlwaysExcluded.Workloads.Select(w => $"\"{w}\""))}]", guard, StringComparison.Ordinal);
    }

    private static AdmissionRule Rule(string resource) =>
        new()
        {
            Metadata = new ObjectMeta { Name = "r" },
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
                            ApiGroups = [""],
                            ApiVersions = ["v1"],
                            Resources = [resource],
                            Operations = [AdmissionOperation.Create],
                        },
                    ],
                },
                Validations = [new RuleValidation { Expression = "true" }],
            },
        };
}
