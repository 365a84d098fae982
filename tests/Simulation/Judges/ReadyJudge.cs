using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Compares the condition Ready of Hosts and of the EtcdBackup with the truth. GitOps tools and alerts read only that.</summary>
internal sealed class ReadyJudge(World world, Truth truth)
{
    /// <summary>A silent machine shows after 40 seconds, and a store that does not answer within a minute.</summary>
    private static readonly TimeSpan ToNotice = TimeSpan.FromSeconds(90);

    /// <summary>Somebody must be there to write the condition, and be able to.</summary>
    private bool CanBeWritten => world.Scheduler.SinceJump > ToNotice
        && truth.FreeOf(fault => fault.What == Truth.NoOperator || fault.Machine is { Role: not Machines.Role.Worker }) > ToNotice
        && truth.FreeOf(fault => fault.What == Truth.WrongClock) > ToNotice;

    public async Task Watch()
    {
        while (true)
        {
            await Process.Current.Sleep(20);
            truth.Refresh();
            foreach (var (fault, since) in truth.Faults.Where(fault => fault.Key.MustShow && CanBeWritten))
            {
                if (world.Scheduler.Now - since > ToNotice && ObjectOf(fault) is var (kind, name))
                {
                    Check(kind, name, fault);
                }
            }
        }
    }

    /// <returns>The object that the fault makes not Ready; null if there is none.</returns>
    private (string Kind, string Name)? ObjectOf(Fault fault)
    {
        if (fault.What == Truth.BrokenStore)
        {
            return ("EtcdBackup", Installation.Backup);
        }

        var isDown = fault.What == Truth.Away || fault.What.EndsWith(Truth.NotRunning, StringComparison.Ordinal);
        return isDown && !truth.HadTask(fault.Machine!, world.Scheduler.Now - ToNotice) ? ("Host", fault.Machine!.Name) : null;
    }

    private void Check(string kind, string name, Fault fault)
    {
        if (world.Cluster?.Find(Collections.Of(kind), null, name)?.Value.Has("Ready") == true)
        {
            world.Fail($"Ready of a {kind} is not true", $"{kind} {name} is Ready, although for over 90 s {fault}");
        }
    }
}
