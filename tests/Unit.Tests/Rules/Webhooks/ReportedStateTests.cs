using Daytwo.Crds.Admission.Status;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>What is concluded from the reports of replicas and apiservers.</summary>
public sealed class ReportedStateTests
{
    private static readonly DateTimeOffset Wall = TestFiles.Wall;

    [Theory]
    [InlineData(ReplicaReport.Waiting, ReplicaReport.NotCalled, null)]
    [InlineData(ReplicaReport.Waiting, "!second", "b: second")]
    [InlineData("!first", "!second", "a: first")]
    [InlineData("!first", ReplicaReport.Waiting, "a: first")]
    public void Rule_is_refused_by_the_first_replica_for_which_waiting_does_not_help(string a, string b, string? refused) =>
        Assert.Equal(refused, WebhookAgreement.Of("r", "digest", [Report("b", b), Report("a", a)], Wall).Refused);

    [Fact]
    public void Replica_judges_by_what_it_loaded_or_kept() => Assert.Equal(
        [true, true, false],
        new[] { "digest", ReplicaReport.NotLoadedFor("x", true), ReplicaReport.NotLoadedFor("x", false) }.Select(ReplicaReport.Judges));

    [Fact]
    public void Life_of_a_replica_is_counted_by_the_clock_of_the_reader()
    {
        Lease[] leases = [Lease(Report("a")), Lease(Report("")), new()];
        var seen = Assert.Single(ReplicaReport.All(leases, _ => (Wall.AddHours(1), true)));
        Assert.Equal((Wall.AddHours(1).AddSeconds(40), true), (seen.LiveUntil, seen.WasRenewed));
        Assert.Equal(Wall.AddSeconds(40), Assert.Single(ReplicaReport.All(leases)).LiveUntil);
    }

    [Theory]
    [InlineData("r", "2", true)]
    [InlineData("r", "1", false)]
    [InlineData("other", "2", false)]
    public void Replica_has_seen_a_rule_only_in_its_present_generation(string rule, string generation, bool seen)
    {
        var report = Report("a") with { Generations = new Dictionary<string, string> { [rule] = generation } };
        Assert.Equal(seen, ReplicaReport.Of(Lease(report))!.HasSeen(InlineRules.Rule("r")));
    }

    [Fact]
    public void Digest_changes_with_what_a_rule_is_rendered_to()
    {
        static string Of(string spec) => RuleDigest.Of(RuleRenderer.Render(InlineRules.Rule("r", spec), [], Wall));
        Assert.Equal(Of(""), Of("mode: Enforce"));
        Assert.NotEqual(Of(""), Of("mode: Warn"));
    }

    [Fact]
    public void Counts_that_do_not_fit_are_cut_by_name_and_no_differences_count_as_none()
    {
        var traffic = Enumerable.Range(0, 100).ToDictionary(
            i => $"{i:00}".PadRight(1000, 'r'), i => new RuleTraffic { Comparison = new() { Differences = i == 99 ? 0 : null } });
        Assert.Equal(traffic.Keys.Take(50), ReplicaReport.Of(Lease(Report("a") with { Traffic = traffic }))!.Traffic.Keys);
    }

    [Fact]
    public void Sum_is_the_same_in_either_order_and_whatever_is_missing()
    {
        static RuleTraffic Traffic(long n, int since, int last) => new()
        {
            Since = Wall.AddHours(since),
            Counters = new() { Allowed = n, Denied = 2 * n, Warned = 3 * n, Audited = 4 * n, ShadowDenied = 5 * n, Changed = 6 * n },
            Comparison = new() { Requests = 7 * n, Differences = n, LastDifference = new() { At = Wall.AddHours(last) } },
        };
        var (early, late, sum) = (Traffic(1, 0, 2), Traffic(2, 1, 3), Traffic(3, 0, 3));
        RuleTraffic?[] nothing = [null, new(), new() { Counters = new(), Comparison = new() }];
        Assert.Equal((sum, sum), (TrafficSum.Of(early, late), TrafficSum.Of(late, early)));
        Assert.All(nothing, none => Assert.Equal((sum, sum), (TrafficSum.Of(sum, none), TrafficSum.Of(none, sum))));
        Assert.Equal(new RuleTraffic(), TrafficSum.Of(null, null));
    }

    [Fact]
    public void Apiservers_that_are_away_are_forgotten_first()
    {
        string[] away = [.. Enumerable.Range(10, 32).Select(i => $"away-{i}")];
        var reach = WebhookReach.After(new WebhookReach(away, ByAll: true), ["here"], reached: ["here"], lost: []);
        Assert.Equal([.. away[..31], "here"], reach.Servers);
    }

    [Fact]
    public void Reach_differs_by_its_servers_and_by_whether_they_are_all()
    {
        var reach = new WebhookReach([], ByAll: false);
        var read = WebhookReach.Of(new Lease { Metadata = new() { Name = WebhookReach.LeaseName, Annotations = reach.ToAnnotations() } });
        Assert.Equal([true, false, false, false], new[] { read, null, new([], true), new(["a"], false) }.Select(reach.IsSame));
    }

    [Theory]
    [InlineData(56, 6, "^r{56}[.]k{6}$")]
    [InlineData(57, 6, "^r{47}-[0-9a-f]{8}[.]k{6}$")]
    [InlineData(20, 53, "^[0-9a-f]{8}[.]k{53}$")]
    [InlineData(20, 60, "^[0-9a-f]{8}[.]k{54}$")]
    public void Audit_key_keeps_as_much_as_fits(int rule, int key, string pattern) =>
        Assert.Matches(pattern, AuditKey.Of(new string('r', rule), new string('k', key)));

    private static ReplicaReport Report(string replica, string said = "digest") =>
        new(replica, "PEM", new Dictionary<string, string> { ["r"] = said }, Wall, TimeSpan.FromSeconds(40));

    private static Lease Lease(ReplicaReport report) => new()
    {
        Metadata = new() { Name = "l", Annotations = report.ToAnnotations() },
        Spec = new() { HolderIdentity = report.Replica, RenewTime = report.RenewedAt, LeaseDurationSeconds = 40 },
    };
}
