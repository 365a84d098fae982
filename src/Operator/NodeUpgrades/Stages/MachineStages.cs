namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stages that begin the turns of workers and servers.</summary>
internal static class MachineStages
{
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
