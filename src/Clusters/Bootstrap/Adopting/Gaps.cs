using Daytwo.Hosts.Description;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>What clusters built by hand often lack.</summary>
internal static class Gaps
{
    private static readonly TimeSpan Soon = TimeSpan.FromDays(30);

    private static readonly string[] ControlPlane = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

    public static IEnumerable<Gap> Of(IReadOnlyList<AdoptedMachine> machines, AdoptedMachine? balancer, DateTimeOffset now) =>
    [
        .. machines.SelectMany(machine => Certificates(machine, now)),
        .. machines.SelectMany(machine => machine["etcd"] is { } etcd ? EtcdGaps.Of(machine, etcd, machines) : []),
        .. machines.SelectMany(machine => machine["kube-apiserver"] is { } api ? ApiServer(machine, api) : []),
        .. machines.SelectMany(machine => machine["kubelet"] is { } kubelet ? Kubelet(machine, kubelet) : []),
        .. machines.SelectMany(Pods),
        .. Balancer(machines, balancer),
    ];

    private static IEnumerable<Gap> Certificates(AdoptedMachine machine, DateTimeOffset now)
    {
        foreach (var damaged in machine.Description.Damaged)
        {
            yield return new Gap(GapSeverity.Critical, machine.Spec.Name, $"{damaged}. The program that uses it will not start again");
        }

        foreach (var certificate in machine.Description.Certificates.Where(certificate => certificate.NotAfter < now + Soon))
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                $"{certificate.Path} ({certificate.Subject}) {(certificate.NotAfter < now ? "expired" : "expires")} on {certificate.NotAfter:yyyy-MM-dd}: renew it");
        }

        foreach (var kubeconfig in machine.Description.Kubeconfigs.Where(kubeconfig => kubeconfig.Embedded))
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"{kubeconfig.Path} has its certificate embedded: a renewal needs a restart. Name files instead (client-certificate, client-key)");
        }
    }

    private static IEnumerable<Gap> Pods(AdoptedMachine machine)
    {
        var controls = machine.Description.ProgramsInContainers.Where(ControlPlane.Contains).ToArray();
        if (controls.Length > 0)
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"runs {Several(controls)}: Daytwo can neither restart nor upgrade a control plane there. Run it as systemd services");
        }

        var others = machine.Description.ProgramsInContainers.Except(ControlPlane).ToArray();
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

        if (machine.Runs("etcd") && (etcd.Contains(',', StringComparison.Ordinal) || !IsLocal(etcd, machine)))
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                "kube-apiserver uses etcd members of other machines (--etcd-servers): one slow member slows every apiserver. Name only https://127.0.0.1:2379");
        }

        if (!machine.Runs("kube-proxy") && !machine.HasInPod("kube-proxy") && api.Flags.GetValueOrDefault("enable-aggregator-routing") != "true")
        {
            yield return new Gap(
                GapSeverity.Critical, name,
                "kube-apiserver cannot reach webhooks and aggregated APIs, as no kube-proxy runs next to it: set --enable-aggregator-routing=true and add "
                + "routes to pods; see docs/webhooks.md");
        }

        if (!api.Flags.ContainsKey("encryption-provider-config"))
        {
            yield return new Gap(GapSeverity.Warning, name, "Secrets are stored in etcd as plain text, and so in every backup: set --encryption-provider-config");
        }

        if (!api.Flags.ContainsKey("kubelet-certificate-authority"))
        {
            yield return new Gap(
                GapSeverity.Warning, name, "kube-apiserver accepts any kubelet's certificate for logs and exec: set --kubelet-certificate-authority");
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
        if (kubelet.Flags.GetValueOrDefault("anonymous-auth") == "true"
            || kubelet.Flags.GetValueOrDefault("authorization-mode") == "AlwaysAllow")
        {
            yield return new Gap(GapSeverity.Critical, machine.Spec.Name, "kubelet lets anyone run commands in pods: turn --anonymous-auth off and set authorization to Webhook");
        }
    }

    private static IEnumerable<Gap> Balancer(IReadOnlyList<AdoptedMachine> machines, AdoptedMachine? balancer)
    {
        var controllers = machines.Count(machine => machine.Runs("kube-apiserver"));
        if (balancer is null)
        {
            if (controllers > 1)
            {
                yield return new Gap(
                    GapSeverity.Notice, "",
                    "no HAProxy runs as a service of these machines; correct the balancer's name and address in the spec. Check that your "
                    + "load balancer cuts the connections of an apiserver that hangs, or Nodes go NotReady: see docs/availability.md");
            }
        }
        else
        {
            foreach (var gap in HaProxy(balancer.Spec.Name, balancer["haproxy"]!.Flags))
            {
                yield return gap;
            }

            if (controllers > 1 && balancer["haproxy"]!.Flags.GetValueOrDefault("config.shutdown-sessions") == "false")
            {
                yield return new Gap(
                    GapSeverity.Warning, balancer.Spec.Name,
                    "HAProxy leaves kubelets connected to an apiserver that hangs or has lost its etcd member, so their Nodes go NotReady: "
                    + "take the configuration in docs/adopting.md, \"A balancer that cuts connections\"");
            }
        }
    }

    private static IEnumerable<Gap> HaProxy(string name, IReadOnlyDictionary<string, string> flags)
    {
        string[] wanted = ["connect 5s", "client 1h", "server 1h"];
        var missing = wanted.Where(timeout => flags.GetValueOrDefault("config.timeouts")?.Split(',').Contains(timeout.Split(' ')[0]) == false).ToArray();
        if (missing.Length > 0)
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                $"HAProxy never closes connections whose other end is gone: write {string.Join(", ", missing.Select(timeout => $"\"timeout {timeout}\""))} into \"defaults\"");
        }

        if (flags.GetValueOrDefault("config.httpchk") == "false")
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                "HAProxy only checks that apiservers accept connections: one that is starting or ending gets requests. Write \"option httpchk GET /readyz\", and \"check check-ssl verify none\" into each line \"server\"");
        }
    }

    private static bool IsLocal(string endpoint, AdoptedMachine machine) =>
        endpoint.Contains("127.0.0.1", StringComparison.Ordinal)
        || endpoint.Contains("localhost", StringComparison.Ordinal)
        || endpoint.Contains(machine.Spec.Address + ":", StringComparison.Ordinal);
}
