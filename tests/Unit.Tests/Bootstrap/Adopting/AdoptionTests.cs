using Daytwo.AgentApi.Description;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using static Daytwo.Unit.Tests.Bootstrap.Adopting.Described;

namespace Daytwo.Unit.Tests.Bootstrap.Adopting;

public sealed class AdoptionTests
{
    /// <summary>As people build it from the usual guides.</summary>
    private readonly AdoptedMachine[] _machines =
    [
        Machine("lb", "10.0.0.5", Program("haproxy", "config.httpchk=false")),
        Machine(
            "controller-0",
            "10.0.0.10",
            Program("etcd", "client-cert-auth=true", "listen-client-urls=https://10.0.0.10:2379", "initial-cluster=controller-0=https://10.0.0.10:2380"),
            Program("kube-apiserver", "etcd-servers=https://10.0.0.10:2379,https://10.0.0.11:2379", "service-cluster-ip-range=10.32.0.0/24", "audit-policy-file=/etc/audit.yaml"),
            Program("kube-controller-manager", "cluster-name=kubernetes", "cluster-cidr=10.200.0.0/16")),
        Machine("worker-0", "10.0.0.20", Program("kubelet"), Program("containerd") with { Version = "2.1.0" }, Program("kube-proxy")),
    ];

    [Fact]
    public void Spec_describes_what_runs()
    {
        var spec = Adoption.Decide(_machines, Now).Spec;

        Assert.True(spec.Adopted);
        Assert.Equal("kubernetes", spec.Name);
        Assert.Equal(("v1.36.1", "v1.36.1", "v2.1.0"), (spec.Versions.Kubernetes, spec.Versions.Etcd, spec.Versions.Containerd));
        Assert.Equal(("10.200.0.0/16", "10.32.0.0/24"), (spec.Network.Pods, spec.Network.Services));
        Assert.Equal(["lb", "controller-0", "worker-0"], spec.Machines.Select(machine => machine.Name));
    }

    [Theory]
    [InlineData("https://10.0.0.5:6443", null)]
    [InlineData("https://api.example.com:8443", "https://api.example.com:8443")]
    public void Spec_says_where_the_api_is_when_it_is_not_the_balancer(string server, string? expected)
    {
        _machines[2] = _machines[2] with
        {
            Description = _machines[2].Description with { Kubeconfigs = [new FoundKubeconfig("/etc/kubelet.kubeconfig", server, Embedded: false)] },
        };

        Assert.Equal(expected, Adoption.Decide(_machines, Now).Spec.Api);
    }

    [Theory]
    [InlineData("05-cilium.conflist", false, PodNetwork.None, ServiceProxy.None)]
    [InlineData("05-cilium.conflist", true, PodNetwork.None, ServiceProxy.KubeProxy)]
    [InlineData("10-bridge.conf", false, PodNetwork.Bridge, ServiceProxy.KubeProxy)]
    [InlineData(null, false, PodNetwork.Bridge, ServiceProxy.KubeProxy)]
    public void Network_that_replaced_kube_proxy_is_recognised(string? network, bool inPod, PodNetwork plugin, ServiceProxy proxy)
    {
        var worker = Machine("worker-0", "10.0.0.20", Program("kubelet"), Program("containerd"));
        worker = worker with { Description = worker.Description with { PodNetwork = network } };
        _machines[2] = inPod ? InPods(worker, "kube-proxy") : worker;

        var found = Adoption.Decide(_machines, Now).Spec.Network;

        Assert.Equal((plugin, proxy), (found.Plugin, found.Proxy));
        Assert.Equal(("10.200.0.0/16", "10.32.0.0/24"), (found.Pods, found.Services));
    }

    [Theory]
    [InlineData("10-mynet.conf", "bridge", PodNetwork.Bridge)]
    [InlineData("10-kuberouter.conflist", "bridge", PodNetwork.None)]
    [InlineData("10-mynet.conf", "terway", PodNetwork.None)]
    public void Plain_bridge_is_recognised_in_a_file_of_any_name(string file, string plugin, PodNetwork expected)
    {
        _machines[2] = _machines[2] with
        {
            Description = _machines[2].Description with { PodNetwork = file, PodNetworkPlugins = [plugin] },
        };

        Assert.Equal(expected, Adoption.Decide(_machines, Now).Spec.Network.Plugin);
    }

    [Theory]
    [InlineData("/ca.pem", "", true), InlineData("/ca.pem", "aggregator", false), InlineData("/proxy.pem", "", false)]
    public void Front_proxy_with_the_clusters_authority_must_be_named(string authority, string names, bool isOpen)
    {
        var api = Program(
            "kube-apiserver", "client-ca-file=/ca.pem", "requestheader-username-headers=X-Remote-User",
            "requestheader-client-ca-file=" + authority, "requestheader-allowed-names=" + names);
        var machine = With(Machine("c0", "10.0.0.10", api), Certificate("/ca.pem") with { Fingerprint = "a" }, Certificate("/proxy.pem"));

        var gaps = Adoption.Decide([machine], Now).Gaps;

        Assert.Equal(isOpen, gaps.Any(gap => gap.Text.Contains("can act as any user", StringComparison.Ordinal)));
    }

