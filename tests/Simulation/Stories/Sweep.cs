using System.Text.RegularExpressions;

namespace Daytwo.Simulation.Stories;

/// <summary>Makes one story for each accident at each step of an operation. Seeds meet a given step only by luck.</summary>
internal static partial class Sweep
{
    /// <summary>These hit every step.</summary>
    public static readonly string[] Always = ["crash", "power-off"];

    /// <summary>One of these hits every fourth step.</summary>
    public static readonly string[] InTurn = ["cut-off", "full-disk", "store-down", "no-operator"];

    /// <summary>On the person's computer each of these only ends the command, as a crash does.</summary>
    private static readonly string[] OfMachines = ["power-off", "cut-off", "full-disk"];

    private const int Seed = 1, Never = int.MaxValue;

    /// <summary>A story of kubeadm takes three times as long, so a step that other clusters have, too, mostly goes to those.</summary>
    private const int CheaperWeight = 3;

    /// <param name="play">Plays the operation without an accident on each of its kinds of cluster, to learn the steps.</param>
    public static async Task<IReadOnlyList<NamedStory>> Of(Operation operation, Func<Story, Task<Outcome>> play)
    {
        var places = new List<Place>();
        foreach (var shape in operation.Clusters)
        {
            var undisturbed = operation.On(shape, Never, Always[0]);
            var outcome = await play(undisturbed);
            if (outcome.Finding is not null)
            {
                return [new NamedStory($"{operation.Name} without an accident", undisturbed)];
            }

            places.AddRange(PlacesOf(shape, outcome.Steps));
        }

        var random = new Random(Seed);
        var stories = new List<NamedStory>();
        foreach (var (index, step) in places.GroupBy(place => place.Name).Index())
        {
            string[] accidents = index % 4 == 0 ? [.. Always, random.Pick(InTurn)] : Always;
            foreach (var accident in step.First().IsOnMachine ? accidents : accidents.Except(OfMachines))
            {
                var place = random.Pick([.. step.SelectMany(one => Enumerable.Repeat(one, one.Shape.IsKubeadms ? 1 : CheaperWeight))]);
                var story = operation.On(place.Shape, place.Number, accident);
                stories.Add(new NamedStory($"{operation.Name}: {accident} when {step.Key}", story));
            }
        }

        return stories;
    }

    /// <summary>The same step on another machine of the same role, or in another kind of cluster, gets the same name.</summary>
    private static IEnumerable<Place> PlacesOf(Shape shape, IReadOnlyList<NotedStep> steps)
    {
        var effects = steps.Index().Where(one => !LeavesNothing().IsMatch(one.Item.Text))
            .Select(one => (Number: one.Index, Text: Generated().Replace(one.Item.Text, "…"))).ToArray();
        var repeats = new Dictionary<string, int>();
        foreach (var (index, (number, text)) in effects.Index())
        {
            // Reports of progress follow each other by the dozen. The last one before another effect is the intent for that.
            if (effects.ElementAtOrDefault(index + 1).Text != text)
            {
                repeats[text] = repeats.GetValueOrDefault(text) + 1;
                yield return new Place($"{MachineNumber().Replace(text, "")} #{repeats[text]}", shape, number, steps[number].IsOnMachine);
            }
        }
    }

    /// <summary>A request that is not sent yet, a question, an Event, or what the operator notes of a machine's report.</summary>
    [GeneratedRegex(
        @" sends |/events|/hosts/[^/]+/status|/self\w+reviews|Action=Describe|example.com/{|^daytwo status"
        + @"| orders (facts|plan|identity|describe|check|list|read|hash|missing|lacked|stored)")]
    private static partial Regex LeavesNothing();

    /// <summary>What differs between runs: the machine of the operator, addresses, and generated names.</summary>
    [GeneratedRegex(
        @"^\S+(?=/daytwo-operator)|(?<=daytwo-operator|general|pods/[a-z]+)-[\w-]+|\d+\.\d+\.\d+\.\d+|/\S*/world-\w+"
        + @"|[\w-]*\d{8}[\w-]*|[0-9a-f]{10,}")]
    private static partial Regex Generated();

    [GeneratedRegex(@"(?<=\b[cw])\d\b")]
    private static partial Regex MachineNumber();

    /// <param name="Number">As 'at-step' counts.</param>
    private sealed record Place(string Name, Shape Shape, int Number, bool IsOnMachine);
}
