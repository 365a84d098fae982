using Daytwo.AgentApi.Description;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Rendering;

namespace Daytwo.Unit.Tests.Bootstrap.Adopting;

/// <summary>Machines as an adoption reads them.</summary>
internal static class Described
{
    public static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    public static AdoptedMachine Machine(string name, string address, params FoundProgram[] programs) => new(
        new MachineSpec { Name = name, Address = address }, ClusterRenderingTests.Facts(name), new HostDescription { Programs = programs });

    public static FoundProgram Program(string name, params string[] flags) =>
        new(name, name + ".service", "1.36.1", flags.Select(flag => flag.Split('=', 2)).ToDictionary(flag => flag[0], flag => flag[1]));

    public static AdoptedMachine Using(this AdoptedMachine machine, string server) =>
        machine with { Description = machine.Description with { Kubeconfigs = [new FoundKubeconfig("/kubeconfig", server, false)] } };

    public static AdoptedMachine At(this AdoptedMachine machine, params string[] addresses) =>
        machine with { Facts = machine.Facts with { Addresses = addresses } };
}
