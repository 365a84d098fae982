using Daytwo.Agent.Reporting;
using Daytwo.AgentApi.Health;
using Daytwo.Crds.Hosts;

namespace Daytwo.Unit.Tests.Agent.Reporting;

/// <summary>A line of a story is a checkup of etcd: its second, what it finds, and after the arrow what is reported then.</summary>
/// <remarks>Before a story all was well, unless it is told from the agent's start.</remarks>
public sealed class HealthMemoryTests
{
    private static readonly DateTimeOffset Start = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void One_slow_answer_or_one_crash_is_no_fault() => Tell(
        "0 Unhealthy -> well",
        "4 -> well",
        "14 Starting -> well",
        "18 Starting -> well",
        "22 restarts=1 -> well");

    [Fact]
    public void Unfinished_restore_is_reported_when_it_has_stalled_and_over_ssh_at_once()
    {
        var (memory, checkup) = (new HealthMemory(), Read("10") with { RestoreStepAt = Start });

        Assert.Equal(Start, HealthMemory.Once(checkup).RestoreStepAt);
        Assert.Null(memory.Add(checkup).RestoreStepAt);
        Assert.Equal(Start, memory.Add(checkup with { Time = Start.AddMinutes(5) }).RestoreStepAt);
        Assert.Null(memory.Add(Read("310")).RestoreStepAt);
    }

    [Fact]
    public void Fault_that_lasts_is_reported_until_the_first_checkup_without_it() => Tell(
        "0 Unhealthy -> well",
        "4 Unhealthy -> well",
        "8 Stopped -> Stopped since 0",
        "12 -> well");

    [Fact]
    public void Service_that_has_not_worked_since_the_agent_started_is_reported_at_once() => TellFromStart(
        new HealthMemory(),
        "0 Stopped -> Stopped since 0",
        "4 Starting -> Starting since 0",
        "8 -> well",
        "12 Unhealthy -> well");

    [Fact]
    public void Restart_is_planned_also_after_the_lock_is_free_but_not_for_ever() => Tell(
        "0 Stopped changing -> well",
        "8 Stopped changing -> Stopped since 0, planned",
        "60 Starting -> Starting since 0, planned",
        "120 Starting -> Starting since 0");

    [Fact]
    public void Accident_in_the_middle_of_a_change_shows_soon_after_it_and_the_next_change_does_not_hide_it() => Tell(
        "0 Stopped changing -> well",
        "8 Stopped changing -> Stopped since 0, planned",
        "20 Stopped -> Stopped since 0, planned",
        "24 Stopped -> Stopped since 0",
        "28 Stopped changing -> Stopped since 0");

    [Fact]
    public void Change_explains_a_stopped_service_in_reports_for_15_seconds()
    {
        var memory = new HealthMemory();

        Assert.Equal([false, true, true, false], ((string[])["0", "10 changing", "25", "26"]).Select(IsNearChangeAfter));
        Assert.False(IsNearChangeAfter("-3600"), "the clock was set back");

        bool IsNearChangeAfter(string checkup)
        {
            memory.Add(Read(checkup));
            return memory.IsNearChange;
        }
    }

    [Fact]
    public void Fault_that_may_mend_itself_is_reported_after_its_own_time()
    {
        var memory = new HealthMemory();
        var fault = new PartFault("kube-scheduler", "kube-scheduler.service", Trouble.Unhealthy) { Patience = TimeSpan.FromSeconds(35) };

        var shown = ((int[])[0, 34, 35]).Select(second => Show(memory.Add(new Checkup(Start.AddSeconds(second), [fault]))));

        Assert.Equal(["well", "well", "Unhealthy since 0"], shown.ToArray());
    }

    [Fact]
    public void Crashes_are_planned_for_half_a_minute_at_most() => Tell(
        "0 Crashing changing -> well",
        "28 Crashing changing -> Crashing since 0, planned",
        "32 Crashing changing -> Crashing since 0");

    [Fact]
    public void Fault_does_not_become_planned_when_somebody_begins_to_repair_it() => Tell(
        "0 Stopped -> well",
        "8 Stopped changing -> Stopped since 0");

