namespace Daytwo.Soak.Sequences;

/// <summary>The steps of a run. They depend on nothing but the seed; a shorter run is the beginning of a longer one.</summary>
internal static class Sequence
{
    /// <summary>For the cluster to recover, and for operations to get on, between two steps with a claim in common.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(30);

    public static IReadOnlyList<Step> Of(int seed, TimeSpan length)
    {
        var random = new Random(seed);
        var dealer = new Dealer(random);
        var steps = new List<Step>();
        var (nextOperation, nextAccident) = (Seconds(5, 20), Seconds(20, 50));
        while (nextOperation < length || nextAccident < length)
        {
            if (nextOperation <= nextAccident)
            {
                steps.Add(Placed(dealer.Operation(), nextOperation, steps));
                nextOperation += Seconds(90, 240);
            }
            else
            {
                steps.Add(Placed(dealer.Accident(), nextAccident, steps));
                nextAccident += Seconds(45, 195);
            }
        }

        var inOrder = steps.Where(step => step.At < length).OrderBy(step => step.At);
        return Chained(inOrder.Select((step, index) => step with { Number = index + 1 }));

        TimeSpan Seconds(int least, int most) => TimeSpan.FromSeconds(random.Next(least, most + 1));
    }

    /// <summary>Some of the steps, each as soon as its claims allow.</summary>
    public static IReadOnlyList<Step> Only(IReadOnlyList<Step> steps, IReadOnlyCollection<int> numbers) =>
        Chained(steps.Where(step => numbers.Contains(step.Number)).Select(step => step with { At = TimeSpan.Zero }));

    private static Step Placed(Step step, TimeSpan wanted, List<Step> earlier)
    {
        var free = earlier.Where(other => Claims.Collide(step, other)).Select(other => other.At + other.Lasts + Calm);
        return step with { At = free.Append(wanted).Max() };
    }

    /// <summary>Estimates may be wrong, so each step waits for the last one that had any of its claims.</summary>
    private static List<Step> Chained(IEnumerable<Step> steps)
    {
        var holders = new Dictionary<string, int>();
        var chained = new List<Step>();
        foreach (var step in steps)
        {
            var claims = Claims.Of(step);
            chained.Add(step with { After = [.. claims.Where(holders.ContainsKey).Select(claim => holders[claim]).Distinct().Order()] });
            foreach (var claim in claims)
            {
                holders[claim] = step.Number;
            }
        }

        return chained;
    }
}
