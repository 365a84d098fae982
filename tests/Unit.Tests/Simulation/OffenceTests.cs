using Daytwo.Simulation;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Stories;

namespace Daytwo.Unit.Tests.Simulation;

/// <summary>A judge that never objects passes every other story.</summary>
[Trait("clock", "virtual")]
public sealed class OffenceTests
{
    private static readonly string[] Offences = Simulator.Stories("offences");

    [Fact]
    public void Each_rule_has_a_story_that_breaks_it() =>
        Assert.Empty(Enum.GetValues<Rule>().Except(Offences.Select(file => Story.Parse(File.ReadAllText(file)).Broken!.Value)));

    [Fact]
    public Task Each_offence_is_found_by_its_rule() => Simulator.RequirePassed(Offences);

    [Fact]
    public void Story_fails_when_its_rule_stays_silent_or_another_fires()
    {
        var story = Story.Parse("cluster chance=1 balancer=lb controllers=c0 workers=w0\nbreaks QuorumStays");

        Assert.Equal([false, false, true], new Rule?[] { null, Rule.BudgetHolds, Rule.QuorumStays }.Select(fired =>
            new Outcome(fired is { } rule ? new Finding(rule, "") : null, TimeSpan.Zero, []).IsAsIn(story)));
    }

    [Fact]
    public void Table_adds_up_the_checks_and_excuses_of_all_runs()
    {
        var (run, all) = (new Tally(), new Tally());
        run.Checked(Rule.QuorumStays);
        run.Checked(Rule.QuorumStays);
        run.Excused(Rule.QuorumStays, "why");

        all.Add(run);
        all.Add(run);

        var rows = all.Table().Skip(1).Select(row => string.Join(' ', row.Split(' ', StringSplitOptions.RemoveEmptyEntries))).ToArray();
        Assert.Equal(Enum.GetValues<Rule>().Length, rows.Length);
        Assert.Contains("QuorumStays 4 2 2 why", rows);
        Assert.Contains("BudgetHolds 0 0", rows);
    }
}
