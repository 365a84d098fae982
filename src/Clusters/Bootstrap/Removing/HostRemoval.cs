using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Removal;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Removing;

/// <summary>Removes one machine from a running cluster.</summary>
/// <remarks>
/// Guarantees: the machine, etcd and the rights in the API are checked before the first change. Interrupted anywhere, the next call
/// continues.
/// </remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class HostRemoval(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    KubernetesClient client,
    TimeProvider time,
    Action<string, string> progress)
{
    private static readonly TimeSpan ApiLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan FinalizerLimit = TimeSpan.FromMinutes(1);
    private static readonly ApplyRequest Abandon = new("daytwo-remove", Force: true);

    /// <summary>Called before each step that changes something. It throws to stop there; a step that has begun is finished.</summary>
    public Action BeforeStep { get; init; } = () => { };

    /// <summary>A controller may leave although the API does not answer: its damaged member may be what keeps the API down.</summary>
    public bool ApiMayBeDown { get; init; }

    /// <summary>What the caller needs in the API after the removal.</summary>
    public IReadOnlyList<ApiRight> LaterRights { get; init; } = [];

    /// <summary>
    /// Whether a new machine takes its place. It then stays in the cluster's description and gets an empty Host. Status names that, and
    /// rotations and upgrades wait for it: they must not go on without a machine that is about to start, even if the caller dies.
    /// </summary>
    public bool HasSuccessor { get; init; }

    /// <summary>Whether the caller then destroys the machine's disk. That of a machine that is merely off still has its data.</summary>
    public bool DestroysDisk { get; init; }

    /// <exception cref="BootstrapException">The cluster cannot do without the machine, or it does not answer.</exception>
    public async Task Run(string name, HostRemovalOptions options, CancellationToken ct)
    {
        var machine = Removable(spec, name);
        await using var session = options.Gone ? null : await Connect(machine, ct);
        var order = session is null ? null : await Reserve(session, machine, ct);
        await using var member = spec.Controllers.Contains(machine)
            ? await MemberRemoval.Prepare(spec, machine, options.Gone, open, ct)
            : null;
        var isApiUp = await CheckApi(machine, options, ct);
        // Pods of a machine that is gone cannot end: they go with their Node.
        if (session is not null && member is null && (await client.Get(Node.Resource, null, name, ct)).OrNull() is not null)
        {
            BeforeStep();
            await Drain(name, options, ct);
        }

        var losesUndrainedDisk = DestroysDisk && session is null && member is null;
        if (losesUndrainedDisk && !options.DeleteLocalData && await NodeDrain.LossOfDisk(client, name, ct) is { } loss)
        {
            throw new BootstrapException($"the instance of {name} would be terminated, and {loss}. Nothing was changed");
        }

        if (session is not null)
        {
            BeforeStep();
            await session.Ask(Verbs.Remove, order!, ct, what => progress(name, what));
        }

        if (member is not null)
        {
            // Its apiserver has stopped by now; without its etcd it would have left its clients hanging.
            BeforeStep();
            progress(name, "leave etcd");
            await member.Run(ct);
        }

        if (!isApiUp)
        {
            await new ClusterReadiness(client, time).Api(ApiLimit, ct);
        }

        BeforeStep();
        // First, so that the machine is not taken for a part of the cluster any more when it reports again.
        if (!HasSuccessor)
        {
            await ClusterDescription.Remove(client, spec, name, what => progress(name, what), ct);
        }

        var node = await Delete(Node.Resource.Type, name, ct);
        await Delete(Kinds.Hosts.Type, name, ct);
        await DeleteTask(name, ct);
        if (node is { Finalizers.Count: > 0 })
        {
            await AwaitFinalizers(node, ct);
        }
    }

    /// <exception cref="BootstrapException">Daytwo has not built the cluster.</exception>
    public static void RefuseAdopted(ClusterSpec spec, string name)
    {
        if (spec.Adopted)
        {
            throw new BootstrapException(
                $"the cluster '{spec.Name}' was adopted. If {name} is a lost machine of its control plane, 'daytwo cluster replace {name} "
                + "--kit DIR' rebuilds it from the kit of 'daytwo backup setup'. If you have set up a successor of that name yourself, run "
                + "'daytwo install --spec cluster.yaml'. To remove it for good, delete it from the spec, run that command, and then "
                + $"'kubectl delete host {name}'");
        }
    }

    /// <exception cref="BootstrapException">The spec has no such machine, or the cluster cannot do without it.</exception>
    public static MachineSpec Removable(ClusterSpec spec, string name)
    {
        RefuseAdopted(spec, name);
        var machine = spec.Machine(name);
        if (machine == spec.Balancer || (spec.Controllers is [var only] && machine == only))
        {
            throw new BootstrapException($"the cluster cannot do without {name}: 'daytwo cluster destroy' removes all of it");
        }

        return machine;
    }

    private async Task<RemovalOrder> Reserve(HostSession session, MachineSpec machine, CancellationToken ct)
    {
        var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
        var all = spec.Machines.ToDictionary(other => other.Name, _ => facts);
        var order = new RemovalOrder(spec.Name, new ClusterRendering(spec, all, ClusterRendering.NoDigests, null).Of(machine))
        {
            Others = true,
        };
        await ClusterRemoval.Reserve(session, facts, order, ct);
        return order;
    }

    /// <returns>False when the API does not answer, and <see cref="ApiMayBeDown"/> allows that.</returns>
    private async Task<bool> CheckApi(MachineSpec machine, HostRemovalOptions options, CancellationToken ct)
    {
        var isWorker = spec.Workers.Contains(machine);
        if (isWorker && options.Gone && LaterRights.Count == 0)
        {
            // All steps are requests to the API, and the next call repeats those that are refused.
            return true;
        }

        try
        {
            var drain = isWorker && !options.Gone ? ApiRight.ToDrain(machine.Name) : [];
            await ApiRight.Require(client, [.. drain, .. ApiRight.ToRemove(machine.Name), .. LaterRights], ct);
            // kube-apiserver answers questions about rights without etcd.
            (await client.Get(Namespace.Resource, null, JoinOrder.Namespace, ct)).OrNull();
            return true;
        }
        catch (Exception e) when (ApiMayBeDown && !isWorker && ApiOutage.Is(e))
        {
            progress(machine.Name, $"continue although the API does not answer: {e.Message}");
            return false;
        }
    }

    private async Task Drain(string name, HostRemovalOptions options, CancellationToken ct)
    {
        try
        {
            await new NodeDrain(client, time, what => progress(name, what)) { LosesDisk = true }
                .Run(name, new DrainPolicy { Force = options.Force, DeleteLocalData = options.DeleteLocalData }, options.DrainLimit, ct);
        }
        catch (DrainException e)
        {
            throw new BootstrapException(e.Message);
        }
    }

    private async Task<HostSession> Connect(MachineSpec machine, CancellationToken ct)
    {
        try
        {
            return await open(machine, ct);
        }
        catch (HostException e)
        {
            throw new BootstrapException($"{e.Message}; if {machine.Name} is gone for good, add --gone", e);
        }
    }

    private async Task AwaitFinalizers(ObjectMeta node, CancellationToken ct)
    {
        var isGone = await new Poll(time, TimeSpan.FromSeconds(1), FinalizerLimit).Until(
            async () => (await client.Get(Node.Resource, null, node.Name, ct)).OrNull()?.Metadata.Uid != node.Uid, ct);
        if (!isGone)
        {
            throw new BootstrapException(
                $"{node.Name} is removed, but its Node waits for the finalizers {string.Join(", ", node.Finalizers!)}. If their controllers "
                + $"are gone, run: kubectl patch node {node.Name} --type=merge -p '{{\"metadata\":{{\"finalizers\":null}}}}'");
        }
    }

    /// <summary>It would never end, and a successor would take it for its own.</summary>
    private async Task DeleteTask(string name, CancellationToken ct)
    {
        if ((await client.Get(Kinds.HostTasks, null, name, ct)).OrNull() is not { } task)
        {
            return;
        }

        progress(name, $"delete HostTask/{name}");
        // A running task can be deleted only with this annotation. Its value tells the operator that the task has not failed.
        var marks = new Dictionary<string, string> { ["daytwo.dev/abandoned"] = "removed" };
        var write = new HostTaskWrite { Metadata = new ObjectMetaWrite { Name = name, Uid = task.Metadata.Uid, Annotations = marks } };
        var marked = await client.Apply(Kinds.HostTasks, null, name, write, CrdsJson.Default.HostTaskWrite, Abandon, ct);
        var same = new Precondition(task.Metadata.Uid, null);
        var error = marked.Error ?? (await client.Delete(Kinds.HostTasks.Type, null, name, same, ct)).Error;
        // The operator may have cleared it first.
        if (error is not null && (await client.Get(Kinds.HostTasks, null, name, ct)).OrNull()?.Metadata.Uid == task.Metadata.Uid)
        {
            throw new ApiErrorException(error);
        }
    }

    /// <returns>What the object was before; null when there was none.</returns>
    private async Task<ObjectMeta?> Delete(ResourceType type, string name, CancellationToken ct)
    {
        var found = (await client.Get(DynamicObject.Resource(type), null, name, ct)).OrNull();
        if (found is not null)
        {
            progress(name, $"delete {type.Kind}/{name}");
            (await client.Delete(type, null, name, new Precondition(found.Metadata.Uid, null), ct)).Required();
        }

        return found?.Metadata;
    }
}

/// <summary>How to remove a machine.</summary>
public sealed record HostRemovalOptions
{
    /// <summary>The machine is gone for good: it is removed from etcd and the API only.</summary>
    public bool Gone { get; init; }

    /// <summary>Also deletes pods that no controller will recreate.</summary>
    public bool Force { get; init; }

    /// <summary>Also gives up the data in emptyDir, hostPath and local PersistentVolumes.</summary>
    public bool DeleteLocalData { get; init; }

    /// <summary>How long its pods may take to leave.</summary>
    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromMinutes(5);
}
