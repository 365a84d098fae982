using System.Net;
using Daytwo.AgentApi.Routes;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>Ends the instances of a cluster, by what EC2 knows of them: no machine needs to answer.</summary>
/// <remarks>
/// Guarantees: an instance ends by its id, and only with the tags of this cluster. Interrupted anywhere, the next call goes on.
/// </remarks>
/// <param name="progress">Gets the machine and what happens with it.</param>
public sealed class InstanceRemoval(
    ClusterSpec spec, ICloud cloud, ICloudNetwork network, TimeProvider time, Action<string, string> progress)
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly CloudRequests _requests = new(time);
    private readonly ClusterSearch _search = new(spec.Name, cloud, network, new CloudRequests(time));

    /// <summary>What there is to end, instances of NodePools included.</summary>
    /// <exception cref="BootstrapException">It may be another cluster's.</exception>
    public async Task<ClusterInstances> Find(CancellationToken ct)
    {
        var found = await _search.Run(ct);
        var others = found.Machines.Where(instance => instance.SubnetId is { } subnet && subnet != spec.Ec2!.Subnet).ToArray();
        return others.Length == 0
            ? found
            : throw new BootstrapException(
                $"'{spec.Name}' has instances in {string.Join(", ", others.Select(other => other.SubnetId).Distinct())}, not in {spec.Ec2!.Subnet}: "
                + "correct ec2.subnet if this is the cluster that you mean");
    }

    /// <summary>Ends everything.</summary>
    /// <returns>What is left all the same.</returns>
    /// <inheritdoc cref="Find"/>
    public async Task<ClusterInstances> Run(CancellationToken ct)
    {
        var ending = new HashSet<string>(StringComparer.Ordinal);
        var (found, isFirst, waits) = (await Find(ct), true, false);

        // The cluster itself ends first, because its operator would start new workers for its pools.
        await _requests.Until(
            async () =>
            {
                found = isFirst ? found : await _search.Run(ct);
                isFirst = false;
                await End(found.Machines.Count > 0 ? found.Machines : found.Pooled, ending, ct);
                if (found.All.Any())
                {
                    return false;
                }

                if (await DeleteGroups(found.Groups, ct))
                {
                    return true;
                }

                if (!waits)
                {
                    progress(found.Groups[0].Name, "wait until nothing uses it");
                    waits = true;
                }

                return false;
            },
            Limit,
            ct);
        return await _search.Run(ct);
    }

    /// <summary>Ends the instance of one machine, and returns when its address is free.</summary>
    /// <returns>Its id; null when there was none.</returns>
    /// <inheritdoc cref="Find"/>
    public async Task<string?> End(string machine, CancellationToken ct)
    {
        var ending = new HashSet<string>(StringComparer.Ordinal);
        var own = (await Find(ct)).Machines.Where(instance => ClusterInstances.NameOf(instance) == machine).ToArray();
        await End(own, ending, ct);
        var hasEnded = await _requests.Until(
            async () => !(await _search.Run(ct)).Machines.Any(instance => own.Any(one => one.Id == instance.Id)), Limit, ct);
        return hasEnded
            ? own.FirstOrDefault()?.Id
            : throw new BootstrapException($"{own[0].Id} is still shutting down; the EC2 console shows when it is terminated");
    }

    /// <param name="ending">The ids of those that were asked to end.</param>
    private async Task End(IReadOnlyList<Instance> instances, HashSet<string> ending, CancellationToken ct)
    {
        foreach (var instance in instances.Where(instance => instance.State != InstanceState.ShuttingDown && ending.Add(instance.Id)))
        {
            progress(ClusterInstances.NameOf(instance), $"end {instance.Id}");
            await RemoveRoutes(instance, ct);
            await _requests.Send(() => cloud.Terminate(instance.Id, ct), ct);
        }
    }

    /// <summary>Routes to its pods would outlive it. They cost nothing, so a refusal does not keep the instance running.</summary>
    private async Task RemoveRoutes(Instance instance, CancellationToken ct)
    {
        try
        {
            var routes = instance.Forwards ? await _requests.Send(() => cloud.Routes.ToInstance(instance.Id, ct), ct) : [];
            foreach (var route in routes.Where(route => route.Range.IsPartOf(IPNetwork.Parse(spec.Network.Pods))))
            {
                await _requests.Send(() => cloud.Routes.Remove(route, ct), ct);
            }
        }
        catch (CloudException e)
        {
            progress(ClusterInstances.NameOf(instance), $"routes to its pods stay in the VPC, if there are any: {e.Message}");
        }
    }

    /// <returns>Whether they are gone. As long as something uses them they stay.</returns>
    private async Task<bool> DeleteGroups(IReadOnlyList<SecurityGroup> groups, CancellationToken ct)
    {
        try
        {
            foreach (var group in groups)
            {
                await _requests.Send(() => network.DeleteGroup(group.Id, ct), ct);
                progress(group.Name, $"deleted {group.Id}");
            }

            return true;
        }
        catch (CloudException e) when (e.Code == "DependencyViolation")
        {
            return false;
        }
    }
}
