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
            foreach (var (fault, _) in deadlines.Overdue(world.Scheduler.Now))
            {
                if (ObjectOf(fault) is var (kind, name) && deadlines.CouldBeWritten(fault))
                {
                    Check(kind, name, fault);
                }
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

    private void Check(string kind, string name, Fault fault)
    {
        if (world.Cluster?.Find(Collections.Of(kind), null, name)?.Value.Has("Ready") == true)
        {
            world.Fail($"Ready of a {kind} is not true", $"{kind} {name} is Ready, although for over 90 s {fault}");
        }
    }
}