    [Fact]
    public void Kube_proxy_on_a_worker_is_no_replacement()
    {
        _machines[2] = _machines[2] with { Description = _machines[2].Description with { PodNetwork = "10-calico.conflist" } };

        Assert.Equal(ServiceProxy.KubeProxy, Adoption.Decide(_machines, Now).Spec.Network.Proxy);
    }

    [Fact]
    public void Machines_are_called_as_their_nodes_and_never_alike()
    {
        AdoptedMachine[] machines =
        [
            Machine("ControlPlane-0", "10.0.0.10", Program("kube-apiserver")),
            Machine("localhost", "10.0.0.20", Program("kubelet", "hostname-override=node-a")),
            Machine("localhost", "10.0.0.21", Program("kubelet")),
            Machine("localhost", "10.0.0.22", Program("kubelet")),
        ];

        Assert.Equal(
            ["controlplane-0", "node-a", "localhost-10-0-0-21", "localhost-10-0-0-22"],
            Adoption.Decide(machines, Now).Spec.Machines.Select(machine => machine.Name));
    }

    [Fact]
    public void Gaps_are_listed_the_worst_first_with_what_to_do()
    {
        var gaps = Adoption.Decide(_machines, Now).Gaps;

        Assert.Equal(
            [
                "Critical controller-0 kube-apiserver cannot reach webhooks and aggregated APIs",
                "Warning controller-0 kube-apiserver uses etcd members of other machines (--etcd-servers)",
                "Warning controller-0 Secrets are stored in etcd as plain text",
                "Warning controller-0 kube-apiserver accepts any kubelet's certificate for logs and exec",
                "Warning lb HAProxy only checks that apiservers accept connections",
            ],
            gaps.Select(gap => $"{gap.Severity} {gap.Machine} {gap.Text.Split([',', ':'], 2)[0]}"));
    }

    [Fact]
    public void What_several_machines_lack_is_one_gap()
    {
        AdoptedMachine[] machines = [.. new[] { "c0", "c1" }.Select(name => Machine(name, "10.0.0.1" + name[1], Program("kube-apiserver", "audit-policy-file=/a")))];

        Assert.Contains(
            "c0, c1: Secrets are stored in etcd as plain text",
            Adoption.Decide(machines, Now).Gaps.Select(gap => $"{gap.Machine}: {gap.Text.Split(',')[0]}"));
    }

    [Fact]
    public void Address_of_the_api_for_pods_is_missed_in_its_certificate()
    {
        var controller = Machine("server", "10.0.0.10", Program("kube-apiserver", "tls-cert-file=/pki/api.crt"));

        Assert.Contains("lacks 10.0.0.1,", Missing("10.32.0.1"), StringComparison.Ordinal);
        Assert.Equal("", Missing("10.0.0.1"));

        string Missing(string address) => string.Concat(Adoption.Decide([With(controller, Certificate("/pki/api.crt", address))], Now).Gaps
            .Where(gap => gap.Text.StartsWith("the certificate of kube-apiserver", StringComparison.Ordinal))
            .Select(gap => gap.Text));
    }

