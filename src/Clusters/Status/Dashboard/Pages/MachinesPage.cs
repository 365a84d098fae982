using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Health;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>All machines in one table, those with a concern first.</summary>
internal static class MachinesPage
{
    public static Html Of(ClusterView view)
    {
        var table = new Table("machines", "Machine", "State", "Role", "Address", "Kubernetes", "CPUs", "Memory used", "Root disk free");
        foreach (var machine in view.Machines.OrderByDescending(machine => view.NeedsAttention(nameof(Host), machine.Name)))
        {
            var status = machine.Host!.Status;
            table.Row(
                view.NeedsAttention(nameof(Host), machine.Name),
                view.MachineLink(machine.Name),
                State(view, machine),
                Role(machine.Role),
                view.IpAddressOf(machine.Name),
                status.KubernetesVersion,
                Show.Number(status.Resources?.Cpus),
                machine.Hearing == Hearing.Heard ? Memory(status.Resources) : null,
                Show.Bytes(status.FreeDiskBytes));
        }

        return new Html().Append(ClusterSection.Lack(view, "your machines")).Append(table.ToHtml());
    }

    public static Html State(ClusterView view, MachineHealth machine)
    {
        var isHeard = machine.Hearing == Hearing.Heard;
        if (view.NeedsAttention(nameof(Host), machine.Name))
        {
            return Show.Bad(isHeard ? "Needs attention" : "Not reporting");
        }

        return isHeard ? Show.Good("Ready") : Show.Neutral("Not reporting");
    }

    public static Html? Memory(HostResources? has) => Show.Share(has?.MemoryBytes - has?.AvailableMemoryBytes, has?.MemoryBytes);

    public static string? Role(HostRole? role) => role switch
    {
        HostRole.Balancer => "Load balancer",
        HostRole.Controller => "Control plane",
        HostRole.Etcd => "etcd",
        HostRole.Worker => "Worker",
        _ => null,
    };
}
