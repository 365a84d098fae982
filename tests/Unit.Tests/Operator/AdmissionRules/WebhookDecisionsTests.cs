using Daytwo.Crds.Admission;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

/// <summary>When a rule of the outlet Webhook is ready.</summary>
public sealed class WebhookDecisionsTests
{
    private readonly RuleWorld _world = new(outlet: RuleOutlet.Webhook);

    private (string, string) Ready => (_world.Condition("WebhookReady")!.Status, _world.Condition("WebhookReady")!.Reason);

    private string Message => _world.Condition("Ready")!.Message;

    [Fact]
    public void Rule_is_ready_when_every_live_replica_has_loaded_it_and_every_apiserver_calls_them()
    {
        _world.Replicas.AddRange([Replica("a"), Replica("dead", "old", _world.Wall.AddMinutes(-5))]);
        _world.NotCalling.Add("b");

        _world.Settle();

        Assert.Equal(("False", "NotYetInForce"), Ready);
        Assert.Equal("Not yet enforced by b: no answer", Message);
        Assert.Equal(["a"], _world.Status.WebhookCalls!.ActiveOn);
        Assert.Equal(["b: no answer"], _world.Status.WebhookCalls.PendingOn);

        _world.NotCalling.Clear();
        _world.Wall = _world.Wall.AddSeconds(1);
        _world.Settle();

        Assert.Equal(("True", "InForce"), Ready);
        Assert.Equal(["a"], _world.Status.WebhookCalls!.LoadedBy);
        Assert.Equal("1 webhook replica(s) enforce the rule, and 2 apiserver(s) call them", Message);
    }

    [Fact]
    public void Rule_that_an_apiserver_does_not_enforce_for_five_minutes_is_stalled_until_it_does()
    {
        _world.NotCalling.Add("b");
        Assert.Equal(["Reconciling", "Reconciling", "Stalled", "Stalled"], [After(0), After(4), After(1), After(1)]);

        _world.NotCalling.Clear();
        Assert.Equal("Ready", After(1));

        string After(int minutes)
        {
            _world.Wall = _world.Wall.AddMinutes(minutes);
            _world.Replicas.Clear();
            _world.Replicas.Add(Replica("a"));
            _world.Settle();
            return _world.Status.Conditions!.Single(one => one is { Status: "True", Type: "Ready" or "Reconciling" or "Stalled" }).Type;
        }
    }

    [Fact]
    public void Apiservers_are_asked_when_rule_or_replicas_change_and_else_every_ten_minutes()
    {
        _world.Replicas.Add(Replica("a"));
        var decision = _world.Settle();
        Assert.Equal(["prove webhooks"], _world.Done);
        Assert.Equal(_world.Wall.AddMinutes(10), decision.WakeAt);

        _world.Settle();
        _world.Replicas[0] = Replica("a") with { RenewedAt = _world.Wall.AddSeconds(10) };
        _world.Settle();
        Assert.Equal(["prove webhooks"], _world.Done);

        _world.Replicas[0] = Replica("a") with { Authorities = "another" };
        _world.Settle();
        _world.Change(spec => spec with { Webhook = new RuleWebhook { TimeoutSeconds = 3 } });
        _world.Settle();
        Assert.Equal(3, _world.Done.Count);

        _world.Wall = _world.Wall.AddMinutes(10);
        _world.Replicas[0] = Replica("a") with { Authorities = "another" };
        _world.Settle();
        Assert.Equal(4, _world.Done.Count);
    }

    [Fact]
    public void Rule_stays_ready_while_replicas_are_replaced()
    {
        _world.Replicas.Add(Replica("a"));
        _world.Settle();
        _world.Replicas.Add(Replica("b"));

        Assert.IsType<Effect.ProveWebhooks>(_world.Decide().Effect);
        _world.Rule = _world.Rule! with { Status = _world.Decide().Status };

        Assert.Equal(("True", "InForce"), Ready);
    }

    [Fact]
    public void Rule_is_not_ready_again_before_apiservers_were_seen_to_reach_the_replicas_that_came_back()
    {
        _world.Replicas.Add(Replica("a"));
        _world.Settle();
        _world.Replicas.Clear();
        _world.Settle();
        Assert.Equal(("False", "OutletMissing"), Ready);

        _world.NotCalling.Add("a");
        _world.Replicas.Add(Replica("b"));
        _world.Settle();
        Assert.Equal(("False", "NotYetInForce"), Ready);
    }

