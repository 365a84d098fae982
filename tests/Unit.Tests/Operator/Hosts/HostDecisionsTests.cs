using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.Hosts;

/// <summary>Times are seconds after the agent's last report.</summary>
public sealed class HostDecisionsTests
{
    private const string Silent = "Ready Unknown Silent, Reporting False Silent";

    private static readonly DateTimeOffset Reported = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Host Host = new()
    {
        Metadata = new ObjectMeta { Name = "c1" },
        Status = new HostStatus { ReportedAt = Reported, Health = new HostHealth() },
    };

    [Theory]
    // An agent of an earlier release has no Lease.
    [InlineData(null, 10, "Reporting True Recent, again at 180")]
    [InlineData(null, 180, Silent)]
    [InlineData(null, -120, "Reporting False ClockAhead, again at 0")]
    // A heartbeat counts for 40 s, and so does a report.
    [InlineData(30, 69, "Reporting True Recent, again at 70")]
    [InlineData(30, 70, Silent)]
    [InlineData(-5, 39, "Reporting True Recent, again at 40")]
    // An agent that beats must report, too.
    [InlineData(175, 179, "Reporting True Recent, again at 180")]
    [InlineData(185, 186, Silent)]
    // It was replaced by an earlier release, which reports and leaves the Lease.
    [InlineData(-600, 100, "Reporting True Recent, again at 180")]
    public void Machine_is_judged_by_its_last_sign_of_life(int? beat, int now, string expected) =>
        Assert.Equal(expected, Decide(new WatchedHost(Host, beat is null ? null : At(beat.Value)), now));

    [Fact]
    public void Beats_that_arrive_with_an_old_time_show_a_clock_that_is_behind_until_they_end()
    {
        var seen = new WatchedHost(Host, At(10)) { BeatSeenAt = At(600) };

        Assert.Equal("Reporting False ClockBehind, again at 640", Decide(seen, 601));
        Assert.Equal(Silent, Decide(seen, 640));
    }

    [Fact]
    public void Fault_gets_one_event_unless_it_is_planned()
    {
        var stopped = new HostFault { Program = "kubelet", Reason = HostFaultReasons.Stopped };
        var planned = stopped with { Planned = true };

        Assert.Equal([Notice.Warning("ServiceFault", "Watch", "kubelet is not running")], Events(stopped));
        Assert.Empty(Events(stopped with { Detail = "again" }, stopped));
        Assert.Empty(Events(planned));
        Assert.Single(Events(stopped, planned));

        static IEnumerable<Notice> Events(HostFault fault, params HostFault[] known)
        {
            var host = Host with { Status = Host.Status with { Health = new HostHealth { Faults = [fault] } } };
            return HostDecisions.Decide(new WatchedHost(host, At(0)) { KnownFaults = known }, At(1)).Events;
        }
    }

    [Fact]
    public void Operator_that_has_just_begun_lets_agents_come_back_first()
    {
        var seen = new WatchedHost(Host, At(10)) { WatchedSince = At(300) };

        Assert.Equal("again at 320", Decide(seen, 301));
        Assert.Equal(Silent, Decide(seen, 320));
    }

    [Fact]
    public void Agent_that_falls_silent_gives_one_event()
    {
        var silent = HostDecisions.Decide(new WatchedHost(Host), At(240));
        var later = HostDecisions.Decide(new WatchedHost(With(silent.Status)), At(3600));

        Assert.Contains("has not reported since 2026-05-01 12:00:00Z", Assert.Single(silent.Events).Note, StringComparison.Ordinal);
        Assert.Empty(later.Events);
        Assert.Equal(silent.Status, later.Status);
    }

    [Fact]
    public void Machine_that_beats_again_is_unknown_until_its_agent_says_how_it_is()
    {
        var silent = HostDecisions.Decide(new WatchedHost(Host, At(0)), At(50)).Status;
        var reported = silent.Select(condition => condition.Type == "Ready" ? condition with { Status = "True" } : condition);

        Assert.Equal("Ready Unknown Silent, Reporting True Recent, again at 100", Decide(new WatchedHost(With(silent), At(60)), 60));
        Assert.Equal("Reporting True Recent, again at 100", Decide(new WatchedHost(With([.. reported]), At(60)), 60));
    }

    private static DateTimeOffset At(int seconds) => Reported.AddSeconds(seconds);

    private static Host With(IReadOnlyList<Condition> conditions) => Host with { Status = Host.Status with { Conditions = conditions } };

    private static string Decide(WatchedHost seen, int now)
    {
        var decision = HostDecisions.Decide(seen, At(now));
        var words = decision.Status.Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}").Order().ToList();
        if (decision.WakeAt is { } wakeAt)
        {
            words.Add($"again at {(wakeAt - Reported).TotalSeconds}");
        }

        return string.Join(", ", words);
    }
}
