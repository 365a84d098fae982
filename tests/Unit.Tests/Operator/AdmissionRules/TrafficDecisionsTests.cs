using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class TrafficDecisionsTests
{
    private readonly RuleWorld _world = new(outlet: RuleOutlet.Both);

    [Fact]
    public void Counts_of_all_replicas_are_summed_and_written_every_thirty_seconds_at_most()
    {
        _world.Replicas.Add(Report("a", 1, 0));
        _world.Settle();
        Assert.Equal(1, _world.Status.Counters?.Allowed);

        _world.Replicas.Add(Report("b", 10, 0));
        _world.Wall = _world.Wall.AddSeconds(10);
        var decision = _world.Settle();
        Assert.Equal(1, _world.Status.Counters?.Allowed);
        Assert.True(decision.WakeAt <= _world.Wall.AddSeconds(20));

        _world.Wall = _world.Wall.AddSeconds(20);
        _world.Settle();
        Assert.Equal(11, _world.Status.Counters?.Allowed);
        Assert.Equal(0, _world.Status.Comparison?.Differences);
    }

    [Fact]
    public void Difference_is_written_and_reported_at_once_and_once()
    {
        _world.Replicas.Add(Report("a", 5, 0));
        _world.Settle();
        _world.Replicas[0] = Report("a", 5, 1);
        _world.Settle();
        _world.Settle();
        Assert.Equal((6, 1), (_world.Status.Comparison?.Requests, _world.Status.Comparison?.Differences));
        Assert.Equal("CREATE pods default/web", _world.Status.Comparison?.LastDifference?.Request);
        Assert.Single(_world.Notices, notice => notice.Reason == Reasons.OutletsDiffer);
    }

    [Fact]
    public void Counts_of_a_replica_that_went_or_began_anew_stay()
    {
        _world.Replicas.AddRange([Report("a", 5, 0), Report("b", 7, 1)]);
        _world.Settle();
        _world.Replicas.Clear();
        _world.Replicas.Add(Report("a", 1, 0, since: 60));
        _world.Wall = _world.Wall.AddMinutes(1);
        _world.Settle();
        Assert.Equal(13, _world.Status.Counters?.Allowed);
        Assert.Equal(1, _world.Status.Comparison?.Differences);
        Assert.Equal(DateTimeOffset.UnixEpoch, _world.Status.CountedSince);
        Assert.Equal("a", Assert.Single(_world.Status.Webhook!.Replicas!).Replica);
    }

    [Fact]
    public void Counting_begins_anew_when_the_rule_changes_and_ends_with_the_outlet()
    {
        _world.Replicas.Add(Report("a", 5, 1));
        _world.Settle();
        _world.Change(spec => spec with { Mode = RuleMode.Warn });
        _world.Settle();
        Assert.Null(_world.Status.Counters);

        _world.Replicas[0] = Report("a", 2, 0, generation: 2);
        _world.Settle();
        Assert.Equal(2, _world.Status.Counters?.Allowed);
        _world.Change(spec => spec with { Outlet = RuleOutlet.Policy });
        _world.Settle();
        Assert.Null(_world.Status.Webhook);
    }

    [Fact]
    public void Policy_seen_in_force_is_named_so_that_replicas_know_what_they_are_compared_with()
    {
        _world.Settle();
        Assert.Equal(RuleDigest.Of(Daytwo.Rules.RuleRenderer.Render(_world.Rule!, [], _world.Wall)), _world.Status.Policy?.Digest);

        _world.Silent.Add("a");
        _world.Change(spec => spec with { Mode = RuleMode.Warn });
        _world.Settle();
        Assert.Null(_world.Status.Policy?.Digest);
    }

    [Theory]
    [InlineData(5, 29, 0, null), InlineData(5, 30, 0, null), InlineData(6, 29, 0, 30), InlineData(6, 30, 30, null)]
    public void Status_is_written_or_awaited_only_for_new_counts(long allowed, int seconds, int updatedAt, int? wakesAt)
    {
        var start = _world.Wall;
        Count(0, Report("a", 5, 1));

        var decision = Count(seconds, Report("a", allowed, 1));

        Assert.Equal((start.AddSeconds(updatedAt), wakesAt), (_world.Status.Webhook!.UpdatedAt, (decision.WakeAt - start)?.TotalSeconds));
        Assert.Empty(decision.Events);
    }

    [Fact]
    public void Counts_outlast_the_last_replica_and_are_added_once()
    {
        Count(0, Report("a", 5, 0));
        Count(30);
        var kept = _world.Status.Webhook!;
        Assert.Equal((5, null), (_world.Status.Counters!.Allowed, kept.Replicas));

        Count(30);
        Assert.Equal(kept, _world.Status.Webhook);

        Count(30, Report("b", 2, 0));
        Assert.Equal((7, null), (_world.Status.Counters!.Allowed, Assert.Single(_world.Status.Webhook!.Replicas!).Generation));
    }

    [Theory, InlineData(1, 3, 2), InlineData(2, 1, 1)]
    public void Event_counts_the_differences_that_are_new_to_this_generation(long generation, long differences, int news)
    {
        Count(0, Report("a", 5, 1));
        _world.Rule = _world.Rule! with { Metadata = _world.Rule.Metadata with { Generation = generation } };

        var decision = Count(1, Report("a", 5, differences, generation: generation));

        Assert.Contains($" {news} ", Assert.Single(decision.Events).Note, StringComparison.Ordinal);
    }

    [Fact]
    public void Rule_of_the_outlet_policy_takes_no_counts_from_replicas()
    {
        Count(0, Report("a", 5, 1));
        _world.Rule = _world.Rule! with { Spec = _world.Rule.Spec with { Outlet = RuleOutlet.Policy } };

        Count(1, Report("a", 5, 1));

        Assert.Equal(new AdmissionRuleStatus(), _world.Status);
    }

    [Theory, InlineData(0), InlineData(1)]
    public void Every_counter_is_reported_and_an_absent_one_is_zero(long unit)
    {
        var all = new RuleCounters
        {
            Allowed = unit,
            Denied = 2 * unit,
            Warned = 3 * unit,
            Audited = 4 * unit,
            ShadowDenied = 5 * unit,
            Changed = 6 * unit,
            Errors = 7 * unit,
        };
        var traffic = new RuleTraffic { Generation = 1, Counters = unit == 0 ? null : all };

        Count(0, Report("a", 0, 0) with { Traffic = new Dictionary<string, RuleTraffic> { ["rule"] = traffic } });

        Assert.Equal((all, null), (_world.Status.Counters, _world.Status.Comparison));
    }

    [Theory]
    [InlineData(5, 0, 30, false), InlineData(5, 0, null, false)]
    [InlineData(6, 0, 29, false), InlineData(6, 0, 30, true), InlineData(6, 0, 31, true), InlineData(6, 0, null, true)]
    [InlineData(5, 1, 0, true)]
    public void News_are_due_at_once_for_a_difference_and_else_after_thirty_seconds(long allowed, long differences, int? age, bool isDue)
    {
        var status = new AdmissionRuleStatus { Webhook = age is { } known ? new() { UpdatedAt = _world.Wall.AddSeconds(-known) } : null };
        var (before, after) = (Report("a", 5, 0).Traffic["rule"], Report("a", allowed, differences).Traffic["rule"]);

        Assert.Equal(isDue, TrafficDecisions.IsDue(status, before, after, _world.Wall));
    }

    private Decision<AdmissionRuleStatus, Effect> Count(int secondsLater, params ReplicaReport[] replicas)
    {
        _world.Wall = _world.Wall.AddSeconds(secondsLater);
        _world.Replicas.Clear();
        _world.Replicas.AddRange(replicas);
        return _world.Step(TrafficDecisions.Apply);
    }

    private static ReplicaReport Report(string replica, long allowed, long differences, int since = 0, long generation = 1) =>
        new(replica, "PEM", new Dictionary<string, string>(), DateTimeOffset.MaxValue.AddDays(-1), TimeSpan.FromSeconds(40))
        {
            Traffic = new Dictionary<string, RuleTraffic>
            {
                ["rule"] = new()
                {
                    Generation = generation,
                    Since = DateTimeOffset.UnixEpoch.AddSeconds(since),
                    Counters = new RuleCounters { Allowed = allowed },
                    Comparison = new OutletComparison
                    {
                        Requests = allowed + differences,
                        Differences = differences == 0 ? null : differences,
                        LastDifference =
                            differences == 0
                                ? null
                                : new OutletDifference { At = DateTimeOffset.UnixEpoch, Request = "CREATE pods default/web" },
                    },
                },
            },
        };
}
