using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Finds what would stop an upgrade on its way, so that a person can see to it before anything is touched.</summary>
public static class UpgradeBlockers
{
    private const long LeastDisk = 1L << 30;

    /// <summary>Programs restart on the way, and need their certificates then.</summary>
    private static readonly TimeSpan LeastValidity = TimeSpan.FromDays(1);

    /// <returns>Those that the owner has not acknowledged.</returns>
    public static IReadOnlyList<Blocker> Of(
        NodeUpgradeSpec spec, UpgradePlan plan, IReadOnlyList<Host> hosts, ClusterLoad load, DateTimeOffset wall) =>
    [
        .. ((IEnumerable<Blocker>)
        [
            .. plan.Hosts.Where(host => (host.Status.FreeProgramDiskBytes ?? host.Status.FreeDiskBytes) < LeastDisk)
                .Select(host => Blocker.That(
                    host.Metadata.Name, "has less than 1 GiB of disk left for new binaries", "free some on the disk with /var/lib/daytwo")
                    .Named($"Disk/{host.Metadata.Name}")),
            .. plan.Hosts.Where(host => host.Status.CertificatesExpireAt <= wall + LeastValidity)
                .Select(host => Blocker.On(
                    host.Metadata.Name,
                    $"a certificate expires at {host.Status.CertificatesExpireAt:u}; 'daytwo certs' shows it, and a CertRotation renews it")
                    .Named($"Certificates/{host.Metadata.Name}")),
            .. Nodes(spec, plan, load),
            .. from part in plan.ControlPlane.Concat(plan.WorkerParts)
               from program in part.Host.Status.Programs ?? []
               where program.Name == part.Program && program.Fixed is not null
               let host = part.Host.Metadata.Name
               select Blocker.On(host, $"{program.Name} cannot be upgraded: {program.Fixed}").Named($"Program/{program.Name}/{host}"),
            .. RemovedSettings.Blockers(plan),
            .. Edits(spec, plan.ControlPlane.Select(part => part.Host)),
            .. TrialSteps.Blockers(spec, plan),
            .. ContainerdUpgrade.Blockers(plan.WorkerParts),
            .. Apis(plan, hosts),
            .. Pods(spec, plan, load, wall),
        ]).DistinctBy(blocker => blocker.Reason).Where(blocker => spec.Acknowledge?.Contains(blocker.Reason) != true),
    ];

    /// <summary>An etcd outside the described control plane may still be a member, which the upgrade would leave behind.</summary>
    /// <returns>Those that the owner has not acknowledged.</returns>
    public static IEnumerable<Blocker> Etcd(NodeUpgradeSpec spec, IEnumerable<string> unlisted) =>
        from host in unlisted
        where spec.Etcd is not null && spec.Hosts?.Contains(host) != false
        let name = $"Etcd/{host}"
        where spec.Acknowledge?.Contains(name) != true
        select Blocker.That(
            host,
            "reports an etcd that would not be upgraded",
            $"if it is a member of the cluster's, list {host} under etcd in cluster.yaml, and run 'daytwo install --spec cluster.yaml'")
            .Named(name);

    /// <summary>Also of programs that keep their release: an apiserver restarts with its etcd, and a scheduler may follow.</summary>
    /// <returns>Those that the owner has not acknowledged.</returns>
    public static IEnumerable<Blocker> Edits(NodeUpgradeSpec spec, IEnumerable<Host> restarted) =>
        from host in restarted
        from program in host.Status.Programs ?? []
        where program.Edited is not null && (program.Name != "etcd" || spec.Etcd is not null)
        let blocker = Blocker.On(host.Metadata.Name, program.Edited!).Named($"Edited/{program.Name}/{host.Metadata.Name}")
        where spec.Acknowledge?.Contains(blocker.Reason) != true
        select blocker;

    /// <summary>The pods that each worker of an upgrade gives away; none where there is no other worker.</summary>
    public static IReadOnlyDictionary<string, DrainPlan> Drains(NodeUpgradeSpec spec, UpgradePlan plan, ClusterLoad load)
    {
        // Local data blocks no upgrade: it holds up only its own machine.
        var policy = (spec.Drain ?? new DrainSpec()).ToPolicy() with { DeleteLocalData = true };
        var pods = load.Pods.ToLookup(pod => pod.Spec?.NodeName, StringComparer.Ordinal);
        return plan.Drained.ToDictionary(
            name => name, name => DrainPlan.Of(PodDestinations.Movable(name, pods[name], load.Nodes), policy), StringComparer.Ordinal);
    }

