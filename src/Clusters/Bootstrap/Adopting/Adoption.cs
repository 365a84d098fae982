using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Probing;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>Describes a cluster that someone else built, and finds what will get in its way.</summary>
public static class Adoption
{
    /// <param name="now">For certificates that expire.</param>
    /// <exception cref="BootstrapException">The machines are not those of one cluster.</exception>
    public static AdoptedCluster Decide(IReadOnlyList<AdoptedMachine> machines, DateTimeOffset now)
    {
        machines = MachineNaming.Of(machines);
        // Such a machine would be taken for a stranger that has the CA's key.
        if (machines.Where(machine => machine.LacksKubelet).Select(machine => machine.Spec.Name).ToArray() is [_, ..] idle)
        {
            throw new BootstrapException($"{string.Join(", ", idle)}: {AdoptedMachine.KubeletIsDisabled}, or leave the machine out");
        }

        var controllers = machines.Where(machine => machine.Runs("kube-apiserver")).ToArray();
        if (controllers.Length == 0)
        {
            throw new BootstrapException(machines.FirstOrDefault(machine => machine.HasInPod("kube-apiserver")) is { } host
                ? $"{host.Spec.Name} runs kube-apiserver in a container that is no static pod of its kubelet, so Daytwo cannot look after "
                    + "its machines. Backups and admission rules work without them: see docs/guides/install.md"
                : "none of these machines runs kube-apiserver as a service or a static pod; name all control plane machines");
        }

        var workers = machines.Where(machine => machine["kubelet"] is { IsStandalone: false }).ToArray();
        var balancers = Balancers.Find(machines);
        var others = balancers.Skip(1).Where(machine => !Balancers.HasOtherRole(machine)).Select(machine => machine.Spec).ToArray();
        var manager = machines.Select(machine => machine["kube-controller-manager"]).OfType<FoundProgram>().FirstOrDefault();
        var api = controllers[0]["kube-apiserver"]!;
        var front = balancers.FirstOrDefault(controllers[0]);
        var server = ApiEndpoints.Shared(machines) ?? ApiEndpoints.OfApiServer(front);
        var spec = new ClusterSpec
        {
            Name = manager?.Flags.GetValueOrDefault("cluster-name") ?? "kubernetes",
            Adopted = true,
            Versions = new VersionsSpec
            {
                Kubernetes = "v" + api.Version,
                Etcd = Version(machines, "etcd"),
                Containerd = Version(machines, "containerd"),
            },
            Balancer = front.Spec,
            OtherBalancers = others.Length == 0 ? null : others,
            NodeProxy = Balancers.AreNodeProxies(machines),
            Api = server == ClusterSpec.ServerOf(front.Spec) ? null : server,
            Controllers = [.. controllers.Select(machine => machine.Spec)],
            Workers = [.. workers.Select(machine => machine.Runs("kube-apiserver") ? machine.Spec : CertificateNames.AddTo(machine))],
            Etcd = ExternalEtcd.Find(machines),
            Network = AdoptedNetwork.Of(workers) with
            {
                Services = ServiceRange.Of(api),
                Pods = manager?.Flags.GetValueOrDefault("cluster-cidr")
                    ?? workers.Select(machine => machine["kube-proxy"]).OfType<FoundProgram>()
                        .Select(proxy => proxy.Flags.GetValueOrDefault("cluster-cidr") ?? proxy.Flags.GetValueOrDefault("config.clusterCIDR"))
                        .FirstOrDefault(range => range is not null),
            },
        };
        return new AdoptedCluster(spec, [.. Listed(Gaps.Of(spec, machines, now))]) { Machines = machines };
    }

    /// <summary>The gaps once more, now that the running servers were asked.</summary>
    /// <param name="answers">By machine.</param>
    public static IReadOnlyList<Gap> GapsWith(Dictionary<string, MachineAnswers> answers, AdoptedCluster cluster, DateTimeOffset now)
    {
        var machines = cluster.Machines.Select(one => one with { Answers = answers.GetValueOrDefault(one.Spec.Name, one.Answers) });
        return [.. Listed(Gaps.Of(cluster.Spec, [.. machines], now))];
    }

    /// <summary>The worst first. What several machines lack is one gap.</summary>
    private static IEnumerable<Gap> Listed(IEnumerable<Gap> gaps) => gaps
        .GroupBy(gap => (gap.Severity, gap.Text))
        .Select(same => new Gap(same.Key.Severity, string.Join(", ", same.Select(gap => gap.Machine).Distinct()), same.Key.Text))
        .OrderByDescending(gap => gap.Severity);

    private static string? Version(IReadOnlyList<AdoptedMachine> machines, string program) =>
        machines.Select(machine => machine[program]?.Version).FirstOrDefault(version => version is { Length: > 0 }) is { } version ? "v" + version : null;
}

/// <summary>A machine that runs a part of a cluster.</summary>
public sealed record AdoptedMachine(MachineSpec Spec, HostFacts Facts, HostDescription Description)
{
    internal const string KubeletIsDisabled = "has a static pod for kube-apiserver, but kubelet is stopped and disabled: "
        + "run 'systemctl enable --now containerd kubelet' there";

    internal MachineAnswers Answers { get; init; } = new();

    internal bool LacksKubelet => Description.HasManifestWithoutKubelet && !Runs("kube-apiserver");

    /// <summary>Also one that has exited and restarts, as after an expiry.</summary>
    public FoundProgram? this[string program] =>
        Description.Programs.Concat(Description.Stopped).FirstOrDefault(found => found.Name == program && !found.Disabled);

    /// <summary>Whether one of its services runs a program, or would.</summary>
    public bool Runs(string program) => this[program] is not null;

    /// <summary>Whether a program runs in one of its pods, where it may be anyone's.</summary>
    public bool HasInPod(string program) => Description.ProgramsInContainers.Contains(program);

    /// <summary>The certificate that a flag of a program names; null when there is none.</summary>
    internal FoundCertificate? CertificateIn(string program, string flag) =>
        Description.Certificates.FirstOrDefault(certificate => certificate.Path == this[program]?.Flags.GetValueOrDefault(flag));
}

/// <summary>A cluster that someone else built.</summary>
public sealed record AdoptedCluster(ClusterSpec Spec, IReadOnlyList<Gap> Gaps)
{
    /// <summary>All that were read, also those that the spec leaves out.</summary>
    internal IReadOnlyList<AdoptedMachine> Machines { get; init; } = [];
}

/// <summary>Something that will cause trouble one day.</summary>
/// <param name="Machine">Where; several machines are separated by commas.</param>
/// <param name="Text">What it is, what it leads to, and what to do.</param>
public sealed record Gap(GapSeverity Severity, string Machine, string Text);

public enum GapSeverity
{
    /// <summary>Good to know.</summary>
    Notice,

    /// <summary>Costs availability or safety when something else fails.</summary>
    Warning,

    /// <summary>Is broken, or soon will be.</summary>
    Critical,
}
