using Daytwo.Hosts.Files;

namespace Daytwo.Hosts.Services;

/// <summary>The one place that knows which kind a component is of.</summary>
internal static class Component
{
    public static IComponent Named(string name, MachineFiles files) => new UnitComponent(name, files);
}
