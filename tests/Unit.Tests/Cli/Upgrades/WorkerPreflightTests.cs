using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Pools;
using Daytwo.Cli.Upgrades;

namespace Daytwo.Unit.Tests.Cli.Upgrades;

/// <summary>What upgrades and pools say of a cluster that has nothing of Daytwo yet.</summary>
public sealed class WorkerPreflightTests
{
    private const string Text = """
        name: prod
        adopted: true
        balancer: {name: c0, address: 10.0.0.10}
        controllers: [{name: c0, address: 10.0.0.10}]
        workers: [{name: w0, address: 10.0.0.20}]

        """;

    private static readonly AdoptedMachine Controller = Machine("c0", Program("kube-apiserver"));
    private static readonly AdoptedMachine Worker = Machine("w0", Program("kubelet"));

    [Fact]
    public void Only_what_blocks_every_release_is_an_obstacle_to_upgrades()
    {
        var (kubelet, containerd) = (Program("kubelet") with { Fixed = "a snap" }, Program("containerd") with { Fixed = "a snap" });

        Assert.Empty(Of(Worker));
        Assert.Equal([Blocker.On("w0", "kubelet cannot be upgraded: a snap")], Of(Machine("w0", kubelet, containerd)));
        Assert.Equal("w0", Assert.Single(Of(Machine("w0", Program("kubelet") with { Version = "1.32.0" }))).Subject);
        var stopped = Assert.Single(Of(Machine("w0")));
        Assert.Equal("w0", stopped.Subject);
        Assert.StartsWith("kubelet does not run", stopped.Message, StringComparison.Ordinal);
        Assert.Equal("w0", Assert.Single(Of(Worker with { Facts = Worker.Facts with { FreeBytes = 1 << 20 } })).Subject);

        static IEnumerable<Blocker> Of(AdoptedMachine worker) => UpgradePreflight.Obstacles(Spec(), [Controller, worker]);
    }

    [Theory]
    [InlineData("config.clusterDNS", "10.32.0.2"), InlineData("cluster-domain", "prod.local"), InlineData("secure-port", "8443")]
    public void Pools_work_after_the_line_of_the_remedy_is_in_the_spec(string flag, string value)
    {
        AdoptedMachine[] machines = [Machine("c0", Program("kube-apiserver", flag, value)), Machine("w0", Program("kubelet", flag, value))];

        var obstacle = Assert.Single(PoolPreflight.Obstacles(Spec(), machines));

        Assert.Empty(PoolPreflight.Obstacles(Spec(obstacle.Message.Split('\'')[1]), machines));
    }

    [Fact]
    public void Pools_of_a_release_without_nftables_need_another_mode()
    {
        AdoptedMachine[] machines =
        [
            Machine("c0", Program("kube-apiserver") with { Version = "1.30.3" }), Machine("w0", Program("kubelet"), Program("kube-proxy")),
        ];

        var obstacle = Assert.Single(PoolPreflight.Obstacles(Spec(), machines));

        Assert.Empty(PoolPreflight.Obstacles(Spec(obstacle.Message.Split('\'')[1]), machines));
    }

    [Fact]
    public void Bridge_does_not_fit_another_pod_network_nor_ranges_that_others_hand_out()
    {
        AdoptedMachine[][] clusters =
        [
            [Controller, Worker with { Description = Worker.Description with { PodNetwork = "10-calico.conflist" } }],
            [Machine("c0", Program("kube-apiserver"), Program("kube-controller-manager", "allocate-node-cidrs", "true")), Worker],
        ];

        Assert.All(clusters, machines => Assert.Single(PoolPreflight.Obstacles(Spec(), machines)));
        Assert.All(clusters, machines => Assert.Empty(PoolPreflight.Obstacles(Spec("network: {plugin: none}"), machines)));
    }

    [Theory]
    [InlineData("api: https://127.0.0.1:6443", "nothing listens at")]
    [InlineData("network: {pods: '10.200.0.0/16,fd00::/56'}", "network.pods")]
    [InlineData("network: {services: '10.32.0.0/24,fd01::/112'}", "network.services")]
    public void Spec_that_a_new_worker_cannot_use_is_named(string line, string obstacle) =>
        Assert.StartsWith(
            obstacle, Assert.Single(PoolPreflight.Obstacles(Spec(line), [Controller, Worker])).Message, StringComparison.Ordinal);

    private static ClusterSpec Spec(string line = "") => SpecReader.Read(Text + line, "cluster.yaml");

    private static FoundProgram Program(string name, string flag = "v", string value = "2") =>
        new(name, $"my-{name}.service", "1.36.3", new Dictionary<string, string> { [flag] = value });

    private static AdoptedMachine Machine(string name, params FoundProgram[] programs) => new(
        Spec().Machine(name),
        new HostFacts
        {
            HostName = name,
            MachineId = name,
            OperatingSystem = "Ubuntu 24.04 LTS",
            Kernel = "6.8.0",
            Architecture = "x64",
            Time = new DateTimeOffset(2026, 5, 1, 12, 0, 0, TimeSpan.Zero),
            Cgroups = 2,
            FreeBytes = 50L << 30,
            Tools = [],
            Ports = [],
            Services = [],
            Resolver = "/etc/resolv.conf",
        },
        new HostDescription { Programs = programs });
}
