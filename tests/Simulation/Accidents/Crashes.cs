using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Accidents;

/// <summary>
/// Ends a process between two of its steps. A step is a write to the API or the store, an order over ssh, or a change of a service.
/// </summary>
internal sealed class Crashes(World world)
{
    private readonly List<Trigger> _armed = [];

    /// <param name="steps">How many more steps the chosen processes take.</param>
    public void Arm(Predicate<Process> isChosen, int steps, Action<Process> crash) =>
        _armed.Add(new Trigger(isChosen, crash) { Left = steps });

    public void Disarm() => _armed.Clear();

    /// <summary>Is called before a step, and again before its result arrives.</summary>
    public void Step(Process process)
    {
        foreach (var trigger in _armed.Where(trigger => trigger.IsChosen(process)).ToArray())
        {
            if (trigger.Left-- == 0)
            {
                _armed.Remove(trigger);
                world.Journal.Tell(process, "is hit between two steps");
                trigger.Crash(process);
            }
        }
    }

    private sealed record Trigger(Predicate<Process> IsChosen, Action<Process> Crash)
    {
        public int Left { get; set; }
    }
}
