using System.Globalization;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

/// <summary>When a rule leaves an outlet, and what it does when no webhook answers.</summary>
public sealed class OutletDecisionsTests
{
    private const string Policies = "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding";

    [Theory]
    [InlineData(RuleOutlet.Policy)]
    [InlineData(RuleOutlet.Both)]
    public void Policies_stay_until_every_replica_has_seen_the_change_and_every_apiserver_calls(RuleOutlet from)
    {
        var world = Settled(from);
        world.Change(spec => spec with { Outlet = RuleOutlet.Webhook });
        world.Settle();
        Assert.Equal(
            (Policies, "True PolicyStays", "False NotYetInForce"), (world.Kinds, world.Said("ChangingOutlet"), world.Said("Ready")));

        world.NotCalling.Add("b");
        Report(world);
        Assert.Equal(Policies, world.Kinds);

        world.NotCalling.Clear();
        Report(world);
        Assert.Equal(
            ("", "", "", "True InForce"),
            (world.Kinds, world.Said("ChangingOutlet"), world.Said("PolicyReady"), world.Said("Ready")));
        Assert.Null(world.Status.Policy);
    }

    [Fact]
    public void Binding_that_is_deleted_while_the_policies_stay_comes_back()
    {
        var world = new RuleWorld();
        world.Settle();
        world.Change(spec => spec with { Outlet = RuleOutlet.Webhook });
        world.Settle();

        world.Remove(PolicyTypes.ValidatingBinding);
        world.Settle();

        Assert.Equal((Policies, "True PolicyStays"), (world.Kinds, world.Said("ChangingOutlet")));
    }

    [Fact]
    public void Policies_that_stay_for_want_of_webhooks_follow_the_rule()
    {
        var world = new RuleWorld();
        world.Settle();
        world.Change(spec => spec with { Outlet = RuleOutlet.Webhook });
        world.Settle();
        Assert.Equal((Policies, "True OutletMissing"), (world.Kinds, world.Said("Stalled")));

        world.Change(spec => spec with { Mode = RuleMode.Warn });
        world.Settle();
        var binding = world.Made.Single(made => made.Type == PolicyTypes.ValidatingBinding);
        Assert.Equal("Warn", (string?)binding.Live.Json["spec"]!["validationActions"]![0]);
    }

    [Theory]
    [InlineData(RuleOutlet.Policy)]
    [InlineData(RuleOutlet.Both)]
    public void Webhook_stays_until_every_apiserver_enforces_the_policies(RuleOutlet to)
    {
        var world = Settled(RuleOutlet.Webhook);
        world.Refuses["ValidatingAdmissionPolicy"] = new ApiError(ApiErrorKind.Forbidden, 403, "Forbidden", "no", [], null);
        world.Change(spec => spec with { Outlet = to });
        Assert.Equal(RuleOutlet.Webhook, Served(world));

        world.Settle();
        Assert.Equal((RuleOutlet.Webhook, "True WebhookStays"), (Served(world), world.Said("ChangingOutlet")));

        world.Refuses.Clear();
        world.Silent.Add("b");
        world.Wall = world.Wall.AddMinutes(1);
        Report(world);
        Assert.Equal((RuleOutlet.Webhook, Policies), (Served(world), world.Kinds));

        world.Silent.Clear();
        Report(world);
        Assert.Equal((to, "", "True InForce"), (Served(world), world.Said("ChangingOutlet"), world.Said("Ready")));
        Assert.Equal(to == RuleOutlet.Both, EntryPlan.IsServed(world.Rule!));
    }

    [Fact]
    public void Edit_of_a_rule_in_both_outlets_does_not_make_the_webhook_mutate()
    {
        var world = Settled(RuleOutlet.Both);
        world.Silent.Add("b");
        world.Change(spec => spec with { Validations = [new RuleValidation { Expression = "false", Message = "m" }] });
        world.Settle();
        Assert.Equal(("False NotYetInForce", RuleOutlet.Both), (world.Said("PolicyReady"), Served(world)));
    }

    [Theory]
    [InlineData(RuleMode.Enforce, FailurePolicy.Fail, null, "True FollowsRule")]
    [InlineData(RuleMode.Enforce, FailurePolicy.Ignore, null, "False FollowsRule")]
    [InlineData(RuleMode.Enforce, FailurePolicy.Fail, WebhookFailurePolicy.Ignore, "False SetForWebhook")]
    [InlineData(RuleMode.Enforce, FailurePolicy.Ignore, WebhookFailurePolicy.Fail, "True SetForWebhook")]
    [InlineData(RuleMode.Warn, FailurePolicy.Fail, WebhookFailurePolicy.Fail, "False ModeRefusesNothing")]
    public void Webhook_follows_the_rule_unless_it_has_a_policy_of_its_own(
        RuleMode mode, FailurePolicy own, WebhookFailurePolicy? set, string said)
    {
        var world = Settled(RuleOutlet.Webhook);
        world.Change(spec => spec with { Mode = mode, FailurePolicy = own, Webhook = new RuleWebhook { FailurePolicy = set } });
        world.Settle();
        Assert.Equal(said, world.Said("FailsClosed"));
    }

