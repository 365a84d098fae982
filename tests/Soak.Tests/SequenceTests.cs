using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Tests;

public sealed class SequenceTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private static IEnumerable<IReadOnlyList<Step>> ManyHours => Enumerable.Range(0, 200).Select(seed => Sequence.Of(seed, Hour));

    /// <summary>Also in another process and release of .NET. A change here gives every seed another meaning.</summary>
    [Fact]
    public void Seed_repeats_its_sequence() =>
        Assert.Equal(File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "testdata", "seed-1.txt")), Lines(Sequence.Of(1, Hour)));

    [Fact]
    public void Seeds_differ() => Assert.Equal(200, ManyHours.Select(steps => string.Concat(Lines(steps))).Distinct().Count());

    [Fact]
    public void Shorter_run_is_the_beginning_of_a_longer_one() => Assert.All(Enumerable.Range(0, 50), seed =>
    {
        var shorter = Lines(Sequence.Of(seed, TimeSpan.FromMinutes(20)));
        Assert.NotEmpty(shorter);
        Assert.Equal(shorter, Lines(Sequence.Of(seed, Hour)).Take(shorter.Length));
    });

    [Fact]
    public void Every_hour_has_every_operation_and_many_accidents() => Assert.All(ManyHours, steps =>
    {
        Assert.Equal(14, steps.Where(step => !step.IsAccident).DistinctBy(step => step.Kind).Count());
        Assert.InRange(steps.Count(step => step.IsAccident), 15, 45);
    });

    [Fact]
    public void Every_service_of_every_machine_fails_in_every_way()
    {
        var accidents = ManyHours.SelectMany(steps => steps).Where(step => step.IsAccident).Select(step => step.Text).ToHashSet();

        const int services = (3 * 5) + (2 * 4) + 2;
        const int machinesOff = 6, partitions = 5, fullDisks = 5, ofOperatorAndStore = 3;
        Assert.Equal((services * 3) + machinesOff + partitions + fullDisks + ofOperatorAndStore, accidents.Count);
    }

    [Fact]
    public void Steps_of_every_sort_overlap()
    {
        var sorts = from steps in ManyHours
                    from one in steps
                    from other in steps
                    where one.Number < other.Number && other.At < one.At + one.Lasts
                    select (one.IsAccident, other.IsAccident);

        Assert.Equal(4, sorts.Distinct().Count());
    }

    [Fact]
    public void Upgrades_go_one_minor_release_at_a_time() => Assert.All(ManyHours, steps =>
    {
        string[] releases = [.. steps.Where(step => step.Kind == Kind.Upgrade).Select(step => step.Detail)];
        Assert.Equal(new[] { "v1.36.3", "v1.37.1" }.Take(releases.Length), releases);
    });

    [Fact]
    public void However_long_steps_take_no_more_is_broken_than_a_cluster_survives() => Assert.All(ManyHours, AssertSurvivable);

    [Fact]
    public void Chosen_steps_begin_at_once_and_are_survivable_too()
    {
        var all = Sequence.Of(1, Hour);

        var odd = Sequence.Only(all, [.. all.Select(step => step.Number).Where(number => number % 2 == 1)]);

        Assert.Equal((all.Count + 1) / 2, odd.Count);
        Assert.All(odd, step => Assert.Equal(TimeSpan.Zero, step.At));
        AssertSurvivable(odd);
    }

    private static string[] Lines(IEnumerable<Step> steps) => [.. steps.Select(step => step.ToString())];

    /// <summary>Looks at each pair of which neither waits for the other, not even through a third.</summary>
    private static void AssertSurvivable(IReadOnlyList<Step> steps)
    {
        var waitsFor = new Dictionary<int, HashSet<int>>();
        foreach (var step in steps)
        {
            waitsFor[step.Number] = [.. step.After, .. step.After.SelectMany(number => waitsFor[number])];
            foreach (var other in steps.Where(other => other.Number < step.Number && !waitsFor[step.Number].Contains(other.Number)))
            {
                Assert.True(Bears(step, other) && Bears(other, step), $"{other}\n{step}");
            }
        }
    }

    private static bool Bears(Step one, Step other)
    {
        var hitSameRole = one.Machine != "" && other.Machine.StartsWith(one.Machine[0]);
        var spoilsRestore = one.Kind == Kind.Restore
            && (other.Machine is "lb" or ['c', _] || other.Kind is Kind.StoreAway or Kind.StoreRefusing or Kind.Restore);
        var bothOff = one.Kind is Kind.PowerCut or Kind.Replacement && other.Kind is Kind.PowerCut or Kind.Replacement;
        return !hitSameRole && !spoilsRestore && !bothOff;
    }
}
