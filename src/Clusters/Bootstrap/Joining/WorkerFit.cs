using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Joining;

/// <summary>Finds where the spec of an adopted cluster would mislead new workers, by what only ssh shows of its machines.</summary>
public static class WorkerFit
{
    private const string Then = "in cluster.yaml, then run 'daytwo install --spec cluster.yaml'";

    /// <returns>One for each difference with which it would not join, or its pods not work.</returns>
    public static IEnumerable<Blocker> Obstacles(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        Blocker?[] differences = spec.Adopted ? [Api(spec, machines), Network(spec, machines)] : [];
        var mirror = SpecChecks.MirrorFault(spec) is { } fault ? new Blocker(fault) : null;
        return differences.Append(mirror).OfType<Blocker>();
    }

    /// <summary>Where every kubelet has a proxy of its own, nobody has used the address in the spec yet.</summary>
    private static Blocker? Api(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        var isInUse = machines.SelectMany(machine => machine.Description.Kubeconfigs).Any(config => config.Server == spec.Server);
        var front = machines.FirstOrDefault(machine => machine.Spec.Name == spec.Balancer.Name);
        if (isInUse || spec.Api is not null || front?["kube-apiserver"] is not { } server)
        {
            return null;
        }

        var (name, address) = (spec.Balancer.Name, spec.Balancer.Address);
        var shown = front.Description.Certificates.FirstOrDefault(one => one.Path == server.Flags.GetValueOrDefault("tls-cert-file"));
        if (shown?.Names.Contains(address) == false)
        {
            return Blocker.That(
                name,
                $"has no certificate for {address}, where new workers would look for the API",
                $"set 'api' to an address that they reach by one of its names ({string.Join(", ", shown.Names)}) {Then}");
        }

        var listening = $"https://{address}:{server.Flags.GetValueOrDefault("secure-port", "6443")}";
        return listening == spec.Server
            ? null
            : Blocker.That(
                name, $"serves the API at {listening}, and new workers would try {spec.Server}", $"write 'api: {listening}' {Then}");
    }

    private static Blocker? Network(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        if (spec.Network.Plugin != PodNetwork.Bridge || machines.FirstOrDefault(AdoptedNetwork.HasOwnNetwork) is not { } worker)
        {
            return null;
        }

        return Blocker.That(
            worker.Spec.Name,
            $"connects its pods by {worker.Description.PodNetwork}, and new workers would get a bridge instead",
            $"set network.plugin to 'none' {Then}");
    }
}
