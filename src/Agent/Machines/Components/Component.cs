using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Machines.Components;

/// <summary>The one place that knows which kind a component is of.</summary>
internal static class Component
{
    public static IComponent Named(string name, MachineFiles files) =>
        ComponentNames.IsPod(name) ? new StaticPod(name, files) : new UnitComponent(name, files);

    /// <summary>By name. systemd is asked once for all its units.</summary>
    public static async Task<IReadOnlyDictionary<string, ServiceState>> ReadStates(
        IReadOnlyCollection<string> names, MachineFiles files, CancellationToken ct)
    {
        var states = (await UnitProperties.Read([.. names.Where(name => !ComponentNames.IsPod(name))], ct)).ToDictionary();
        foreach (var name in names.Where(ComponentNames.IsPod))
        {
            states[name] = await new StaticPod(name, files).ReadState(ct);
        }

        return states;
    }
}
