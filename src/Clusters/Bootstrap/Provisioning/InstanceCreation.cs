using System.Globalization;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;
using Daytwo.Crds;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>Makes the machines of a cluster on EC2, before the cluster is built on them.</summary>
/// <remarks>
/// Guarantees: nothing is created unless all machines can be. Interrupted anywhere, the next call goes on, and no machine ever gets a
/// second instance. When nothing is missing, nothing changes.
/// </remarks>
/// <param name="progress">Gets the machine and what happens with it.</param>
public sealed class InstanceCreation(
    ClusterSpec spec, ICloud cloud, ICloudNetwork network, TimeProvider time, Action<string, string> progress)
{
    /// <summary>More instances than ever end within the time for which EC2 remembers a token.</summary>
    private const int MaxNumber = 1000;

    private static readonly TimeSpan StateLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan GroupLimit = TimeSpan.FromSeconds(30);

    private readonly CloudRequests _requests = new(time);
    private readonly ClusterSearch _search = new(spec.Name, cloud, network, new CloudRequests(time));

    private Ec2Spec Ec2 => spec.Ec2!;

    /// <summary>What EC2 lacks; changes nothing.</summary>
    /// <exception cref="BootstrapException">It would not work; the message has every cause that can be known before.</exception>
    /// <exception cref="CloudException">EC2 refuses or does not answer.</exception>
    public async Task<InstancePlan> Plan(CancellationToken ct)
    {
        var site = await Look(ct);
        var problems = SiteDecisions.Problems(spec, site);
        if (problems.Count > 0)
        {
            throw new BootstrapException(string.Join('\n', problems));
        }

        // Rights do not depend on the machine, but the refusal of a type or an image may.
        foreach (var machine in SiteDecisions.Missing(spec, site.Found).DistinctBy(machine => SiteDecisions.TypeOf(spec, machine)))
        {
            // Its address may still belong to its predecessor.
            var launch = MachineLaunch.Of(spec, machine, site.Found.Group?.Id, 1) with { PrivateAddress = null };
            await _requests.Send(() => network.CheckLaunch(launch, ct), ct);
        }

        return SiteDecisions.Plan(spec, site);
    }

    /// <summary>Creates what is missing, and returns when all instances run.</summary>
    /// <returns>What was missing.</returns>
    /// <inheritdoc cref="Plan"/>
    public async Task<InstancePlan> Run(CancellationToken ct)
    {
        var plan = await Plan(ct);
        var group = await Prepare(plan.Group, ct);
        var missing = spec.Machines.Where(machine => plan.Missing.Any(instance => instance.Machine == machine.Name)).ToArray();
        if (missing.Length > 0)
        {
            await Predecessors(missing, ct);
        }

        await Ready(await Launch(missing, group, ct), ct);
        return plan;
    }

    /// <summary>Notes how the instances of the cluster's NodePools are found, for when nobody can ask the cluster any more.</summary>
    /// <param name="uid">The UID of the namespace kube-system.</param>
    public async Task NotePools(string uid, CancellationToken ct)
    {
        var found = await _search.Run(ct);
        foreach (var group in found.Groups.Where(group => group.Tags.GetValueOrDefault(InstanceTags.Pools) != uid))
        {
            await _requests.Send(() => network.Tag(group.Id, InstanceTags.Pools, uid, ct), ct);
        }
    }

    private async Task<Site> Look(CancellationToken ct)
    {
        var found = await _search.Run(ct);
        var subnet = (await _requests.Send(() => cloud.Subnets([Ec2.Subnet], ct), ct))[0];
        var missing = SiteDecisions.Missing(spec, found);
        var site = new Site { Subnet = subnet, Found = found };
        if (missing.Count == 0)
        {
            return site;
        }

        var types = missing.Select(machine => SiteDecisions.TypeOf(spec, machine)).Distinct().ToArray();
        var addresses = missing.Select(machine => machine.Address).ToArray();
        return site with
        {
            Types = await _requests.Send(() => network.Offered(types, subnet.Zone, ct), ct),
            Architecture = await _requests.Send(() => network.Architecture(Ec2.Image, ct), ct),
            WorkerArchitecture = Ec2.WorkerImage is { } image ? await _requests.Send(() => network.Architecture(image, ct), ct) : null,
            Occupants = await _requests.Send(() => network.Occupants(subnet.Id, addresses, ct), ct),
        };
    }

    /// <returns>The id of the cluster's security group, which has its rules.</returns>
    private async Task<string> Prepare(GroupPlan plan, CancellationToken ct)
    {
        var id = plan.Id ?? await Create(plan, ct);
        if (plan.Missing.Count > 0)
        {
            await _requests.SendSettled(
                async () =>
                {
                    await network.Allow(id, plan.Missing, ct);
                    return true;
                },
                ct);
        }

        if (plan.Outdated.Count > 0)
        {
            await _requests.Send(() => network.Forbid(id, plan.Outdated, ct), ct);
        }

        return id;
    }

    private async Task<string> Create(GroupPlan plan, CancellationToken ct)
    {
        progress(plan.Name, "create the security group");
        var tags = new Dictionary<string, string>(Ec2.Tags) { ["Name"] = plan.Name, [InstanceTags.Cluster] = spec.Name };
        var wanted = new NewSecurityGroup(plan.Name, $"Machines of the Kubernetes cluster {spec.Name}", plan.NetworkId, tags);
        try
        {
            var id = await _requests.Send(() => network.CreateGroup(wanted, ct), ct);
            progress(plan.Name, $"is {id}");
            return id;
        }
        catch (CloudException e) when (e.Code == "InvalidGroup.Duplicate")
        {
            // The answer to the first request was lost, unless the group is someone else's. EC2 may not list a new one at once.
            string? id = null;
            await _requests.Until(
                async () => (id = (await _search.Run(ct)).Groups.FirstOrDefault(group => group.Name == plan.Name)?.Id) is not null,
                GroupLimit,
                ct);
            return id
                ?? throw new BootstrapException($"{plan.NetworkId} has a security group {plan.Name} of someone else: rename or delete it", e);
        }
    }

    /// <summary>Waits until the addresses of instances that are ending are free.</summary>
    private async Task Predecessors(IReadOnlyCollection<MachineSpec> missing, CancellationToken ct)
    {
        var isFree = await _requests.Until(
            async () =>
            {
                var addresses = (await _search.Run(ct)).Machines
                    .Where(instance => instance.State == InstanceState.ShuttingDown).Select(instance => instance.PrivateAddress);
                return !missing.Select(machine => machine.Address).Intersect(addresses).Any();
            },
            StateLimit,
            ct);
        if (!isFree)
        {
            throw new BootstrapException("earlier instances of these machines are still ending; run the command again later");
        }
    }

    /// <summary>All of them or none: when EC2 refuses one, as for a quota, those that were just started end again.</summary>
    private async Task<IReadOnlyList<Instance>> Launch(IReadOnlyList<MachineSpec> missing, string group, CancellationToken ct)
    {
        var started = new List<Instance>();
        foreach (var machine in missing)
        {
            string refusal;
            try
            {
                var result = await Launch(machine, group, ct);
                if (result is LaunchResult.Launched { Instance: var instance })
                {
                    progress(machine.Name, $"{instance.Id} starts ({instance.Type}, {machine.Address})");
                    started.Add(instance);
                    continue;
                }

                refusal = result is LaunchResult.Unavailable shortage ? shortage.Message : "EC2 terminated every instance that was started for it";
            }
            catch (CloudException e) when (!e.IsTransient)
            {
                refusal = e.Message;
            }

            foreach (var instance in started)
            {
                progress(ClusterInstances.NameOf(instance), $"end {instance.Id} again");
                await _requests.Send(() => cloud.Terminate(instance.Id, ct), ct);
            }

            throw new BootstrapException($"{machine.Name}: {refusal}\nNone of the new instances was kept");
        }

        return started;
    }

    private async Task<LaunchResult> Launch(MachineSpec machine, string group, CancellationToken ct)
    {
        for (var number = 1; ; number++)
        {
            var launch = MachineLaunch.Of(spec, machine, group, number);
            var result = await _requests.SendSettled(() => cloud.Launch(launch, ct), ct);
            if (result is not LaunchResult.Ended || number == MaxNumber)
            {
                return result;
            }
        }
    }

    /// <summary>Waits until all instances run, and lets them pass on the packets of pods.</summary>
    private async Task Ready(IReadOnlyList<Instance> started, CancellationToken ct)
    {
        var isReady = await _requests.Until(
            async () =>
            {
                // Those that have ended are listed for an hour, with the reason. New ones may not be listed yet.
                var all = await _requests.Send(() => cloud.List(InstanceTags.Cluster, spec.Name, ct), ct);
                if (all.FirstOrDefault(instance => HasEnded(instance) && started.Any(one => one.Id == instance.Id)) is { } failed)
                {
                    throw new BootstrapException(
                        $"{ClusterInstances.NameOf(failed)}: {failed.Id} did not start: {failed.Reason ?? "someone ended it"}");
                }

                var running = all.Where(instance => instance.State == InstanceState.Running).ToArray();
                foreach (var instance in running.Where(instance => !instance.Forwards))
                {
                    await _requests.Send(() => cloud.AllowForwarding(instance.Id, ct), ct);
                }

                // A stopped worker stays so, and is skipped like any worker that is off.
                var settled = running.Concat(all.Where(SiteDecisions.IsStopped)).Select(ClusterInstances.NameOf);
                return !spec.Machines.Select(machine => machine.Name).Except(settled).Any();
            },
            StateLimit,
            ct);
        if (!isReady)
        {
            throw new BootstrapException(string.Create(
                CultureInfo.InvariantCulture, $"not all instances run after {StateLimit.TotalMinutes} minutes; run the command again later"));
        }
    }

    private static bool HasEnded(Instance instance) => instance.State is InstanceState.ShuttingDown or InstanceState.Terminated;
}
