using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Judges;

/// <summary>Says which faults Daytwo has had the time and the means to notice, by what the manual promises.</summary>
internal sealed class Deadlines(World world, Truth truth)
{
    /// <summary>A machine counts as silent after 40 seconds, a planned restart may take 45, and agents confirm what they find.</summary>
    public static readonly TimeSpan ToNotice = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan ToNoticeLoss = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan PlannedWork = TimeSpan.FromMinutes(11);

    /// <summary>The faults that must show at that moment, and how long they have lasted.</summary>
    public IEnumerable<(Fault Fault, TimeSpan Age)> Overdue(TimeSpan asked)
    {
        // A restore brings back reports that are as old as its snapshot, or none.
        if (asked - truth.RestoredAt < ToNotice)
        {
            yield break;
        }

        foreach (var (fault, since) in truth.Faults.Where(fault => fault.Key.MustShow))
        {
            var allowed = fault.What == Truth.LostSnapshot ? ToNoticeLoss : ToNotice;
            var isPlanned = fault.Machine is { } machine && truth.HadTask(machine, asked - ToNotice);
            // Only the operator knows of the store, and it may just have started.
            var isOfStore = fault.What is Truth.LostSnapshot or Truth.BrokenStore;
            var couldNotice =
                !isOfStore || truth.FreeOf(one => one.Machine is not null || one.What is Truth.NoOperator or Truth.Restored) > allowed;
            // A renewal writes the files a moment before their programs show them.
            var isBeingRenewed = isPlanned && fault.What == Truth.Expiring;
            if (asked - since > (isPlanned ? PlannedWork : allowed) && couldNotice && !isBeingRenewed)
            {
                yield return (fault, asked - since);
            }
        }
    }

    /// <summary>Whether the operator and the agents could write about the fault to the API for all that time.</summary>
    public bool CouldBeWritten(Fault fault)
    {
        var hasSpareControllers = world.Members.Count(one => one.Role == Role.Controller) >= 3;
        return world.Scheduler.SinceJump > ToNotice
            && truth.FreeOf(one => one.What is Truth.NoOperator or Truth.WrongClock || MayStopApi(one.Machine)) > ToNotice;

        bool MayStopApi(Computer? machine) => machine?.Role switch
        {
            Role.Balancer => true,
            Role.Controller => machine != fault.Machine || !hasSpareControllers,
            _ => false,
        };
    }
}
