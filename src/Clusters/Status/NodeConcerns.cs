using Daytwo.AgentApi.Checking;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Status;

/// <summary>What is said about Nodes, with the commands that help.</summary>
internal static class NodeConcerns
{
    /// <summary>A pool removes a dead worker in less.</summary>
    private static readonly TimeSpan Removal = TimeSpan.FromMinutes(5);

    public static Concern NotReady(NodeHealth node)
    {
        var concern = Concern.Described(Node.Resource.Type.Kind, node.Name, "is not Ready, so its pods get no traffic") with { Since = node.Since };
        if (FenceTaints.IsFenced(node.Node!))
        {
            return concern with { Finding = "is not Ready and is fenced, so its pods can run elsewhere" };
        }

        return concern with
        {
            Advice = node.Machine is { Hearing: Hearing.Heard }
                ? $". Its machine runs; try 'daytwo restart {node.Name} kubelet'"
                : $". If its machine is off, '{Remedies.Fence(node.Name)}' lets them move",
        };
    }

    public static Concern Missing(NodeHealth node) =>
        new(Node.Resource.Type.Kind, node.Name, "does not exist, so its machine runs no pods", $"daytwo restart {node.Name} kubelet")
        {
            Advice = ". A kubelet registers its Node when it starts",
        };

    /// <summary>Nodes that are Ready, and have one of the conditions in spec.repair.</summary>
    public static IEnumerable<Concern> InRepair(ClusterObjects seen) =>
        from host in seen.Hosts.Items
        where host.Status.Repair?.UnhealthySince is not null
        join node in seen.Nodes.Items on host.Metadata.Name equals node.Metadata.Name
        where node.Status?.Ready == true
        let finding = $"is Ready, but unhealthy; its repair says: {host.Status.Repair!.Message}"
        select Concern.Described(Node.Resource.Type.Kind, node.Metadata.Name, finding) with { Since = host.Status.Repair!.UnhealthySince };

    /// <summary>A worker that should leave its pool runs on, and costs money, until a person decides about its data or pods.</summary>
    public static IEnumerable<Concern> Held(ClusterObjects seen) =>
        from claim in seen.NodeClaims.Items.Where(ClaimEnd.IsHeld)
        let ready = claim.Status.Conditions!.First(condition => condition.Type == ConditionTypes.Ready)
        let name = claim.Metadata.Name
        select new Concern(Node.Resource.Type.Kind, name, $"does not leave its pool: {ready.Message}", $"kubectl describe nodeclaim {name}")
        {
            Since = claim.Metadata.DeletionTimestamp,
        };

    /// <summary>A worker that leaves its pool is excused, but one that EC2 does not terminate keeps its pods down.</summary>
    public static IEnumerable<Concern> NotLeaving(ClusterObjects seen, DateTimeOffset now) =>
        from claim in seen.NodeClaims.Items
        where claim.Metadata.DeletionTimestamp + Removal < now && !ClaimEnd.IsHeld(claim)
        join node in seen.Nodes.Items on claim.Metadata.Name equals node.Metadata.Name
        where node.Status?.Ready != true
        let name = node.Metadata.Name
        select new Concern(
            Node.Resource.Type.Kind,
            name,
            $"is not Ready, and its pool has not removed it yet. If its instance is off, '{Remedies.Fence(name)}' lets its pods move",
            $"kubectl describe nodeclaim {name}")
        {
            Since = claim.Metadata.DeletionTimestamp,
        };

    /// <summary>As after an uninstall or a restore. A pool never terminates an instance that has a Node.</summary>
    public static IEnumerable<Concern> WithoutClaim(ClusterObjects seen)
    {
        if (seen.NodeClaims is not { IsRead: true, Missing: null })
        {
            return [];
        }

        return from node in seen.Nodes.Items.ExceptBy(seen.NodeClaims.Items.Select(claim => claim.Metadata.Name), one => one.Metadata.Name)
               where IsOfPool(node)
               let name = node.Metadata.Name
               let delete = $"kubectl delete node {name}"
               let problem = "was started by a pool and has lost its NodeClaim, so no pool counts, replaces or removes it. Drain the Node, "
                   + $"and run '{delete}'. A pool then terminates its instance; if you have no pool, terminate the instance yourself"
               let runsPods = node is { Status.Ready: true, Spec.Unschedulable: not true }
               select new Concern(Node.Resource.Type.Kind, name, problem, runsPods ? $"daytwo drain {name}" : delete)
               {
                   Reason = ConcernReasons.NoClaim,
               };
    }

