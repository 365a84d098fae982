using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Placement;

/// <summary>
/// Looks for broken rules in a finished plan, slowly and in the plainest way: every machine with the pods it would have in the end, every
/// rule of every placed pod by itself.
/// </summary>
internal sealed class PlanCheck
{
    private readonly PlacementRequest _request;
    private readonly List<Machine> _machines;

    public PlanCheck(PlacementRequest request, PlacementPlan plan)
    {
        _request = request;
        _machines =
        [
            .. request.Nodes.Select(node => new Machine(
                node.Metadata.Name,
                true,
                node.Metadata.Labels!,
                node.Spec?.Taints ?? [],
                node.Status!.Allocatable!.ToDictionary(a => a.Key, a => ResourceQuantity.ToDouble(a.Value)),
                request.Running.Where(pod => pod.Spec!.NodeName == node.Metadata.Name),
                plan.Fitting.Where(fitting => fitting.Place == node.Metadata.Name).Select(fitting => fitting.Pod))),
            .. request.Coming.Select(machine => Bought(
                machine.Name,
                machine.Pool,
                machine.Offering,
                plan.Fitting.Where(fitting => fitting.Place == machine.Name).Select(fitting => fitting.Pod))),
            .. plan.Machines.Select((machine, i) => Bought($"planned-{i}", machine.Pool, machine.Offerings[0], machine.Pods)),
        ];
    }

    public IEnumerable<string> Broken()
    {
        foreach (var machine in _machines.Where(machine => machine.Placed.Count > 0))
        {
            var pods = machine.Pods.Select(pod => pod.Spec!).Concat(ComingDaemons(machine)).ToArray();
            foreach (var (resource, amount) in machine.Has)
            {
                var used = pods.Sum(pod => PodRequests.Of(pod).GetValueOrDefault(resource));
                if (used > amount + 1e-6)
                {
                    yield return $"{machine.Name} has {amount} {resource}, its pods request {used}";
                }
            }

            foreach (var port in pods.SelectMany(Ports).GroupBy(port => port).Where(port => port.Count() > 1))
            {
                yield return $"{machine.Name}: port {port.Key} is taken twice";
            }

            foreach (var pod in machine.Placed)
            {
                foreach (var broken in Broken(pod, machine))
                {
                    yield return $"{pod.Metadata.Name} on {machine.Name}: {broken}";
                }
            }
        }

        foreach (var other in _machines.SelectMany(machine => machine.Pods, (machine, pod) => (machine, pod)))
        {
            foreach (var term in other.pod.Spec?.Affinity?.PodAntiAffinity?.Required ?? [])
            {
                var near = Near(other.machine, term.TopologyKey).SelectMany(machine => machine.Placed);
                if (near.Any(pod => pod != other.pod && Selects(term.LabelSelector, pod)))
                {
                    yield return $"{other.pod.Metadata.Name} does not want others near";
                }
            }
        }
    }

    private IEnumerable<PlacedPodSpec> ComingDaemons(Machine machine) =>
        from daemon in _request.DaemonSets
        let spec = daemon.Spec!.Template!.Spec!
        where Selects(spec, machine.Labels) && Tolerates(spec, machine)
        where !machine.Pods.Any(pod => pod.Metadata.OwnerReferences?.Any(owner => owner.Name == daemon.Metadata.Name) == true)
        select spec;

    private static Machine Bought(string name, Pool pool, Offering offering, IEnumerable<PlacedPod> placed)
    {
        var labels = new Dictionary<string, string>(pool.Labels.Concat(offering.Labels)) { ["kubernetes.io/hostname"] = name };
        return new Machine(name, false, labels, pool.Taints, offering.Allocatable, [], placed);
    }

