using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Judges;

/// <summary>A fault that has lasted long enough to be noticed.</summary>
/// <param name="Excuses">Why it may not show all the same.</param>
internal sealed record Overdue(Fault Fault, TimeSpan Age, Excuse[] Excuses)
{
    public override string ToString() => $"{Age.TotalSeconds:0} s after this began: {Fault}";
}

/// <summary>Says which faults Daytwo has had the time and the means to notice, by what the manual promises.</summary>
internal sealed class Deadlines(World world, Truth truth)
{
    /// <summary>A machine counts as silent after 40 seconds, a planned restart may take 45, and agents confirm what they find.</summary>
    public static readonly TimeSpan ToNotice = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan ToNoticeLoss = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan PlannedWork = TimeSpan.FromMinutes(11);

    public IEnumerable<Overdue> At(TimeSpan asked)
    {
        foreach (var (fault, since) in truth.Faults.Where(fault => fault.Key.MustShow))
        {
            var (age, allowed) = (asked - since, fault.What == Truth.LostSnapshot ? ToNoticeLoss : ToNotice);
            if (age <= allowed)
            {
                continue;
            }

            var isPlanned = fault.Machine is { } machine && truth.HadTask(machine, asked - ToNotice);
            var isOfStore = fault.What is Truth.LostSnapshot or Truth.BrokenStore;
            Excuse[] excuses =
            [
                new("its object is as old as the restored snapshot", asked - truth.RestoredAt < ToNotice),
                // A renewal writes the files a moment before their programs show them.
                new("its machine has a task", isPlanned && (age <= PlannedWork || fault.What == Truth.Expiring)),
                // Only the operator knows of the store.
                isOfStore ? OperatorWasHindered(allowed) : default,
            ];
            yield return new Overdue(fault, age, excuses);
        }
    }

    public Excuse OperatorWasHindered(TimeSpan span) => new(
        "the operator was hindered",
        world.Hindrances.HasOperatorWithin(span) || truth.FreeOf(fault => fault.What is Truth.NoOperator or Truth.Restored) <= span);

    public Excuse AgentWasHindered(Computer? machine, TimeSpan span) =>
        new("its agent did not reach the API", machine is not null && world.Hindrances.HasAgentWithin(machine, span));

    /// <summary>No timer fires in a jump, so nobody has reported meanwhile.</summary>
    public Excuse DateHasJumped => new("its last report is from before a jump of the date", world.Scheduler.SinceJump <= ToNotice);
}
