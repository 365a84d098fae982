using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Components;

/// <summary>Chooses the kind of each component by its name.</summary>
internal sealed class MachineComponents(MachineFiles files, TimeProvider time) : IComponents
{
    public IComponent this[string name] =>
        ComponentNames.IsPod(name) ? new StaticPod(name, files, time) : new UnitComponent(name, files, time);

    /// <summary>systemd is asked once for all its units.</summary>
    public async Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        var states = (await UnitProperties.Read([.. names.Where(name => !ComponentNames.IsPod(name))], ct)).ToDictionary();
        foreach (var name in names.Where(ComponentNames.IsPod))
        {
            states[name] = await this[name].ReadState(ct);
        }

        return states;
    }

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => FlagTrial.Run(files, this, program, ct);
}
