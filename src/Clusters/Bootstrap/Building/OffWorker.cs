using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes;

namespace Daytwo.Bootstrap.Building;

/// <summary>A worker that does not answer ssh at all. It still belongs to its cluster; commands do the rest, and name it.</summary>
/// <param name="Failure">What ssh said.</param>
public sealed record OffWorker(string Name, string Failure)
{
    /// <summary>Whether the cluster works without the machine. In an adopted cluster a worker may have other roles, too.</summary>
    public static bool MayBeOff(ClusterSpec spec, MachineSpec machine) =>
        !spec.Controllers.Concat(spec.Etcd ?? []).Append(spec.Balancer).Any(needed => needed.Name == machine.Name);

    /// <summary>Connects to each worker once.</summary>
    /// <exception cref="BootstrapException">One fails in another way, such as by refusing the login.</exception>
    public static async Task<IReadOnlyList<OffWorker>> Find(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, CancellationToken ct)
    {
        var workers = spec.Workers.Where(worker => MayBeOff(spec, worker));
        await using var machines = await ClusterMachines.Connect(workers, _ => true, open, time, ct);
        return machines.Off;
    }

    /// <summary>The spec for steps that need every worker to answer. It must not be stored as the description of the cluster.</summary>
    public static ClusterSpec Without(ClusterSpec spec, IReadOnlyList<OffWorker> off) =>
        spec with { Workers = [.. spec.Workers.Where(worker => off.All(one => one.Name != worker.Name))] };

    /// <summary>
    /// The spec as the description of the cluster should have it. A worker that is off stays in it, but is not added to it: it may have
    /// been removed with <c>--gone</c>, and would be believed again.
    /// </summary>
    public static async Task<ClusterSpec> ToDescribe(
        KubernetesClient client, ClusterSpec spec, IReadOnlyList<OffWorker> off, CancellationToken ct)
    {
        try
        {
            if (off.Count == 0 || await RecordedCluster.Read(client, ct) is not { } recorded)
            {
                return spec;
            }

            return Without(spec, [.. off.Where(worker => recorded.Machine(worker.Name) is null)]);
        }
        catch (HostException)
        {
            // The description is damaged, and is about to be written anew.
            return spec;
        }
    }

    /// <param name="command">What does the skipped work later, such as <c>daytwo cluster apply</c>.</param>
    public string Warning(ClusterSpec spec, string command)
    {
        var removal = spec.Adopted ? "" : $"run 'daytwo cluster remove {Name} --gone' and ";
        return $"{Name} does not answer and is skipped ({Failure}). When it is back, run '{command}'. "
            + $"If it is gone for good, {removal}delete it from the spec";
    }
}
