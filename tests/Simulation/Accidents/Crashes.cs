using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Accidents;

/// <summary>A write to the API or the store, an order over ssh, or a change of a service.</summary>
/// <param name="Machine">Where it works; null for a request of a command.</param>
internal sealed record TakenStep(Process Process, string What, Computer? Machine);

/// <summary>Lets an accident happen between two steps of a process.</summary>
internal sealed class Crashes(World world)
{
    private readonly List<Trigger> _armed = [];

    public event Action<TakenStep>? Stepping;

    /// <param name="steps">How many more steps the chosen processes take.</param>
    public void Arm(Predicate<Process> isChosen, int steps, Action<TakenStep> crash) =>
        _armed.Add(new Trigger(isChosen, crash) { Left = steps });

    public void Disarm() => _armed.Clear();

    /// <summary>Is called before a step, and again before its result arrives.</summary>
    /// <param name="machine">Null for that of the process.</param>
    public void Step(Process process, string what, Computer? machine = null)
    {
        var step = new TakenStep(process, what, machine ?? process.Computer);
        Stepping?.Invoke(step);
        foreach (var trigger in _armed.Where(trigger => trigger.IsChosen(process)).ToArray())
        {
            if (trigger.Left-- == 0)
            {
                _armed.Remove(trigger);
                world.Journal.Tell(process, $"is hit when it {what}");
                trigger.Crash(step);
            }
        }
    }

    private sealed record Trigger(Predicate<Process> IsChosen, Action<TakenStep> Crash)
    {
        public int Left { get; set; }
    }
}
