using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>What becomes of entries while no replica is alive to write them.</summary>
public sealed class OrphanedEntriesTests
{
    private static readonly AdmissionRule Pods = Rule("pods");
    private static readonly AdmissionRule Services = Rule("services");

    [Fact]
    public void Entries_that_rules_still_ask_for_stay_as_they_are() => Assert.Null(Mend(Live(Pods, Services), Pods, Services));

    [Fact]
    public void Rule_that_was_deleted_or_refuses_nothing_any_more_is_taken_out()
    {
        Assert.Equal([], Mend(Live(Pods))!);
        Assert.Equal([], Mend(Live(Pods), Pods with { Spec = Pods.Spec with { Mode = RuleMode.Warn } })!);

        var left = Mend(Live(Pods, Services), Pods)!;
        Assert.Equal(["pods"], left[0]!["rules"]!.AsArray().Select(rule => (string?)rule!["resources"]![0]));
        Assert.True(JsonNode.DeepEquals(Live(Pods, Services)[0]!["clientConfig"], left[0]!["clientConfig"]));
        Assert.Equal("validate-canary.webhooks.daytwo.dev", (string?)left[^1]!["name"]);
    }

    [Fact]
    public void Entry_that_nobody_has_made_yet_waits_for_a_replica() => Assert.Null(Mend([], Pods));

    private static JsonArray? Mend(JsonArray live, params AdmissionRule[] rules) =>
        OrphanedEntries.Mend(AdmissionPhase.Validate, EntryPlan.Of(rules), live, closed: true);

    private static JsonArray Live(params AdmissionRule[] rules) =>
        EntryRendering.Render(
            AdmissionPhase.Validate,
            EntryPlan.Of(rules),
            WebhookTarget.OfService("daytwo-system", "daytwo-webhooks"),
            ["PEM"],
            closed: true);

    private static AdmissionRule Rule(string resource) =>
        new()
        {
            Metadata = new ObjectMeta { Name = resource },
            Spec = new AdmissionRuleSpec
            {
                Outlet = RuleOutlet.Webhook,
                Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail },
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
