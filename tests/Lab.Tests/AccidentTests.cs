namespace Daytwo.Lab.Tests;

/// <summary>Ordinary accidents, one after the other in one lab.</summary>
/// <remarks>A wrong clock is not among them, because the machines of a lab share one.</remarks>
[Trait("tier", "long")]
public sealed class AccidentTests(AccidentTests.OwnLab lab) : IClassFixture<AccidentTests.OwnLab>
{
    internal static readonly Dictionary<string, Accident> Table = new(StringComparer.Ordinal)
    {
        ["etcd stopped"] = Accident.Stopped("c1", "etcd"),
        ["etcd frozen"] = Accident.Frozen("c0", "etcd"),
        ["etcd crashing"] = Accident.Crashing("c2", "etcd"),
        ["kube-apiserver stopped"] = Accident.Stopped("c0", "kube-apiserver"),
        ["kube-apiserver frozen"] = Accident.Frozen("c2", "kube-apiserver"),
        ["kube-apiserver crashing"] = Accident.Crashing("c1", "kube-apiserver"),
        ["kube-controller-manager stopped"] = Accident.Stopped("c2", "kube-controller-manager"),
        ["kube-controller-manager frozen"] = Accident.Frozen("c1", "kube-controller-manager"),
        ["kube-controller-manager crashing"] = Accident.Crashing("c0", "kube-controller-manager"),
        ["kube-scheduler stopped"] = Accident.Stopped("c1", "kube-scheduler"),
        ["kube-scheduler frozen"] = Accident.Frozen("c0", "kube-scheduler"),
        ["kube-scheduler crashing"] = Accident.Crashing("c2", "kube-scheduler"),
        ["kube-scheduler with a wrong address of the API"] = Accident.LostScheduler("c1"),
        ["containerd stopped"] = Accident.Stopped("w0", "containerd"),
        ["containerd frozen"] = Accident.Frozen("w1", "containerd"),
        ["containerd crashing"] = Accident.Crashing("w0", "containerd"),
        ["kubelet stopped"] = Accident.Stopped("w1", "kubelet"),
        ["kubelet frozen"] = Accident.Frozen("w0", "kubelet"),
        ["kubelet crashing"] = Accident.Crashing("w1", "kubelet"),
        ["kube-proxy stopped"] = Accident.Stopped("w0", "kube-proxy"),
        ["kube-proxy frozen"] = Accident.Frozen("w1", "kube-proxy"),
        ["kube-proxy crashing"] = Accident.Crashing("w0", "kube-proxy"),
        ["haproxy stopped"] = Accident.Stopped("lb", "haproxy") with { TakesApiDown = true },
        ["haproxy frozen"] = Accident.Frozen("lb", "haproxy") with { TakesApiDown = true },
        ["haproxy crashing"] = Accident.Crashing("lb", "haproxy") with { TakesApiDown = true },
        ["agent stopped"] = Accident.OfAgent(Accident.Stopped("c2", "daytwo-agent")),
        ["agent frozen"] = Accident.OfAgent(Accident.Frozen("w0", "daytwo-agent")),
        ["agent crashing"] = Accident.OfAgent(Accident.Crashing("lb", "daytwo-agent")) with { Command = Printed.NeedsTheMachine },
        ["controller off"] = Accident.Off("c1"),
        ["worker off"] = Accident.Off("w1"),
        ["balancer off"] = Accident.Off("lb") with { TakesApiDown = true },
        ["controller cut off from its peers"] = Accident.CutOff("c0", "etcd runs, but is cut off", "10.240.0.11", "10.240.0.12"),
        ["worker cut off from the balancer"] = Accident.CutOff("w0", "cut off", "10.240.0.5"),
        ["apiserver cut off from the balancer"] =
            Accident.Firewall("c1", "does not reach it", "ip saddr 10.240.0.5 tcp dport 6443", "ip daddr 10.240.0.5 tcp sport 6443"),
        ["haproxy masked"] = Accident.Masked("lb", "haproxy") with { TakesApiDown = true },
        ["haproxy misspelt"] = Accident.MisspeltBalancer(),
        ["disk of containerd read-only"] = Accident.ReadOnly("w1", "/var/lib/containerd"),
        ["runc missing"] = Accident.Missing("w0", "/usr/sbin/runc"),
        ["key missing"] = Accident.Missing("c2", "/etc/kubernetes/pki/apiserver.pem"),
        ["disk of etcd full"] = Accident.FullEtcdDisk("c2"),
        ["all workers cordoned"] = Accident.Cordoned("w0 w1"),
        ["no operator"] = Accident.NoOperator(),
        ["store away"] = Accident.StoreAway(),
        ["store refusing"] = Accident.StoreRefusing(),
    };

    public static TheoryData<string> Names => [.. Table.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Status_names_the_cause_and_is_well_after_the_repair(string accident) => new AccidentTrial(lab).Run(Table[accident]);

    [Fact]
    public Task Planned_restarts_are_no_fault() => new AccidentTrial(lab).StaysWell(
        """
        daytwo restart c0 etcd
        daytwo restart c1 kube-apiserver
        daytwo restart c2 kube-controller-manager
        daytwo restart w0 containerd
        daytwo restart w1 kubelet
        """);

    public sealed class OwnLab() : TestLab("h");
}
