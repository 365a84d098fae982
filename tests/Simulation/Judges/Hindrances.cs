using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Remembers when the world last kept the operator, or the agent of a machine, from working with the API.</summary>
internal sealed class Hindrances(Scheduler scheduler)
{
    private readonly Dictionary<Computer, TimeSpan> _ofAgents = [];
    private TimeSpan? _ofOperator;

    public void Note(Process process)
    {
        if (OperatorContainer.Runs(process))
        {
            _ofOperator = scheduler.Now;
        }
        else if (AgentDaemon.Runs(process))
        {
            _ofAgents[process.Computer!] = scheduler.Now;
        }
    }

    public bool HasOperatorWithin(TimeSpan span) => scheduler.Now - _ofOperator < span;

    public bool HasAgentWithin(Computer machine, TimeSpan span) => _ofAgents.TryGetValue(machine, out var at) && scheduler.Now - at < span;
}
