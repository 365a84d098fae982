using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>What clusters built by hand often lack.</summary>
public static class Gaps
{
    private static readonly TimeSpan Soon = TimeSpan.FromDays(30);

    public static IEnumerable<Gap> Of(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines, DateTimeOffset now) =>
    [
        .. machines.SelectMany(machine => Certificates(machine, now)),
        .. machines.SelectMany(machine => machine["etcd"] is { } etcd ? EtcdGaps.Of(machine, etcd, machines) : []),
        .. machines.SelectMany(machine => machine["kube-apiserver"] is { } api ? ApiServer(machine, api) : []),
        .. machines.SelectMany(machine => machine["kubelet"] is { } kubelet ? Kubelet(machine, kubelet) : []),
        .. machines.SelectMany(Pods),
        .. machines.SelectMany(Holds),
        .. AuthorityGaps.Of(machines),
        .. Balancers.Gaps(machines),
        .. ExternalEtcd.Gaps(machines),
        .. machines.ExceptBy(spec.Machines.Select(machine => machine.Name), machine => machine.Spec.Name).Select(LeftOut),
    ];

    /// <summary>
    /// The critical gaps that show in one machine's own settings. Damaged and expiring certificates are left out, because <c>status</c>
    /// has concerns for them.
    /// </summary>
    public static string[] OfOwnMachine(HostFacts facts, HostDescription found)
    {
        var spec = new MachineSpec { Name = facts.HostName, Address = facts.Addresses is [var first, ..] ? first : "127.0.0.1" };
        var machine = new AdoptedMachine(spec, facts, found);
        Gap[] gaps =
        [
            .. machine["etcd"] is { } etcd ? EtcdGaps.Of(machine, etcd, [machine]) : [],
            .. machine["kube-apiserver"] is { } api ? ApiServer(machine, api) : [],
            .. machine["kubelet"] is { } kubelet ? Kubelet(machine, kubelet) : [],
            .. AuthorityGaps.OfOne(machine),
        ];
        return [.. gaps.Where(gap => gap.Severity == GapSeverity.Critical).Select(gap => gap.Text)];
    }

    /// <summary>Why a kube-apiserver does not reach Services; null when it does.</summary>
    public static string? ServiceObstacle(AdoptedMachine machine)
    {
        // A node without kube-proxy has a pod network that does its work.
        var hasServices = machine.Runs("kube-proxy") || machine.HasInPod("kube-proxy")
            || (machine.Runs("kubelet") && AdoptedNetwork.Of([machine]).Proxy == ServiceProxy.None);
        return hasServices || machine["kube-apiserver"]?.Flags.GetValueOrDefault("enable-aggregator-routing") == "true"
            ? null
            : "kube-apiserver cannot reach webhooks and aggregated APIs, as no kube-proxy runs next to it: set "
                + "--enable-aggregator-routing=true and add routes to pods; see docs/reference/webhooks.md";
    }

    /// <summary>Why a kube-apiserver keeps pods from using the image that <c>install</c> imports; null when it does not.</summary>
    public static string? ImageObstacle(AdoptedMachine machine)
    {
        var plugins = machine["kube-apiserver"]?.Flags.GetValueOrDefault("enable-admission-plugins") ?? "";
        return plugins.Split(',').Contains("AlwaysPullImages")
            ? "kube-apiserver has the admission plugin AlwaysPullImages, so pods cannot use an image that was imported: push Daytwo's "
                + "image to your registry, and run 'daytwo install --spec cluster.yaml --image REF'; see docs/reference/install.md"
            : null;
    }

    private static Gap LeftOut(AdoptedMachine machine) => new(
        GapSeverity.Warning, machine.Spec.Name,
        "is left out of the spec and gets no agent, because it has no service for kube-apiserver, kubelet, HAProxy or the cluster's etcd: "
        + "enable its units and adopt again; if it is a load balancer, add it to 'otherBalancers'");