    private IEnumerable<string> Broken(PlacedPod pod, Machine machine)
    {
        var spec = pod.Spec!;
        if (!Selects(spec, machine.Labels))
        {
            yield return "its rules about nodes do not hold";
        }

        if (!Tolerates(spec, machine))
        {
            yield return "there is a taint that it does not tolerate";
        }

        if (spec.Volumes!.Any(volume => !Selects(_request.Volumes[$"default/{volume.PersistentVolumeClaim!.ClaimName}"], machine.Labels)))
        {
            yield return "its volume is elsewhere";
        }

        foreach (var term in spec.Affinity?.PodAffinity?.Required ?? [])
        {
            var others = Near(machine, term.TopologyKey).SelectMany(m => m.Pods).Where(other => other != pod);
            var isFirst = Selects(term.LabelSelector, pod)
                && !_machines.SelectMany(m => m.Pods).Any(other => other != pod && Selects(term.LabelSelector, other));
            if (!isFirst && !others.Any(other => Selects(term.LabelSelector, other)))
            {
                yield return $"nobody is near by {term.TopologyKey}";
            }
        }

        foreach (var term in spec.Affinity?.PodAntiAffinity?.Required ?? [])
        {
            if (Near(machine, term.TopologyKey).SelectMany(m => m.Pods).Any(other => other != pod && Selects(term.LabelSelector, other)))
            {
                yield return $"others are near by {term.TopologyKey}";
            }
        }

        foreach (var constraint in spec.TopologySpreadConstraints ?? [])
        {
            // Pods can go to nodes at once, before other machines are there, or when all are.
            if (IsUneven(pod, constraint, machine, _machines)
                && (!machine.IsNode || IsUneven(pod, constraint, machine, _machines.Where(m => m.IsNode))))
            {
                yield return $"too many are in one {constraint.TopologyKey}";
            }
        }
    }

    private static bool IsUneven(PlacedPod pod, TopologySpreadConstraint constraint, Machine machine, IEnumerable<Machine> machines)
    {
        var domains = machines
            .Where(m => m.Labels.ContainsKey(constraint.TopologyKey) && Selects(pod.Spec!, m.Labels))
            .GroupBy(m => m.Labels[constraint.TopologyKey])
            .ToDictionary(domain => domain.Key, domain => domain.SelectMany(m => m.Pods).Count(p => Selects(constraint.LabelSelector, p)));
        return domains[machine.Labels[constraint.TopologyKey]] - domains.Values.Min() > constraint.MaxSkew;
    }

    private IEnumerable<Machine> Near(Machine machine, string key) =>
        machine.Labels.TryGetValue(key, out var value) ? _machines.Where(m => m.Labels.GetValueOrDefault(key) == value) : [];

    private static bool Selects(PlacedPodSpec spec, IReadOnlyDictionary<string, string> labels) =>
        spec.NodeSelector?.All(wanted => labels.GetValueOrDefault(wanted.Key) == wanted.Value) != false
        && (spec.Affinity?.NodeAffinity?.Required is not { } required || Selects(required, labels));

    private static bool Selects(NodeSelector selector, IReadOnlyDictionary<string, string> labels) =>
        selector.NodeSelectorTerms!.Any(term => term.MatchExpressions!.All(wanted => wanted.Accepts(labels.GetValueOrDefault(wanted.Key))));

    private static bool Tolerates(PlacedPodSpec spec, Machine machine) =>
        machine.Taints.All(taint => spec.Tolerations?.Any(toleration => toleration.Covers(taint)) == true);

    private static bool Selects(LabelSelector? selector, PlacedPod pod) => selector?.Matches(pod.Metadata.Labels) == true;

    private static IEnumerable<int> Ports(PlacedPodSpec spec) =>
        spec.Containers!.SelectMany(c => c.Ports ?? []).Select(port => port.HostPort!.Value);

    private sealed class Machine(
        string name,
        bool isNode,
        IReadOnlyDictionary<string, string> labels,
        IReadOnlyList<Taint> taints,
        IReadOnlyDictionary<string, double> has,
        IEnumerable<PlacedPod> running,
        IEnumerable<PlacedPod> placed)
    {
        public string Name => name;

        public bool IsNode => isNode;

        public IReadOnlyDictionary<string, string> Labels => labels;

        public IReadOnlyList<Taint> Taints => taints;

        public IReadOnlyDictionary<string, double> Has => has;

        public IReadOnlyList<PlacedPod> Placed { get; } = [.. placed];

        public IReadOnlyList<PlacedPod> Pods => field ??= [.. running, .. Placed];
    }
}
