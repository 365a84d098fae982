using System.Globalization;
using System.Text;
using Daytwo.Cloud.Placement;

namespace Daytwo.Unit.Tests.Placement;

/// <summary>
/// Plays a story: lines say what there is, and <c>plan</c> makes a plan, which is recorded in lines that begin with <c>&gt;</c>. Then the
/// waiting pods are gone; everything else stays. A story file holds both, so it is its own expectation.
/// </summary>
internal static class Story
{
    public static string Play(string text)
    {
        var (played, request) = (new StringBuilder(), new PlacementRequest());
        foreach (var line in text.Split('\n').Where(line => !line.StartsWith('>')))
        {
            played.Append(line).Append('\n');
            if (line == "plan")
            {
                Record(Placer.Plan(request), played);
                request = request with { Waiting = [] };
            }
            else if (line.Length > 0 && !line.StartsWith('#'))
            {
                request = StoryWords.Add(request, line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
            }
        }

        return played.ToString().TrimEnd('\n') + "\n";
    }

    private static void Record(PlacementPlan plan, StringBuilder played)
    {
        foreach (var place in plan.Fitting.GroupBy(fitting => fitting.Place))
        {
            played.Append(CultureInfo.InvariantCulture, $"> {place.Key} takes {Names(place.Select(fitting => fitting.Pod))}\n");
        }

        foreach (var machine in plan.Machines)
        {
            var offerings = machine.Offerings.Select(offering => $"{offering.Type}/{offering.Zone}").ToArray();
            var others = offerings.Length switch
            {
                1 => "",
                <= 4 => $", or {string.Join(", ", offerings[1..])}",
                _ => $", or {string.Join(", ", offerings[1..3])} and {offerings.Length - 3} more",
            };
            played.Append(CultureInfo.InvariantCulture, $"> buy {offerings[0]} of {machine.Pool.Name} for {Names(machine.Pods)}{others}\n");
        }

        foreach (var homeless in plan.Homeless)
        {
            played.Append(CultureInfo.InvariantCulture, $"> {homeless.Pod.Metadata.Name}\n");
            foreach (var reason in homeless.Reasons)
            {
                played.Append(CultureInfo.InvariantCulture, $">   {reason}\n");
            }
        }
    }

    private static string Names(IEnumerable<Daytwo.Kubernetes.Kinds.PlacedPod> pods) =>
        string.Join(' ', pods.Select(pod => pod.Metadata.Name));
}
