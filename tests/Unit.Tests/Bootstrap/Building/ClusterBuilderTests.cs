using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Keys;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class ClusterBuilderTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public async Task Machines_get_everything_and_a_second_time_nothing()
    {
        var built = await _cluster.Apply();
        var again = await _cluster.Apply();

        Assert.Equal(
            [
                "daytwo-pod-routes.service", "etcd.service", "kube-apiserver.service", "kube-controller-manager.service", "kube-scheduler.service",
                "daytwo-agent.service",
            ],
            _cluster["c1"].Services.Started);
        Assert.Equal(["haproxy.service", "daytwo-agent.service"], _cluster["lb"].Services.Started);
        Assert.Equal(0, _cluster.Turns);
        Assert.Equal(6, built.Done.Count(plan => plan.Changes.Count > 0));
        Assert.All(again.Done, plan => Assert.Empty(plan.Changes));
        Assert.All(await _cluster.Plan(), plan => Assert.Empty(plan.Changes));
    }

    [Fact]
    public async Task Other_service_range_is_refused_before_a_worker_gets_its_name_server()
    {
        await _cluster.Apply();
        var moved = _cluster.Spec with { Network = _cluster.Spec.Network with { Services = "10.96.0.0/24" } };

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => _cluster.Apply(spec: moved));

        Assert.StartsWith("--service-cluster-ip-range of kube-apiserver cannot change", refusal.Message, StringComparison.Ordinal);
        Assert.All(await _cluster.Plan(), plan => Assert.Empty(plan.Changes));
    }

    [Fact]
    public async Task Certificate_whose_file_is_empty_is_issued_again()
    {
        const string path = "/etc/kubernetes/pki/apiserver.pem";
        await _cluster.Apply();
        _cluster["c2"].Write(path, "");

        await _cluster.Apply();

        using var certificate = X509Certificate2.CreateFromPemFile(_cluster["c2"].Files.Locate(path));
        Assert.True(certificate.HasPrivateKey);
    }

    [Fact]
    public async Task Workers_start_after_the_control_plane()
    {
        var early = false;
        _cluster["c2"].Services.OnRestart = () => early |= _cluster["w0"].Services.Started.Count > 0;

        await _cluster.Apply();

        Assert.False(early);
        Assert.Contains("kubelet.service", _cluster["w0"].Services.Started);
    }

    [Fact]
    public async Task Every_certificate_is_signed_by_the_authority_that_all_controllers_share()
    {
        await _cluster.Apply();

        foreach (var (machine, path, authority) in new[]
        {
            ("c0", "/etc/kubernetes/pki/apiserver.pem", KeyPaths.ClusterAuthority),
            ("c2", "/etc/etcd/pki/peer.pem", KeyPaths.EtcdAuthority),
            ("w1", "/etc/kubernetes/pki/kubelet-client.pem", KeyPaths.ClusterAuthority),
        })
        {
            using var certificate = X509Certificate2.CreateFromPem(_cluster[machine].Files.Read(path));
            using var root = X509Certificate2.CreateFromPem(_cluster["c1"].Files.Read(authority));
            using var chain = new X509Chain();
            chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            chain.ChainPolicy.CustomTrustStore.Add(root);
            chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
            Assert.True(chain.Build(certificate), $"{path} of {machine}");
        }

        Assert.False(_cluster["w0"].Files.Exists(KeyPaths.KeyOf(KeyPaths.ClusterAuthority)));
    }

    [Fact]
    public async Task Interrupted_anywhere_it_ends_in_the_same_state()
    {
        // Each run goes on from where the last one was killed.
        var killed = 0;
        foreach (var change in new[] { 0, 1, 2, 3, 5, 8, 13, 21 })
        {
            killed += await Record.ExceptionAsync(() => _cluster.Apply(killedBefore: change)) is KilledException ? 1 : 0;
        }

        await _cluster.Apply();

        Assert.InRange(killed, 3, 8);
        using var other = new TestCluster();
        await other.Apply();
        foreach (var machine in _cluster.Spec.Machines.Select(machine => machine.Name))
        {
            Assert.Equal(other[machine].Tree("/etc"), _cluster[machine].Tree("/etc"));
            Assert.Equal(other[machine].Tree("/usr"), _cluster[machine].Tree("/usr"));
        }

        Assert.All(await _cluster.Plan(), plan => Assert.Empty(plan.Changes));
    }

    [Fact]
    public async Task Running_controllers_restart_one_after_the_other()
    {
        await _cluster.Apply();
        var changed = _cluster.Spec with
        {
            Flags = new Dictionary<string, IReadOnlyDictionary<string, string>> { ["etcd"] = new Dictionary<string, string> { ["quota-backend-bytes"] = "8589934592" } },
        };

        var plans = await _cluster.Plan(changed);
        var done = await _cluster.Apply(spec: changed);

        Assert.Equal(["c0", "c1", "c2"], plans.Where(plan => plan.Disrupts).Select(plan => plan.Host));
        Assert.Equal(["c0", "c1", "c2"], done.Done.TakeLast(3).Select(plan => plan.Host));
        Assert.Equal(1, _cluster.Turns);
        Assert.All(done.Done.TakeLast(3), plan => Assert.Equal(
            ["change /etc/systemd/system/etcd.service", "restart etcd.service"], plan.Changes.Select(change => change.ToString())));
    }

    /// <summary>The spec is from the day the cluster was built; its machines were upgraded since.</summary>
    [Fact]
    public async Task New_machine_gets_the_version_that_the_others_run()
    {
        var small = _cluster.Spec with { Workers = [_cluster.Spec.Workers[0]] };
        await _cluster.Apply(spec: small);
        foreach (var (machine, program) in new[] { ("c0", "/usr/local/bin/kube-apiserver"), ("w0", "/usr/local/bin/kubelet") })
        {
            _cluster[machine].Run(7, Path.GetFileName(program) + ".service", program);
            _cluster[machine].Files.Link(program, _cluster[machine].Files.Locate("/upgraded"));
            _cluster[machine].Write("/upgraded", "#!/bin/sh\necho Kubernetes v1.37.1\n");
            File.SetUnixFileMode(_cluster[machine].Files.Locate("/upgraded"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        await _cluster.Apply();

        Assert.Equal(["kube-proxy v1.37.1", "kubelet v1.37.1"], _cluster.Found.Where(program => program.EndsWith("v1.37.1", StringComparison.Ordinal)).Order());
        Assert.Contains("containerd v2.4.2", _cluster.Found);
    }

    [Fact]
    public async Task New_worker_touches_no_other_machine_and_reaches_all_pods()
    {
        await _cluster.Apply(spec: _cluster.Spec with { Workers = [_cluster.Spec.Workers[0]] });

        var built = await _cluster.Apply();

        Assert.Equal(["w1"], built.Done.Where(plan => plan.Changes.Count > 0).Select(plan => plan.Host));
        Assert.Equal("route replace 10.200.0.0/24 via 10.240.0.20\n", _cluster["w1"].Files.Read("/etc/kubernetes/pod-routes"));
        Assert.Equal("10.200.1.0/24", built.PodRanges["w1"]);
    }

    [Fact]
    public async Task Worker_forgets_the_bridge_and_kube_proxy_once_something_else_does_their_work()
    {
        await _cluster.Apply();
        foreach (var name in new[] { "w0", "w1" })
        {
            await _cluster[name].Services.Disable("kube-proxy.service", CancellationToken.None);
            _cluster[name].Write("/etc/cni/net.d/05-cilium.conflist", "{}");
        }

        var spec = _cluster.Spec with { Network = _cluster.Spec.Network with { Plugin = PodNetwork.None, Proxy = ServiceProxy.None } };
        var built = await _cluster.Apply(spec: spec);

        Assert.Equal(["w0", "w1"], built.Done.Where(plan => plan.Changes.Count > 0).Select(plan => plan.Host));
        Assert.Contains("remove kube-proxy", built.Done.Single(plan => plan.Host == "w0").Changes.Select(change => change.ToString()));
        Assert.DoesNotContain("kube-proxy", _cluster["w0"].Files.Read("/var/lib/daytwo/host.json"), StringComparison.Ordinal);
        Assert.DoesNotContain(
            _cluster["w0"].Tree("/etc").Concat(_cluster["w0"].Tree("/usr/local/bin")),
            file => file.Contains("kube-proxy", StringComparison.Ordinal) || file.Contains("bridge", StringComparison.Ordinal));
        Assert.All(await _cluster.Plan(spec), plan => Assert.Empty(plan.Changes));
    }

    /// <summary>Otherwise its pods would have addresses that belong to another worker.</summary>
    [Fact]
    public async Task Worker_keeps_the_addresses_of_its_pods_when_another_one_leaves()
    {
        await _cluster.Apply();

        var plans = await _cluster.Plan(_cluster.Spec with { Workers = [_cluster.Spec.Workers[1]] });

        Assert.All(plans, plan => Assert.Empty(plan.Changes));
        Assert.Contains("10.200.1.0/24", _cluster["w1"].Files.Read("/etc/cni/net.d/10-bridge.conflist"), StringComparison.Ordinal);
    }

    /// <summary>Only the agent, which finds the authority where whoever built the cluster put it.</summary>
    [Fact]
    public async Task Machines_of_an_adopted_cluster_get_an_agent_and_nothing_else()
    {
        using var authority = CertificateAuthority.Create("KTHW", DateTimeOffset.UtcNow, TimeSpan.FromDays(100));
        foreach (var name in new[] { "c0", "c1", "c2" })
        {
            _cluster[name].Write("/var/lib/kubernetes/ca.pem", authority.CertificatePem);
            _cluster[name].Write("/var/lib/kubernetes/ca-key.pem", authority.ExportKeyPem());
            _cluster[name].Run(
                7, "kube-controller-manager.service", "/usr/local/bin/kube-controller-manager", "--cluster-signing-cert-file=/var/lib/kubernetes/ca.pem");
            _cluster[name].Run(8, "etcd.service", "/usr/local/bin/etcd", "--trusted-ca-file=/var/lib/kubernetes/ca.pem");
        }

        var adopted = _cluster.Spec with { Adopted = true };
        var before = _cluster["c1"].Tree("/etc");

        await _cluster.Apply(spec: adopted);

        Assert.All(_cluster.Spec.Machines, machine => Assert.Equal(["daytwo-agent.service"], _cluster[machine.Name].Services.Started));
        Assert.Equal(["/etc/systemd/system/daytwo-agent.service UserRead, UserWrite, GroupRead, OtherRead"], _cluster["c1"].Tree("/etc").Except(before).Select(Readable));
        using var certificate = X509Certificate2.CreateFromPem(_cluster["w1"].Files.Read("/var/lib/daytwo/agent.pem"));
        Assert.Equal(("O=daytwo:hosts, CN=daytwo:host:w1", "CN=KTHW"), (certificate.Subject, certificate.Issuer));
        Assert.All(await _cluster.Plan(adopted), plan => Assert.Empty(plan.Changes));

        static string Readable(string line) => line.Replace("OtherRead, GroupRead, UserWrite, UserRead", "UserRead, UserWrite, GroupRead, OtherRead", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Machines_that_do_not_answer_are_all_named_and_nothing_is_written()
    {
        _cluster.Unreachable.UnionWith(["c1", "w0"]);

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => _cluster.Apply());

        Assert.Equal(
            """
            c1: the connection was lost: ssh: connect to host 10.240.0.11 port 22: No route to host
            w0: the connection was lost: ssh: connect to host 10.240.0.20 port 22: No route to host
            """,
            refused.Message);
        Assert.Empty(_cluster["c0"].Tree("/etc/kubernetes"));
    }

    [Fact]
    public async Task Controllers_of_different_clusters_are_refused()
    {
        using var other = new TestCluster();
        await other.Apply();
        await _cluster.Apply();
        foreach (var path in other["c2"].Tree("/etc/kubernetes").Select(line => line.Split(' ')[0]))
        {
            _cluster["c2"].Write(path, other["c2"].Files.Read(path)!);
        }

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => _cluster.Plan());

        Assert.StartsWith("c0, c1, c2 belong to different clusters", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _cluster.Dispose();
}
