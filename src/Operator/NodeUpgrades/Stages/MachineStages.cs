using Daytwo.Crds;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stages in which machines have their turn. <see cref="StartedMachines"/> goes on with those that have begun.</summary>
internal static class MachineStages
{
    /// <summary>A machine that was changed and has not passed its test goes before all others, even before a canary.</summary>
    public static StageStep Retry(StageView view)
    {
        Host[] untested = [.. view.Turns.Waiting.Where(host => view.Turns.IsUntested(host.Metadata.Name))];
        return untested.Length > 0 ? view.Turns.Begin(untested) : new StageStep.Done();
    }

    public static StageStep Workers(StageView view) => Visit(view, name => !view.Turns.IsServer(name));

    public static StageStep Servers(StageView view) => Visit(view, view.Turns.IsServer);

    private static StageStep Visit(StageView view, Func<string, bool> belongs)
    {
        var turns = view.Turns;
        if (!turns.Unfinished.Any(belongs))
        {
            return new StageStep.Done();
        }

        if (turns.Due.Count == 0)
        {
            return new StageStep.Watch();
        }

        // What has broken one machine would break the next one, too.
        return turns.Busy.Any(turns.IsUntested)
            ? new StageStep.Wait()
            : turns.Begin([.. turns.Waiting.Where(host => belongs(host.Metadata.Name))]);
    }
}
