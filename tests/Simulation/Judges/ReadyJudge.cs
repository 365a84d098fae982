using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Compares the condition Ready of Hosts and of the EtcdBackup with the truth. GitOps tools and alerts read only that.</summary>
internal sealed class ReadyJudge(World world, Truth truth, Deadlines deadlines)
{
    public async Task Watch()
    {
        while (true)
        {
            await Process.Current.Sleep(20);
            truth.Refresh();
            foreach (var overdue in deadlines.At(world.Scheduler.Now))
            {
                Check(overdue);
            }
        }
    }

    /// <returns>The object that the fault makes not Ready; null if there is none.</returns>
    private static (string Kind, string Name)? ObjectOf(Fault fault)
    {
        if (fault.What == Truth.BrokenStore)
        {
            return ("EtcdBackup", Installation.Backup);
        }

        var isDown = fault.What == Truth.Away || fault.What.EndsWith(Truth.NotRunning, StringComparison.Ordinal);
        return isDown ? ("Host", fault.Machine!.Name) : null;
    }

    private void Check(Overdue overdue)
    {
        if (ObjectOf(overdue.Fault) is var (kind, name) && world.Cluster?.Find(Collections.Of(kind), null, name) is { } stored)
        {
            world.Check(
                Rule.ReadyIsTrue,
                stored.Value.Has("Ready"),
                $"{kind} {name} is Ready, {overdue}",
                [
                    .. overdue.Excuses, deadlines.OperatorWasHindered(Deadlines.ToNotice),
                    deadlines.AgentWasHindered(overdue.Fault.Machine, Deadlines.ToNotice),
                    deadlines.DateHasJumped,
                ]);
        }
    }
}