    [Fact]
    public void Apiserver_counts_as_unreached_after_20_seconds_without_a_break()
    {
        var memory = new HealthMemory();

        Assert.Null(Unreached(0, "c0", "c1"));
        Assert.Null(Unreached(10, "c1"));
        Assert.Equal(["c1"], Unreached(20, "c0", "c1"));
        Assert.Null(Unreached(24));

        IEnumerable<string>? Unreached(int second, params string[] names) =>
            memory.Add(new Checkup(Start.AddSeconds(second), []) { Unreached = names }).UnreachedApiServers?.Select(server => server.Name);
    }

    [Theory, InlineData("Frozen"), InlineData("Masked")]
    public void Nobody_plans_to_freeze_or_mask_a_service(string trouble) => Tell(
        $"0 {trouble} changing -> well",
        $"8 {trouble} changing -> {trouble} since 0");

    [Fact]
    public void Service_that_works_between_its_crashes_is_crashing_until_it_stays_up() => Tell(
        "0 -> well",
        "10 restarts=1 -> well",
        "20 restarts=3 -> well",
        "28 restarts=4 -> Crashing since 20",
        "57 restarts=4 -> Crashing since 20",
        "58 restarts=4 -> well");

    [Fact]
    public void Clock_that_is_set_back_does_not_prolong_the_memory_of_crashes() => Tell(
        "600 -> well",
        "610 restarts=3 -> well",
        "620 restarts=5 -> Crashing since 610",
        "30 restarts=5 -> well");

    [Fact]
    public void Restart_by_hand_ends_the_memory_of_crashes() => Tell(
        "0 -> well",
        "10 restarts=3 -> well",
        "20 restarts=5 -> Crashing since 10",
        "24 restarts=0 -> well");

    [Fact]
    public void Findings_are_the_same_instance_until_they_change()
    {
        var memory = new HealthMemory();
        ListedMember[] members = [new("https://b:2380", IsLearner: false), new("https://a:2380", IsLearner: true)];

        var first = memory.Add(Read("0") with { Members = members });

        Assert.Equal([("https://a:2380", true), ("https://b:2380", null)], first.EtcdMembers!.Select(peer => (peer.Address, peer.Learner)));
        Assert.Same(first, memory.Add(Read("10") with { Members = [members[1], members[0]] }));
        Assert.Equal(Start.AddSeconds(20), memory.Add(Read("20") with { Members = [members[0]] }).ChangedAt);
    }

    [Fact]
    public void Single_checkup_is_taken_as_it_is_and_every_trouble_has_words_of_its_own()
    {
        var texts = Enum.GetNames<Trouble>().Select(name => HostFaultText.Of(Assert.Single(HealthMemory.Once(Read("0 " + name)).Faults!)));

        Assert.Distinct(texts);
    }

    private static void Tell(params string[] story)
    {
        var memory = new HealthMemory();
        memory.Add(Read("-10"));
        TellFromStart(memory, story);
    }

    private static void TellFromStart(HealthMemory memory, params string[] story)
    {
        var checkups = story.Select(line => line.Split(" -> ")[0]);

        Assert.Equal(story, checkups.Select(checkup => $"{checkup} -> {Show(memory.Add(Read(checkup)))}").ToArray());
    }

    private static Checkup Read(string line)
    {
        var words = line.Split(' ');
        var troubles = words.Intersect(Enum.GetNames<Trouble>()).Select(Enum.Parse<Trouble>);
        var restarts = line.Split("restarts=") is [_, var count] ? Number(count) : 0;
        PartFault[] faults = [.. troubles.Select(trouble => new PartFault("etcd", "etcd.service", trouble))];
        return new Checkup(Start.AddSeconds(Number(words[0])), faults)
        {
            IsChanging = words.Contains("changing"),
            Restarts = [new RestartCount("etcd", "etcd.service", restarts)],
        };

        static int Number(string text) => int.Parse(text, System.Globalization.CultureInfo.InvariantCulture);
    }

    private static string Show(HostHealth health) => health.Faults is [var fault]
        ? $"{fault.Reason} since {(fault.Since - Start)?.TotalSeconds}{(fault.Planned == true ? ", planned" : "")}"
        : "well";
}