    /// <summary>Each worker needs its Node, and enough others must be Ready while its pods are there.</summary>
    private static IEnumerable<Blocker> Nodes(NodeUpgradeSpec spec, UpgradePlan plan, ClusterLoad load)
    {
        var names = load.Nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var worker in plan.Drained.Where(worker => names.Count > 0 && !names.Contains(worker)))
        {
            yield return Named(
                $"Node/{worker}",
                $"there is no Node {worker}, so Daytwo cannot see when its pods are gone. If the Node was deleted, run 'daytwo restart {worker} kubelet'. If 'kubectl get nodes' shows it under another name, call the machine so in cluster.yaml, and run 'daytwo install --spec cluster.yaml'");
        }

        var away = load.Nodes.Where(node => node.Status?.Ready != true).Select(node => node.Metadata.Name).ToArray();
        if (plan.Drained.Any() && away.Length >= NextWorkers.Limit(spec, load.Nodes.Count))
        {
            foreach (var name in away)
            {
                yield return Named(
                    $"Node/{name}",
                    $"Node {name} is not Ready, and spec.maxUnavailable allows no more to be down: repair it, or delete the Node if the machine is gone for good");
            }
        }
    }

    /// <summary>Agents remember calls for weeks, also of APIs that an earlier upgrade has removed since.</summary>
    private static IEnumerable<Blocker> Apis(UpgradePlan plan, IReadOnlyList<Host> hosts)
    {
        HostProgram[] servers = [.. hosts.Select(host => host.Program("kube-apiserver")).OfType<HostProgram>()];
        var oldest = servers.Min(server => Version.TryParse(server.Version, out var release) ? UpgradePlan.Minor(release) : (int?)null);
        var servesAll = servers.Any(
            server => server.Flags?.GetValueOrDefault("runtime-config")?.Split(',').Intersect(["api/all", "api/all=true"]).Any() == true);
        var hint = servesAll ? ". With --runtime-config=api/all=true Kubernetes calls such APIs itself: drop that, then acknowledge this" : "";
        return
            from api in hosts.SelectMany(host => host.Status.DeprecatedApis ?? [])
            let removal = Version.TryParse(api.RemovedIn, out var release) ? UpgradePlan.Minor(release) : (int?)null
            where plan.Target is { } target && oldest < removal && removal <= UpgradePlan.Minor(target)
            group api.Callers ?? [] by (api.Name, api.RemovedIn) into api
            let callers = api.SelectMany(callers => callers).Distinct().ToArray()
            select Named(
                $"API/{api.Key.Name}",
                $"{api.Key.Name} is still in use, and v{api.Key.RemovedIn} removes it. Move its clients to a newer version of the API first: "
                    + (callers.Length > 0 ? List(callers) : "the audit log does not name them" + hint));
    }

    private static IEnumerable<Blocker> Pods(NodeUpgradeSpec spec, UpgradePlan plan, ClusterLoad load, DateTimeOffset wall)
    {
        var outlook = new DrainOutlook(load, wall);
        foreach (var (worker, drain) in Drains(spec, plan, load))
        {
            var pods = outlook.Of(worker, drain);
            foreach (var pod in pods.Select(one => one.Eviction).Where(one => one.Outlook == EvictionOutlook.Blocked))
            {
                yield return Named(pod.Cause!, $"{DrainedPods.Name(pod.Pod)} does not leave {worker}: {pod.Reason}");
            }

            if (pods.Where(pod => pod.Stranded is not null).ToArray() is [var first, ..] stranded)
            {
                yield return Named(
                    $"Capacity/{worker}",
                    $"{DrainedPods.Names([.. stranded.Select(pod => pod.Eviction.Pod)])} of {worker} do not fit on the other nodes, and would stay "
                        + $"Pending until it is back. {DrainedPods.Name(first.Eviction.Pod)} {first.Stranded}. Make a place for them elsewhere");
            }
        }
    }

    public static string List(IEnumerable<string> names)
    {
        var all = names.Distinct().ToArray();
        return string.Join(", ", all.Take(5)) + (all.Length > 5 ? $" and {all.Length - 5} more" : "");
    }

    /// <summary>As the status of a NodeUpgrade and the JSON of a plan have it.</summary>
    public static UpgradeBlocker ToStatus(Blocker blocker) => new() { Name = blocker.Reason!, Message = blocker.ToString() };

    /// <param name="name">For <c>spec.acknowledge</c>.</param>
    internal static Blocker Named(this Blocker blocker, string name) => blocker with { Reason = name };

    private static Blocker Named(string name, string message) => new(message) { Reason = name };
}