    [Fact]
    public void Rule_does_not_claim_to_fail_closed_before_every_apiserver_reached_the_webhooks()
    {
        var world = Settled(RuleOutlet.Webhook);
        world.Reach = new WebhookReach(["a"], ByAll: false);
        world.Settle();
        Assert.Equal("False NotYetInForce", world.Said("FailsClosed"));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(WebhookFailurePolicy.Ignore)]
    public void Rule_of_an_earlier_release_stays_open_until_it_says_fail(WebhookFailurePolicy? stored)
    {
        var world = Settled(RuleOutlet.Webhook);
        world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = stored } });
        world.Rule = world.Rule! with
        {
            Status = world.Status with { Conditions = [.. world.Status.Conditions!.Where(condition => condition.Type != "FailsClosed")] },
        };
        Assert.False(WebhookFailure.Of(world.Rule).Refuses);

        world.Settle();
        world.Change(spec => spec with { Webhook = null });
        world.Settle();
        Assert.Equal("False KeptFromEarlierRelease", world.Said("FailsClosed"));

        world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail } });
        world.Settle();
        world.Change(spec => spec with { Webhook = null });
        world.Settle();
        Assert.Equal("True FollowsRule", world.Said("FailsClosed"));
    }

    [Theory]
    [InlineData(RuleOutlet.Both, false, "True FollowsRule"), InlineData(RuleOutlet.Policy, true, "True FollowsRule")]
    [InlineData(RuleOutlet.Policy, false, "")]
    public void Failure_policy_is_reported_as_long_as_webhooks_serve_the_rule(RuleOutlet to, bool isSilent, string said)
    {
        var world = Settled(RuleOutlet.Webhook);
        world.Change(spec => spec with { FailurePolicy = FailurePolicy.Ignore });
        Report(world);
        world.Silent.UnionWith(isSilent ? ["b"] : []);

        world.Change(spec => spec with { Outlet = to, FailurePolicy = FailurePolicy.Fail });
        Report(world);

        Assert.Equal((said, said == ""), (world.Said("FailsClosed"), world.Status.WebhookCalls is null));
        Assert.Equal(to == RuleOutlet.Both, world.Condition("WebhookReady") is not null);
    }

    [Theory]
    [InlineData(RuleOutlet.Policy, RuleOutlet.Webhook, true), InlineData(RuleOutlet.Webhook, RuleOutlet.Policy, true)]
    [InlineData(RuleOutlet.Webhook, RuleOutlet.Webhook, false), InlineData(RuleOutlet.Policy, RuleOutlet.Policy, false)]
    public void New_outlet_that_is_not_ready_adds_that_the_old_one_stays(RuleOutlet from, RuleOutlet to, bool stays)
    {
        var world = Settled(from);
        world.Silent.Add("b");
        world.NotCalling.Add("b");
        world.Change(spec => spec with { Outlet = to, Mode = RuleMode.Warn });
        Report(world);

        var own = to == RuleOutlet.Policy ? PolicyDecisions.Apply(world.Draft(), true)! : WebhookDecisions.Apply(world.Draft(), stays);

        var added = stays ? $". {world.Condition("ChangingOutlet")!.Message}" : "";
        Assert.Equal(own.Message + added, world.Condition($"{to}Ready")!.Message);
    }

    [Fact]
    public void Dead_replica_need_not_confirm_the_change()
    {
        var world = Settled(RuleOutlet.Both);
        var dead = world.Replicas[0] with { Replica = "dead", RenewedAt = world.Wall.AddHours(-1) };
        world.Change(spec => spec with { Outlet = RuleOutlet.Webhook });
        world.Settle();
        Assert.Equal("True NotYetInForce", world.Said("Reconciling"));

        Report(world);
        world.Replicas.Add(dead);

        Assert.True(WebhookDecisions.Apply(world.Draft(), takesOver: true).Ready);
    }

    private static RuleWorld Settled(RuleOutlet outlet)
    {
        var world = new RuleWorld(outlet: outlet) { Reach = new WebhookReach(["a", "b"], ByAll: true) };
        Report(world);
        return world;
    }

    /// <summary>A moment later a replica reports the rule as it is now, and the operator decides.</summary>
    private static void Report(RuleWorld world)
    {
        world.Wall = world.Wall.AddSeconds(2);
        var digests = new Dictionary<string, string> { ["rule"] = RuleDigest.Of(RuleRenderer.Render(world.Rule!, [], world.Wall)) };
        var generation = world.Rule!.Metadata.Generation.ToString(CultureInfo.InvariantCulture);
        world.Replicas.Clear();
        world.Replicas.Add(new ReplicaReport("a", "PEM", digests, world.Wall, TimeSpan.FromSeconds(40))
        {
            Generations = new Dictionary<string, string> { ["rule"] = generation },
        });
        world.Settle();
    }

    private static RuleOutlet Served(RuleWorld world) => OutletChange.AsServed(world.Rule!).Spec.Outlet;
}