    private static IEnumerable<Gap> Certificates(AdoptedMachine machine, DateTimeOffset now)
    {
        foreach (var damaged in machine.Description.Damaged)
        {
            yield return new Gap(GapSeverity.Critical, machine.Spec.Name, $"{damaged}. The service that uses it will not start again");
        }

        foreach (var certificate in machine.Description.Certificates.Where(certificate => certificate.NotAfter < now + Soon))
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                $"{certificate.Path} ({certificate.Subject}) {(certificate.NotAfter < now ? "expired" : "expires")} on {certificate.NotAfter:yyyy-MM-dd}: renew it");
        }

        // kubeadm would embed them again.
        foreach (var kubeconfig in machine.Description.Kubeconfigs.Where(one => one.Embedded && !IsKubeadmController(machine)))
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"{kubeconfig.Path} has its certificate embedded: a renewal needs a restart. Name files instead (client-certificate, client-key)");
        }
    }

    /// <summary>The description's kubeadm does not tell: it is listed on workers too, and only where it is a package.</summary>
    private static bool IsKubeadmController(AdoptedMachine machine) => ComponentNames.IsPod(machine["kube-apiserver"]?.Unit);

    private static IEnumerable<Gap> Holds(AdoptedMachine machine)
    {
        if (machine[FoundProgram.Kubeadm]?.Flags.GetValueOrDefault(FoundProgram.UnheldFlag) is { } packages)
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"'apt-get upgrade' would upgrade Kubernetes without a drain, and out of order: run 'apt-mark hold {packages}'");
        }
    }

    private static IEnumerable<Gap> Pods(AdoptedMachine machine)
    {
        var controls = machine.Description.ProgramsInContainers.Where(ComponentPrograms.KubernetesControlPlane.Contains).ToArray();
        if (controls.Length > 0)
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"runs {Several(controls)}: Daytwo can neither restart nor upgrade a control plane there. Run it as systemd services or static pods");
        }

        var others = machine.Description.ProgramsInContainers.Except(ComponentPrograms.KubernetesControlPlane).ToArray();
        if (others.Length > 0)
        {
            yield return new Gap(
                GapSeverity.Notice, machine.Spec.Name, $"runs {Several(others)}; Daytwo leaves {(others.Length == 1 ? "it" : "them")} alone");
        }

        static string Several(string[] programs) =>
            programs is [var one] ? one + " in a pod" : $"{string.Join(", ", programs[..^1])} and {programs[^1]} in pods";
    }

    private static IEnumerable<Gap> ApiServer(AdoptedMachine machine, FoundProgram api)
    {
        var name = machine.Spec.Name;
        var etcd = api.Flags.GetValueOrDefault("etcd-servers", "");
        if (etcd.Contains("http://", StringComparison.Ordinal) && !machine.Runs("etcd"))
        {
            yield return new Gap(GapSeverity.Critical, name, "kube-apiserver speaks to etcd without TLS (--etcd-servers): anyone who reaches etcd owns the cluster");
        }

        if (machine.Runs("etcd") && OwnMember(machine, [.. EtcdEndpoints.Parse(etcd)]) is { } own)
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                $"kube-apiserver uses etcd members of other machines (--etcd-servers): one slow member slows every apiserver. {own}");
        }

        if (ServiceObstacle(machine) is { } obstacle)
        {
            yield return new Gap(GapSeverity.Critical, name, obstacle);
        }

        if (ImageObstacle(machine) is { } pulls)
        {
            yield return new Gap(GapSeverity.Warning, name, pulls);
        }

        if (api.Flags.GetValueOrDefault("encryption-provider-config") is null or "")
        {
            var how = IsKubeadmController(machine)
                ? "set --encryption-provider-config, also in kubeadm's configuration"
                : "turn encryption on with a CertRotation (spec.key: Encryption)";
            yield return new Gap(GapSeverity.Warning, name, $"Secrets are stored in etcd as plain text, and so in every backup: {how}");
        }

        if (!api.Flags.ContainsKey("kubelet-certificate-authority"))
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                "kube-apiserver accepts any kubelet's certificate for logs and exec: when every kubelet serves one that the cluster's CA signed for "
                + "its name, set --kubelet-certificate-authority");
        }

        if (ServiceAddress(machine, api) is { } address)
        {
            yield return new Gap(
                GapSeverity.Critical, name,
                $"the certificate of kube-apiserver lacks {address}, the address by which pods reach it, so programs in pods that check it cannot use the API: "
                + $"sign {api.Flags["tls-cert-file"]} again with this address among its names, and restart kube-apiserver");
        }

        if (!api.Flags.ContainsKey("audit-policy-file"))
        {
            yield return new Gap(GapSeverity.Notice, name, "changes leave no record of who made them: set --audit-policy-file and --audit-log-path");
        }
    }

    /// <returns>How to make an apiserver use only the member next to it; null when it does.</returns>
    private static string? OwnMember(AdoptedMachine machine, Uri[] servers)
    {
        var member = new EtcdEndpoints(machine);
        if (servers.All(member.Has))
        {
            return null;
        }

        // An address that it uses already is known to work with its certificates.
        return servers.Any(member.Has)
            ? "Keep only the address of its own machine in that list"
            : "Name only the address in --advertise-client-urls of its own machine's etcd";
    }

    /// <returns>The first address for Services, unless the server's certificate has it.</returns>
    private static string? ServiceAddress(AdoptedMachine machine, FoundProgram api) =>
        ServiceRange.ApiAddress(api) is { } address
        && api.Flags.GetValueOrDefault("tls-cert-file") is { } path
        && machine.Description.Certificates.FirstOrDefault(certificate => certificate.Path == path) is { } certificate
        && !certificate.Names.Contains(address)
            ? address
            : null;

    private static IEnumerable<Gap> Kubelet(AdoptedMachine machine, FoundProgram kubelet)
    {
        var seemsOpen = kubelet.Flags.GetValueOrDefault("anonymous-auth") == "true"
            || kubelet.Flags.GetValueOrDefault("authorization-mode") == "AlwaysAllow";
        if (machine.Answers.KubeletAnswersAnyone ?? seemsOpen)
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                "kubelet lets anyone run commands in pods: give it --client-ca-file and kube-apiserver --kubelet-client-certificate, then turn "
                + "--anonymous-auth off and set authorization to Webhook");
        }
    }
}
