using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Hosts;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Removal;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Bootstrap.Removing;

/// <summary>Removes one machine from a running cluster.</summary>
/// <remarks>Guarantee: interrupted anywhere, the next call goes on.</remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class HostRemoval(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    KubernetesClient client,
    TimeProvider time,
    Action<string, string> progress)
{
    /// <exception cref="BootstrapException">The cluster cannot do without the machine, or it does not answer.</exception>
    public async Task Run(string name, HostRemovalOptions options, CancellationToken ct)
    {
        if (spec.Adopted)
        {
            throw new BootstrapException($"the cluster '{spec.Name}' was adopted: remove its machines with the tool that built it");
        }

        var machine = spec.Machine(name);
        if (machine == spec.Balancer || (spec.Controllers is [var only] && machine == only))
        {
            throw new BootstrapException($"the cluster cannot do without {name}: 'daytwo cluster destroy' removes all of it");
        }

        await using var session = options.Gone ? null : await Connect(machine, ct);
        // Pods of a machine that is gone cannot end: they go with their Node.
        if (session is not null && spec.Workers.Contains(machine) && (await client.Get(Node.Resource, null, name, ct)).OrNull() is not null)
        {
            await Drain(name, options, ct);
        }

        if (session is not null)
        {
            var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
            var all = spec.Machines.ToDictionary(other => other.Name, _ => facts);
            var rendering = new ClusterRendering(spec, all, ClusterRendering.NoDigests, null);
            await session.Ask(
                Verbs.Remove, new RemovalOrder(spec.Name, rendering.Of(machine)) { Others = true }, ct, what => progress(name, what));
        }

        if (spec.Controllers.Contains(machine))
        {
            // Its apiserver has stopped by now; without its etcd it would have left its clients hanging.
            await RemoveMember(machine, ct);
        }

        // First, so that nobody takes the machine for a part of the cluster any more when it reports again.
        await ClusterDescription.Remove(client, spec, name, what => progress(name, what), ct);
        await Delete(Node.Resource.Type, name, ct);
        await Delete(Kinds.Hosts.Type, name, ct);
    }

    private async Task Drain(string name, HostRemovalOptions options, CancellationToken ct)
    {
        try
        {
            await new NodeDrain(client, time, what => progress(name, what))
                .Run(name, new DrainPolicy { Force = options.Force }, options.DrainLimit, ct);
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

    /// <summary>etcd itself refuses when too few members would be left.</summary>
    private async Task RemoveMember(MachineSpec machine, CancellationToken ct)
    {
        var faults = new List<string>();
        foreach (var other in spec.Controllers.Where(other => other != machine))
        {
            try
            {
                await using var session = await open(other, ct);
                progress(machine.Name, "leave etcd");
                await session.Ask(Verbs.RemoveMember, EtcdMember.PeerAddress(machine), ct);
                // The spec may have the address of its successor already.
                await session.Ask(Verbs.RemoveMember, machine.Name, ct);
                return;
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
            }
        }

        throw new BootstrapException(string.Join('\n', faults));
    }

    private async Task Delete(ResourceType type, string name, CancellationToken ct)
    {
        var found = (await client.Get(DynamicObject.Resource(type), null, name, ct)).OrNull();
        if (found is not null)
        {
            progress(name, $"delete {type.Kind}/{name}");
            (await client.Delete(type, null, name, new Precondition(found.Metadata.Uid, null), ct)).Required();
        }
    }
}

/// <summary>How to remove a machine.</summary>
public sealed record HostRemovalOptions
{
    /// <summary>The machine is gone for good: it is removed from etcd and the API only.</summary>
    public bool Gone { get; init; }

    /// <summary>Also deletes pods that no controller will recreate.</summary>
    public bool Force { get; init; }

    /// <summary>How long its pods may take to leave.</summary>
    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromMinutes(5);
}
