using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Agent.Procedures.State;

/// <summary>What the machine's Node offers, and the pods on it that have neither failed nor been deleted.</summary>
internal sealed record NodeLoad(IReadOnlyDictionary<string, string> Allocatable, IReadOnlyList<PlacedPod> Pods)
{
    /// <summary>What the machine has, before anything is reserved.</summary>
    public IReadOnlyDictionary<string, string> Capacity { get; init; } = Allocatable;

    public IEnumerable<PlacedPod> Running => Pods.Where(pod => pod.Status?.Phase != "Succeeded");

    /// <returns>Null without a kubelet, and when the API does not answer. A change of settings may be what repairs that.</returns>
    public static async Task<NodeLoad?> Read(Machine machine, CancellationToken ct)
    {
        if (!machine.HasNetwork || ClusterProcesses.FlagsOf("kubelet", machine.Files) is not { } flags)
        {
            return null;
        }

        NodeLoad? load = null;
        await new Duty("its pods are unknown", async limited => load = await new ApiDuties(machine, flags).Load(limited)).Fault(ct);
        return load;
    }

    /// <summary>A rollback brings files back, and no pods.</summary>
    /// <param name="later">Null when the API does not answer.</param>
    /// <returns>A sentence; null when all pods still run.</returns>
    public string? LossUntil(NodeLoad? later)
    {
        if (later is null)
        {
            return "The API does not say whether its pods still run: look with 'kubectl get pods -A -o wide'";
        }

        var lost = Running.ExceptBy(later.Pods.Select(pod => pod.Metadata.Uid), pod => pod.Metadata.Uid)
            .Select(pod => DrainedPods.Name(pod) + (DrainedPods.Starter(pod) is null ? " (no controller starts it again)" : ""))
            .ToArray();
        return lost.Length == 0 ? null : $"These of its pods have ended meanwhile: {string.Join(", ", lost)}";
    }
}
