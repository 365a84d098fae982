using System.Globalization;
using Daytwo.Cloud.Placement;

namespace Daytwo.Bench.Placement;

/// <summary>Times plans, and says what they cost.</summary>
internal static class PlacementTiming
{
    /// <summary>For <c>schedule --time PODS NODES</c>: one plan in a process of its own, so that its memory can be measured.</summary>
    public static int Run(string pods, string nodes)
    {
        var (time, plan) = Plan(int.Parse(pods, CultureInfo.InvariantCulture), int.Parse(nodes, CultureInfo.InvariantCulture));
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds:0.0} ms, {Text(plan)}"));
        return 0;
    }

    public static (TimeSpan Time, PlacementPlan Plan) Plan(int pods, int nodes)
    {
        var request = DiversePods.Request(pods, nodes);
        var start = TimeProvider.System.GetTimestamp();
        var plan = Placer.Plan(request);
        return (TimeProvider.System.GetElapsedTime(start), plan);
    }

    public static string Text(PlacementPlan plan) => string.Create(
        CultureInfo.InvariantCulture,
        $"{plan.Fitting.Count} pods on nodes, {plan.Machines.Count} machines for {plan.Machines.Sum(machine => machine.Offerings[0].PricePerHour):0.00} an hour, {plan.Homeless.Count} pods without a place");
}