    /// <summary>A Node that was deleted registers again without its range, by which the workers of pools find its pods.</summary>
    public static IEnumerable<Concern> WithoutRange(ClusterObjects seen)
    {
        if (seen.Nodes.Items.All(node => node.Spec?.PodCidr is null) || seen.Hosts.Items.ObjectionTo(Jobs.Pools) is not null)
        {
            return [];
        }

        return from host in seen.Hosts.Items.ExceptBy(seen.NodeClaims.Items.Select(claim => claim.Metadata.Name), one => one.Metadata.Name)
               where host.Status.Conditions?.Any(condition => condition.Type == ConditionTypes.PodNetwork) == true
               join node in seen.Nodes.Items on host.Metadata.Name equals node.Metadata.Name
               where node.Spec?.PodCidr is null
               let problem = "has no spec.podCIDR, so workers of pools have no route to its pods"
               select seen.IsAdopted
                   ? Concern.Described(Node.Resource.Type.Kind, node.Metadata.Name, problem + ": give it the range that it had")
                   : new Concern(Node.Resource.Type.Kind, node.Metadata.Name, problem, "daytwo cluster apply --spec cluster.yaml");
    }

    public static IEnumerable<Concern> LeftCordoned(ClusterObjects seen, DateTimeOffset now) =>
        from node in seen.Nodes.Items.ExceptBy(seen.Leaving, node => node.Metadata.Name)
        where RebootMark.IsLeftCordoned(node, now)
        let name = node.Metadata.Name
        let problem = "is still cordoned, because 'daytwo reboot' did not finish there. Uncordon it when the machine works"
        select new Concern(Node.Resource.Type.Kind, name, problem, $"kubectl uncordon {name}") { Reason = ConcernReasons.Cordoned };

    public static IEnumerable<Concern> TooNew(ClusterObjects seen) => KubeletSkew.Of(seen.Nodes.Items, seen.Hosts.Items)
        .ExceptBy(seen.Leaving, skew => skew.Node)
        .Select(skew => new Concern(Node.Resource.Type.Kind, skew.Node, skew.Problem, $"daytwo upgrade plan v{skew.ApiServer}")
        {
            Reason = ConcernReasons.VersionSkew,
        });

    public static IEnumerable<Concern> StillFenced(ClusterObjects seen) => seen.Nodes.Items
        .Where(node => node.Status?.Ready == true && FenceTaints.IsFenced(node))
        .ExceptBy(seen.Leaving, node => node.Metadata.Name)
        .Select(StillFenced);

    /// <summary>The operator sets the label. A kubelet that registers its Node again brings only the taint.</summary>
    private static bool IsOfPool(Node node) => node.Metadata.Labels?.ContainsKey(PoolOfferings.PoolLabel) == true
        || node.Spec?.Taints?.Any(taint => taint.Key == ClaimJoin.Taint) == true;

    private static Concern StillFenced(Node node)
    {
        var name = node.Metadata.Name;
        var (problem, command) = ("is Ready, but is still fenced and gets no pods", $"kubectl taint node {name} {FenceTaints.OutOfService.Key}-");
        if (FenceTaints.HasBootedSince(node))
        {
            problem += ". The operator lifts the fence when its old pods and volumes are gone. "
                + $"If a pod that tolerates it keeps a volume, run '{command}'";
            command = "kubectl get pods,volumeattachments --all-namespaces -o wide";
        }
        else if (FenceTaints.IsOurs(node))
        {
            problem += ". It has not booted since, so it was not off, and its pods may have run twice: check their data first";
        }

        return new Concern(Node.Resource.Type.Kind, name, problem, command) { Reason = ConcernReasons.Fenced };
    }
}
