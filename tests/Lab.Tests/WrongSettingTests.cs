using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Lab.Tests;

/// <summary><c>cluster apply</c> gets a mistake in its spec, while clients read and write.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class WrongSettingTests
{
    private const string Files = "cat /etc/systemd/system/*e*.service /etc/containerd/config.toml /var/lib/daytwo/host.json 2>&1 | sha256sum";

    private static readonly string[] Machines = ["c0", "c1", "c2", "w0", "w1"];

    private static readonly (string Program, string Name, string Value)[] Mistakes =
    [
        ("kubelet", "max-podz", "50"),
        ("kubelet", "resolv-conf", "/run/nothing.conf"),
        ("kubelet", "cgroup-root", "/nowhere"),
        ("kubelet", "container-runtime-endpoint", "unix:///run/nothing.sock"),
        ("kubelet", "kubeconfig", "/etc/kubernetes/kube-proxy.kubeconfig"),
        ("kubelet", "address", "127.0.0.1"),
        ("kubelet", "system-reserved", "memory=900Ti"),
        ("kubelet", "max-pods", "1"),
        ("kubelet", "cluster-dns", "127.0.0.9"),
        ("kubelet", "hostname-override", "worker"),
        ("containerd", "pause", "localhost:1/pause:3"),
        ("containerd", "pause", "pause\"3"),
        ("etcd", "data-dir", "/var/lib/elsewhere"),
        ("etcd", "quota-backend-bytes", "8"),
        ("etcd", "election-timeout", "10"),
        ("etcd", "listen-client-urls", "https://127.0.0.1:2379"),
        ("etcd", "peer-trusted-ca-file", "/etc/kubernetes/pki/ca.crt"),
        ("kube-apiserver", "audit-policy-file", "/etc/nothing.yaml"),
        ("kube-apiserver", "disable-admission-plugins", "Nonsense"),
        ("kube-apiserver", "etcd-servers", "https://127.0.0.1:2399"),
        ("kube-apiserver", "client-ca-file", "/etc/kubernetes/pki/front-proxy-ca.crt"),
        ("kube-apiserver", "authorization-mode", "RBAC"),
        ("kube-apiserver", "kubelet-certificate-authority", "/etc/kubernetes/pki/front-proxy-ca.crt"),
        ("kube-apiserver", "api-audiences", "other"),
        ("kube-apiserver", "bind-address", "127.0.0.1"),
        ("kube-apiserver", "etcd-prefix", "/other"),
        ("kube-scheduler", "master", "https://127.0.0.1:6444"),
    ];

    [Fact]
    public async Task Each_touches_one_machine_at_most_is_undone_and_costs_no_request()
    {
        await using var lab = new TestLab("flags");
        await lab.RequireUp();
        (await lab.Kubectl("create", "deployment", "web", "--image=daytwo.dev/lab/pause:1", "--replicas=4")).Good();
        var before = await OnAll(lab, Files);
        await using var load = new ClientLoad(lab.File("kubeconfig"));
        foreach (var mistake in Mistakes)
        {
            var (begun, processes) = (TimeProvider.System.GetTimestamp(), await Processes(lab));

            var applied = await Apply(lab, mistake);

            var seconds = TimeProvider.System.GetElapsedTime(begun).TotalSeconds;
            TestContext.Current.TestOutputHelper!.WriteLine($"{mistake} ended after {seconds:0} s:\n{applied.Error}");
            Assert.Equal(1, applied.Code);
            Assert.DoesNotContain("the rollback has not", applied.Error, StringComparison.Ordinal);
            Assert.Equal(before, await OnAll(lab, Files));
            Assert.InRange(processes.Zip(await Processes(lab)).Count(pair => pair.First != pair.Second), 0, 1);
        }

        (await load.End()).AssertNothingFailed();
        Assert.DoesNotContain("drift", (await lab.Daytwo("cluster", "check", "-f", lab.File("cluster.yaml"))).Output, StringComparison.Ordinal);

        // Nobody is left to watch the change.
        var applying = Apply(lab, ("kubelet", "address", "127.0.0.1"));
        await TestLab.Until(() => lab.Lab("ssh", "w0", "--", "pgrep -f '[-]-address=127'"), _ => true, TimeSpan.FromMinutes(2));
        (await lab.Lab("cut-power", "w0")).Good();
        (await lab.Lab("up", "--bare")).Good();
        Assert.Equal(1, (await applying).Code);
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
        Assert.Equal(before, await OnAll(lab, Files));

        (await Apply(lab, ("kubelet", "max-pods", "50"), ("etcd", "snapshot-count", "9000"), ("kube-apiserver", "event-ttl", "2h"))).Good();
        Assert.Empty(before.Intersect(await OnAll(lab, Files)));
    }

    private static async Task<ProcessResult> Apply(TestLab lab, params (string Program, string Name, string Value)[] settings)
    {
        var spec = YamlReader.ReadAll(await File.ReadAllTextAsync(lab.File("cluster.yaml")), "the spec").Single();
        foreach (var (program, name, value) in settings)
        {
            var section = program == "containerd" ? spec["images"]! : spec["flags"]![program] ??= new JsonObject();
            section[name] = value;
        }

        await File.WriteAllTextAsync(lab.File("changed.yaml"), spec.ToJsonString());
        return await lab.Daytwo("cluster", "apply", "-f", lab.File("changed.yaml"), "--kubeconfig", lab.File("again"));
    }

    private static Task<string[]> Processes(TestLab lab) => OnAll(lab, "systemctl show -p MainPID etcd kube-apiserver kubelet containerd");

    private static Task<string[]> OnAll(TestLab lab, string command) => Task.WhenAll(Machines.Select(machine => lab.Ssh(machine, command)));
}
