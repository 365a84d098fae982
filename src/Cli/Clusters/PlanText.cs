using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Clusters;

/// <summary>Writes for people what machines lack.</summary>
internal static class PlanText
{
    public static void Write(TextWriter text, IReadOnlyList<HostPlan> plans, IReadOnlyList<OffWorker>? off = null)
    {
        foreach (var plan in plans.Where(plan => plan.Changes.Count > 0))
        {
            text.WriteLine(plan.Host);
            foreach (var change in plan.Changes)
            {
                text.WriteLine("  " + change);
                foreach (var line in change is { Before: { } before, After: { } after } ? LineDiff.Of(before, after) : [])
                {
                    text.WriteLine("    " + line);
                }
            }
        }

        var ends = plans.SelectMany(plan => plan.Changes).Where(change => change.Kind == ChangeKind.StopService);
        if (ends.Select(change => change.Subject).Distinct().ToArray() is { Length: > 0 } replaced)
        {
            text.WriteLine($"apply this only when something else works in place of {string.Join(" and ", replaced)}");
        }

        text.WriteLine(Summary(plans, off ?? []));
    }

    /// <summary>How much there is to do, in one line.</summary>
    public static string Summary(IReadOnlyList<HostPlan> plans, IReadOnlyList<OffWorker> off) => Summary(plans) + Skipped(off);

    /// <summary>For the end of a command's last line, so that it does not read as if all machines were done.</summary>
    public static string Skipped(IReadOnlyList<OffWorker> off) =>
        off.Count == 0 ? "" : $"; not answering, and skipped: {string.Join(", ", off.Select(worker => worker.Name))}";

    public static string Summary(IReadOnlyList<HostPlan> plans)
    {
        var changes = plans.Sum(plan => plan.Changes.Count);
        var restarts = plans.Sum(plan => plan.Changes.Count(change => change.Kind == ChangeKind.RestartService));
        return changes == 0
            ? $"no changes: {plans.Count} machines are as the spec says"
            : $"{Human.Count(changes, "change")} on {Human.Count(plans.Count(plan => plan.Changes.Count > 0), "machine")}, {restarts} of them restart a running service";
    }
}