    [Fact]
    public void Haproxy_without_timeouts_is_told_which()
    {
        _machines[0] = Machine("lb", "10.0.0.5", Program("haproxy", "config.httpchk=true", "config.timeouts=connect"));

        Assert.Contains(Adoption.Decide(_machines, Now).Gaps, gap => gap.Text.EndsWith("write \"timeout client 1h\", \"timeout server 1h\" into \"defaults\"", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("false", 2, true)]
    [InlineData("true", 2, false)]
    [InlineData("false", 1, false)]
    public void Haproxy_that_cuts_no_connections_is_a_gap_where_there_is_another_apiserver(string cuts, int apiservers, bool isGap)
    {
        AdoptedMachine[] machines =
        [
            Machine("lb", "10.0.0.5", Program("haproxy", "config.shutdown-sessions=" + cuts)),
            .. Enumerable.Range(0, apiservers).Select(i => Machine($"c{i}", $"10.0.0.1{i}", Program("kube-apiserver"))),
        ];

        var gaps = Adoption.Decide(machines, Now).Gaps;

        Assert.Equal(isGap, gaps.Any(gap => gap.Text.Contains("Nodes go NotReady", StringComparison.Ordinal)));
    }

    [Fact]
    public void Machine_that_ssh_knows_by_a_name_gets_the_address_that_others_use()
    {
        var controller = Machine("server", "my_alias", Program("kube-apiserver", "advertise-address=10.0.0.10"), Program("kube-controller-manager", "cluster-cidr=10.200.0.0/16"));
        controller = controller with { Facts = controller.Facts with { Addresses = ["127.0.0.1", "172.17.0.1", "10.0.0.10"] } };
        var worker = Machine("node-0", "node-0", Program("kubelet"));
        worker = worker with { Facts = worker.Facts with { Addresses = ["10.200.0.1", "10.0.0.20", "127.0.0.1"] } };

        Assert.Equal(
            [("server", "10.0.0.10", "my_alias"), ("node-0", "10.0.0.20", "node-0")],
            Adoption.Decide([controller, worker], Now).Spec.Machines.Select(machine => (machine.Name, machine.Address, machine.Ssh)));
    }

    [Fact]
    public void Public_address_is_only_for_ssh()
    {
        AdoptedMachine[] machines =
        [
            Machine("c0", "203.0.113.10", Program("kube-apiserver", "advertise-address=10.8.0.10")).At("203.0.113.10", "10.8.0.10"),
            Machine("vpn", "203.0.113.20", Program("kubelet")).At("203.0.113.20", "172.17.0.1", "10.8.0.20"),
            Machine("nat", "203.0.113.21", Program("kubelet")).At("172.17.0.1", "10.8.1.21"),
            Machine("routed", "192.168.1.22", Program("kubelet")).At("172.17.0.1", "192.168.1.22"),
        ];

        Assert.Equal(
            [("10.8.0.10", "203.0.113.10"), ("10.8.0.20", "203.0.113.20"), ("10.8.1.21", "203.0.113.21"), ("192.168.1.22", null)],
            Adoption.Decide(machines, Now).Spec.Machines.Select(machine => (machine.Address, machine.Ssh)));
    }

    [Fact]
    public void Further_names_in_the_certificate_of_a_worker_are_written_down()
    {
        _machines[2] = With(
            _machines[2],
            Certificate("/pki/kubelet.crt", "worker-0", "W0.example.com", "127.0.0.1", "10.0.0.20", "192.168.1.20", "*.example.com") with { Key = "/pki/kubelet.key", Programs = ["kubelet"] });

        Assert.Equal(["w0.example.com", "192.168.1.20"], Adoption.Decide(_machines, Now).Spec.Workers.Single().Names);
    }

    [Fact]
    public void Certificates_that_end_soon_come_first()
    {
        _machines[2] = _machines[2] with
        {
            Description = _machines[2].Description with
            {
                Certificates = [new FoundCertificate("/pki/kubelet.pem", "CN=system:node:worker-0", "CN=ca", Now.AddDays(-1))],
                Kubeconfigs = [new FoundKubeconfig("/etc/kubelet.kubeconfig", "https://10.0.0.5:6443", Embedded: true)],
            },
        };

        var gaps = Adoption.Decide(_machines, Now).Gaps;

        Assert.Equal("/pki/kubelet.pem (CN=system:node:worker-0) expired on 2026-04-30: renew it", gaps[0].Text);
        Assert.Contains(gaps, gap => gap.Text.StartsWith("/etc/kubelet.kubeconfig has its certificate embedded", StringComparison.Ordinal));
    }

    [Fact]
    public void Programs_in_pods_are_named_and_left_alone()
    {
        _machines[1] = InPods(_machines[1], "kube-proxy");
        _machines[2] = InPods(_machines[2], "haproxy", "etcd", "kube-scheduler");

        var adopted = Adoption.Decide(_machines, Now);

        Assert.Equal("lb", adopted.Spec.Balancer.Name);
        Assert.Equal(
            [
                "Warning worker-0: runs kube-scheduler in a pod: Daytwo can neither restart nor upgrade a control plane there. Run it as systemd services or static pods",
                "Notice controller-0: runs kube-proxy in a pod; Daytwo leaves it alone",
                "Notice worker-0: runs haproxy and etcd in pods; Daytwo leaves them alone",
            ],
            adopted.Gaps.Select(gap => $"{gap.Severity} {gap.Machine}: {gap.Text}").Where(text => text.Contains(" in a pod", StringComparison.Ordinal) || text.Contains(" in pods", StringComparison.Ordinal)));
        Assert.DoesNotContain(adopted.Gaps, gap => gap.Text.Contains("no kube-proxy runs next to it", StringComparison.Ordinal));
    }

    [Fact]
    public void Etcd_on_machines_of_its_own_is_a_part_of_the_spec()
    {
        AdoptedMachine[] machines =
        [
            Machine("c0", "10.0.0.10", Program("kube-apiserver", "etcd-servers=https://10.0.0.30:2379")),
            Machine("e0", "10.0.0.30", Program("etcd", "client-cert-auth=true")),
        ];

        var adopted = Adoption.Decide(machines, Now);
        var alone = Adoption.Decide(machines[..1], Now);

        Assert.Equal(["c0", "e0"], adopted.Spec.Machines.Select(machine => machine.Name));
        Assert.Equal("e0", Assert.Single(adopted.Spec.Etcd!).Name);
        Assert.Contains(adopted.Gaps, gap => gap.Machine == "e0" && gap.Text.Contains("runs etcd on a machine of its own", StringComparison.Ordinal));
        Assert.Null(alone.Spec.Etcd);
        Assert.Contains(alone.Gaps, gap => gap.Text.Contains("on 10.0.0.30, which is none of these machines", StringComparison.Ordinal));
    }

    [Fact]
    public void Kubelet_that_only_runs_the_static_pod_of_etcd_makes_no_worker()
    {
        var controller = Machine("c0", "10.0.0.10", Program("kube-apiserver", "etcd-servers=https://10.0.0.30:2379"));
        var member = Machine("e0", "10.0.0.30", Program("etcd"), Program("kubelet", "config.staticPodPath=/etc/kubernetes/manifests"));

        var spec = Adoption.Decide([controller, member], Now).Spec;

        Assert.Empty(spec.Workers);
        Assert.Equal("e0", Assert.Single(spec.Etcd!).Name);
    }

    [Fact]
    public void Machine_sees_the_critical_gaps_of_its_own_settings_as_adoption_does()
    {
        var listed = Adoption.Decide(_machines, Now).Gaps.Where(gap => gap.Severity == GapSeverity.Critical).Select(gap => gap.Text);

        var own = _machines.SelectMany(machine => Gaps.OfOwnMachine(machine.Facts, machine.Description)).Distinct();

        Assert.NotEmpty(listed);
        Assert.Equal(listed.Order(StringComparer.Ordinal), own.Order(StringComparer.Ordinal));
    }

    /// <summary>An application may have one.</summary>
    [Fact]
    public void Etcd_that_no_apiserver_uses_is_not_the_clusters()
    {
        _machines[2] = _machines[2] with { Description = new HostDescription { Programs = [Program("kubelet"), Program("etcd", "client-cert-auth=true")] } };

        Assert.Null(Adoption.Decide(_machines, Now).Spec.Etcd);
    }

    [Fact]
    public void Control_plane_in_other_containers_is_refused() => Assert.Equal(
        "worker-0 runs kube-apiserver in a container that is no static pod of its kubelet, so Daytwo cannot look after its machines. "
        + "Backups and admission rules work without them: see docs/guides/install.md",
        Assert.Throws<BootstrapException>(() => Adoption.Decide([InPods(_machines[2], "kube-apiserver", "etcd")], Now)).Message);

    [Fact]
    public void Control_plane_machine_whose_kubelet_is_disabled_is_not_left_out()
    {
        var idle = Machine("c9", "10.0.0.19");
        idle = idle with { Description = idle.Description with { HasManifestWithoutKubelet = true } };

        var refusal = Assert.Throws<BootstrapException>(() => Adoption.Decide([.. _machines, idle], Now));

        Assert.StartsWith("c9: has a static pod for kube-apiserver, but kubelet is stopped", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>kubeadm lists only the members that were there when a machine joined.</summary>
    [Theory]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void Members_of_etcd_that_joined_later_count(int members, bool isEven)
    {
        var etcd = Program("etcd", "initial-cluster=c0=https://10.0.0.10:2380,c1=https://10.0.0.11:2380");
        AdoptedMachine[] machines = [.. Enumerable.Range(0, members).Select(i => Machine($"c{i}", $"10.0.0.1{i}", etcd))];

        var gaps = EtcdGaps.Of(machines[1], etcd, machines);

        Assert.Equal(isEven, gaps.Any(gap => gap.Text.Contains("tolerates no more", StringComparison.Ordinal)));
    }

    [Fact]
    public void Machines_without_a_controller_are_refused() => Assert.Equal(
        "none of these machines runs kube-apiserver as a service or a static pod; name all control plane machines",
        Assert.Throws<BootstrapException>(() => Adoption.Decide([_machines[2]], Now)).Message);

    private static AdoptedMachine With(AdoptedMachine machine, params FoundCertificate[] certificates) =>
        machine with { Description = machine.Description with { Certificates = certificates } };

    private static FoundCertificate Certificate(string path, params string[] names) => new(path, "CN=x", "CN=ca", Now.AddYears(1)) { Names = names };

    private static AdoptedMachine InPods(AdoptedMachine machine, params string[] programs) =>
        machine with { Description = machine.Description with { ProgramsInContainers = programs } };
}