    [Fact]
    public void Replicas_that_died_without_a_word_are_reported_with_what_becomes_of_requests()
    {
        _world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Ignore } });
        _world.Replicas.Add(Replica("a"));
        _world.Settle();
        _world.Wall = _world.Wall.AddSeconds(40);
        _world.Settle();
        Assert.Equal(("False", "ReplicasSilent"), Ready);
        Assert.StartsWith(
            "no webhook replica is alive; the last one, a, was seen at 2026-12-01T00:00:00Z. Until one is back, requests that the rule applies to are allowed without being checked",
            Message,
            StringComparison.Ordinal);

        _world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail } });
        _world.Settle();
        Assert.Contains("are refused:", Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rule_that_is_to_fail_closed_says_when_it_does_not_yet()
    {
        _world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = WebhookFailurePolicy.Fail } });
        _world.Reach = new WebhookReach(["a"], ByAll: false);
        _world.NotCalling.Add("b");
        _world.Replicas.Add(Replica("a"));
        _world.Settle();
        Assert.StartsWith(
            "Not yet enforced by b: no answer. The failure policy Fail takes effect once every apiserver has reached the webhooks",
            Message,
            StringComparison.Ordinal);

        _world.Wall = _world.Wall.AddSeconds(40);
        _world.Settle();
        Assert.Contains("are allowed without being checked", Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Replica_that_lags_or_refuses_is_named()
    {
        _world.Replicas.AddRange([Replica("a"), Replica("b", "old")]);
        _world.Settle();
        Assert.Equal(("False", "NotYetInForce"), Ready);
        Assert.Contains("b: enforces an earlier version", Message, StringComparison.Ordinal);

        _world.Replicas[1] = Replica("b", ReplicaReport.NotLoaded + "spec.mutations[0]: cannot be");
        _world.Settle();
        Assert.Equal(("True", "RefusedByWebhook"), (_world.Condition("Stalled")!.Status, _world.Condition("Stalled")!.Reason));
    }

    [Fact]
    public void Rule_that_cannot_be_rendered_says_who_still_judges_by_what_it_was()
    {
        _world.Replicas.Add(Replica("a"));
        _world.Settle();
        _world.Change(spec =>
            spec with
            {
                Match = spec.Match with
                {
                    ResourceRules =
                    [
                        new RuleResources
                        {
                            ApiGroups = ["coordination.k8s.io"],
                            ApiVersions = ["v1"],
                            Resources = ["leases"],
                            Operations = [AdmissionOperation.Create],
                        },
                    ],
                },
            });
        string[] sent = [ReplicaReport.NotLoadedFor("p", asBefore: true), ReplicaReport.NotLoadedFor("p", asBefore: false)];

        Assert.EndsWith(
            "(the webhook replicas enforce the previous version of the rule until they restart)", Said(sent[0]), StringComparison.Ordinal);
        Assert.EndsWith(
            "(1 of 2 webhook replicas enforce the previous version of the rule; the others have restarted since and allow requests)",
            Said(sent[0], sent[1]),
            StringComparison.Ordinal);
        Assert.EndsWith(
            "(the webhook replicas enforce the previous version of the rule until they restart)",
            Said("the digest of what it was"),
            StringComparison.Ordinal);
        Assert.Contains(
            "(no webhook replica has an earlier version of the rule: requests are allowed", Said(sent[1]), StringComparison.Ordinal);
        Assert.EndsWith("(no webhook replica is alive)", Said(), StringComparison.Ordinal);
        Assert.Equal(("False", "CannotBeRendered"), Ready);

        string Said(params string[] replicas)
        {
            _world.Replicas.Clear();
            _world.Replicas.AddRange(replicas.Select((said, index) => Replica($"r{index}", said)));
            _world.Settle();
            return Message;
        }
    }

    [Fact]
    public void Rule_in_both_outlets_is_ready_when_both_are_proven()
    {
        var both = new RuleWorld(outlet: RuleOutlet.Both);
        both.Replicas.Add(Replica("a", RuleDigest.Of(RuleRenderer.Render(both.Rule!, [], both.Wall)), both.Wall));
        both.NotCalling.Add("b");
        both.Settle();
        Assert.Equal(
            ("True", "False", "False"),
            (both.Condition("PolicyReady")!.Status, both.Condition("WebhookReady")!.Status, both.Condition("Ready")!.Status));

        both.NotCalling.Clear();
        both.Wall = both.Wall.AddSeconds(1);
        both.Settle();
        Assert.Equal(("True", "True"), (both.Condition("WebhookReady")!.Status, both.Condition("Ready")!.Status));
    }

    [Theory]
    [InlineData(null, "NotYetInForce", false), InlineData("old", "NotYetInForce", false)]
    [InlineData(ReplicaReport.NotLoaded + "broken", "RefusedByWebhook", true)]
    public void Rule_is_stalled_only_by_a_replica_that_will_never_load_it(string? said, string reason, bool isStalled)
    {
        _world.Replicas.AddRange([Replica("a"), Replica("b", said)]);
        var draft = _world.Draft();

        var verdict = WebhookDecisions.Apply(draft, takesOver: false);

        Assert.Equal((false, isStalled, reason), (verdict.Ready, verdict.Stalled, verdict.Reason));
        Assert.Equal(said is null ? null : "b:", draft.Status.WebhookCalls!.PendingOn?.Single()[..2]);
    }

    [Fact]
    public void Replica_that_lags_is_named_before_one_that_has_not_confirmed_the_outlet()
    {
        _world.Replicas.AddRange([Replica("a"), Replica("b", "old")]);

        Assert.StartsWith("b:", WebhookDecisions.Apply(_world.Draft(), takesOver: true).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rule_without_a_live_replica_is_stalled_and_names_the_last_one()
    {
        _world.Replicas.AddRange(new[] { 3, 1, 2 }.Select(hours => Replica($"dead-{hours}", renewed: _world.Wall.AddHours(-hours))));

        _world.Settle();

        Assert.Equal(("True ReplicasSilent", ""), (_world.Said("Stalled"), _world.Kinds));
        Assert.Contains("dead-1", Message, StringComparison.Ordinal);
        Assert.Null(_world.Status.WebhookCalls!.PendingOn);
    }

    [Fact]
    public void Rule_that_cannot_be_rendered_is_stalled_and_counts_only_live_replicas_that_have_it()
    {
        _world.Change(spec =>
            spec with { Match = spec.Match with { MatchConditions = [new() { Name = "a", Expression = "variables.x" }] } });
        var fresh = Replica("fresh", "") with { Rules = new Dictionary<string, string>() };
        _world.Replicas.AddRange([Replica("a", "old"), fresh, Replica("dead", "old", _world.Wall.AddHours(-1))]);

        _world.Settle();

        Assert.Equal("True CannotBeRendered", _world.Said("Stalled"));
        Assert.Contains("1 of 2", Message, StringComparison.Ordinal);
    }

    [Theory, InlineData(false, 59, "True"), InlineData(false, 60, "False"), InlineData(true, 0, "False")]
    public void Ready_rule_outlasts_a_minute_of_silence_after_a_new_replica_unless_it_has_changed(bool changes, int seconds, string ready)
    {
        _world.Replicas.Add(Replica("a", renewed: _world.Wall.AddHours(1)));
        _world.Settle();
        _world.Replicas.Add(Replica("b", renewed: _world.Wall.AddHours(1)));
        _world.NotCalling.Add("b");
        if (changes)
        {
            _world.Change(spec => spec);
        }

        _world.Settle();
        _world.Wall = _world.Wall.AddSeconds(seconds);
        _world.Settle();

        Assert.Equal(ready, _world.Condition("WebhookReady")!.Status);
    }

    [Theory]
    [InlineData(WebhookFailurePolicy.Fail, true, "True SetForWebhook", false)]
    [InlineData(WebhookFailurePolicy.Fail, false, "False NotYetInForce", true)]
    [InlineData(WebhookFailurePolicy.Fail, null, "False NotYetInForce", false)]
    [InlineData(WebhookFailurePolicy.Ignore, true, "False SetForWebhook", false)]
    [InlineData(WebhookFailurePolicy.Ignore, false, "False SetForWebhook", false)]
    public void Failing_closed_is_claimed_or_denied_only_when_the_reach_is_known(
        WebhookFailurePolicy policy, bool? byAll, string said, bool warns)
    {
        _world.Change(spec => spec with { Webhook = new RuleWebhook { FailurePolicy = policy } });
        _world.Reach = byAll is { } known ? new WebhookReach(["a"], known) : null;
        _world.NotCalling.Add("b");
        _world.Replicas.Add(Replica("a"));

        _world.Settle();

        Assert.Equal((said, warns), (_world.Said("FailsClosed"), Message.Contains("Fail", StringComparison.Ordinal)));
    }

    private ReplicaReport Replica(string name, string? digest = null, DateTimeOffset? renewed = null) =>
        new(
            name,
            "PEM",
            new Dictionary<string, string> { ["rule"] = digest ?? RuleDigest.Of(RuleRenderer.Render(_world.Rule!, [], _world.Wall)) },
            renewed ?? _world.Wall,
            TimeSpan.FromSeconds(40));
}
