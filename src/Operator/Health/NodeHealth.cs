using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Health;

/// <summary>How a Node is that exists, or that a worker should have.</summary>
/// <param name="Node">Null when it does not exist.</param>
/// <param name="Machine">Null when no Host has its name.</param>
public sealed record NodeHealth(string Name, PartState State, Node? Node, MachineHealth? Machine)
{
    /// <summary>A new Node is not Ready until its network works.</summary>
    public static readonly TimeSpan Joining = TimeSpan.FromMinutes(3);

    /// <summary>When it stopped being Ready; null when that is unknown.</summary>
    public DateTimeOffset? Since => Node?.Status?.ReadyCondition?.LastTransitionTime;

    /// <param name="leaving">The machines that their pools are taking away.</param>
    /// <returns>Those that exist, and then the missing ones; each by name.</returns>
    public static IReadOnlyList<NodeHealth> Of(
        IReadOnlyList<Node> nodes, IReadOnlyList<MachineHealth> machines, IReadOnlySet<string> leaving, DateTimeOffset now)
    {
        var byName = machines.ToDictionary(machine => machine.Name, StringComparer.Ordinal);
        NodeHealth[] present = [.. nodes.Select(Assess).OrderBy(node => node.Name, StringComparer.Ordinal)];
        // In a cluster that was built by hand, a Node may have another name than its machine.
        if (present.Any(node => node.Machine is null))
        {
            return present;
        }

        var missing = machines.Where(machine => machine is { Role: HostRole.Worker, IsSettled: true })
            .ExceptBy(present.Select(node => node.Name), machine => machine.Name);
        return [.. present, .. missing.Select(machine => new NodeHealth(machine.Name, PartState.Failed, null, machine))];

        NodeHealth Assess(Node node)
        {
            var (name, machine) = (node.Metadata.Name, byName.GetValueOrDefault(node.Metadata.Name));
            if (node.Status?.Ready == true)
            {
                return new NodeHealth(name, PartState.Working, node, machine);
            }

            // A new Host says nothing about its Node: Daytwo may just have been installed on a cluster with a dead worker.
            var isChanged = machine is not null && (machine.Work is { Kind: not WorkKind.Joining } || machine.Faults.Any(IsPlanned));
            var isPlanned = isChanged || leaving.Contains(name) || node.Metadata.CreationTimestamp + Joining > now;
            return new NodeHealth(name, isPlanned ? PartState.Planned : PartState.Failed, node, machine);
        }
    }

    private static bool IsPlanned(PartHealth part) => part.State == PartState.Planned;
}
