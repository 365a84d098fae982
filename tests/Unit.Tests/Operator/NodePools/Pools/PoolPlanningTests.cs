using Daytwo.Cloud;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Pools;
using static Daytwo.Unit.Tests.Operator.NodePools.Pools.PoolScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Pools;

/// <summary>What a pool reckons with: the machines that it can buy, and the load of those that it has.</summary>
public sealed class PoolPlanningTests
{
    [Theory]
    [InlineData(null, null, 8, 110), InlineData(100, "30", 100, 30)]
    public void Pods_get_what_the_kernel_and_kubelet_leave_of_a_machine(int? volume, string? maxPods, int disk, int pods)
    {
        var ec2 = new Ec2Spec { RootVolume = volume is null ? null : new() { GiB = volume.Value } };

        var room = PoolOfferings.Read(Worker("a").Spec.Offerings[0], ec2, maxPods is null ? null : Map($"max-pods={maxPods}")).Allocatable;

        Assert.Equal((1.8, pods), (room["cpu"], room["pods"]));
        Assert.Equal((8192 * 0.925) - 500, room["memory"] / (1 << 20), 0.1);
        Assert.Equal(disk * 0.85, room["ephemeral-storage"] / (1 << 30), 0.01);
    }

    [Theory]
    [InlineData(4, 8, "m7i.2xlarge m7i.xlarge"), InlineData(null, 2, "m7i.large")]
    public void Bounds_on_cores_are_inclusive(int? least, int most, string types) => Assert.Equal(
        types.Split(' '),
        PoolOfferings.Named(new() { Families = ["m7i"], MinCpu = least, MaxCpu = most })
            .Select(type => type.Name).Order(StringComparer.Ordinal));

    [Fact]
    public void Offerings_are_sorted_by_price_and_use_the_roomiest_subnet_of_each_zone_that_has_addresses()
    {
        var choice = new InstanceChoice { Types = ["m7i.large"], Capacity = [CapacityType.OnDemand, CapacityType.Spot] };
        Subnet[] subnets = [new("b1", "b", 1), new("a1", "a", 5), new("a2", "a", 9), new("c1", "c", 0)];

        var offerings = PoolOfferings.Of(Other(General.Spec with { Instances = choice }), subnets, RegionPrices.Estimates, Now);

        Assert.Equal(
            ["Spot a2", "Spot b1", "OnDemand a2", "OnDemand b1"],
            offerings.Select(offering => PoolOfferings.Claimed(offering, subnets)).Select(one => $"{one.Capacity} {one.Subnet}"));
    }

    [Fact]
    public void Labels_of_kubelet_count_unless_the_pool_sets_them() => Assert.Equal(
        Map("a=pool b=2"), KubeletFlags.WithNodeLabels(Map("a=pool"), new Dictionary<string, string> { ["node-labels"] = "a=1, b=2," }));

    [Theory]
    [InlineData("cpu=0.49", "cpu=2 memory=4Gi", true), InlineData("cpu=0.5", "cpu=2 memory=4Gi", false)]
    [InlineData("cpu=0.1 memory=1Gi", "cpu=2 memory=4Gi", false)]
    [InlineData("cpu=0.1", "cpu=2", false), InlineData("cpu=0.1", "cpu=2 memory=0", false)]
    public void Worker_is_underused_if_its_pods_together_request_too_little_of_both_cores_and_memory(
        string each, string room, bool isUnderused)
    {
        var pod = new PlacedPod { Spec = new() { NodeName = "a", Containers = [new() { Resources = new() { Requests = Map(each) } }] } };
        var history = new LoadHistory();

        history.Add(["a"], [NodeOf(Worker("a")) with { Status = new() { Allocatable = Map(room) } }], [pod, pod], 50, Now);

        Assert.Equal((isUnderused, false), (history.UnderusedSince.ContainsKey("a"), history.IdleSince.ContainsKey("a")));
    }

    [Fact]
    public void Idle_time_ignores_DaemonSets_and_begins_anew_after_a_pod()
    {
        var daemon = new PlacedPod
        {
            Metadata = new() { OwnerReferences = [new() { Kind = "DaemonSet", Controller = true }] },
            Spec = new() { NodeName = "a" },
        };
        Node[] nodes = [.. "abc".Select(name => NodeOf(Worker($"{name}")) with { Status = Room("2") })];
        var history = new LoadHistory();

        history.Add(["a", "b"], nodes, [], 50, Now);
        history.Add(["a", "b"], nodes, [daemon, new() { Spec = new() { NodeName = "b" } }], 50, Now.AddMinutes(1));
        history.Add(["a", "b"], nodes, [daemon, new() { Spec = new() { NodeName = "c" } }], 50, Now.AddMinutes(2));

        Assert.Equal(new Dictionary<string, DateTimeOffset> { ["a"] = Now, ["b"] = Now.AddMinutes(2) }, history.IdleSince);
        Assert.Empty(history.UnderusedSince);
    }

    [Fact]
    public void New_claim_counts_until_the_cache_has_shown_it_or_a_minute_is_over()
    {
        var clock = new FakeTimeProvider();
        var created = new NewClaims(clock);
        created.Add(Worker("a"));
        created.Add(Worker("b"));

        Assert.Equal(["a", "b"], created.With([Worker("a")]).Select(claim => claim.Metadata.Name));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("b", Assert.Single(created.With([])).Metadata.Name);
        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Empty(created.With([]));
    }

    [Fact]
    public void Forecast_names_the_place_of_each_waiting_pod()
    {
        var worker = Worker("a");
        worker = worker with { Spec = worker.Spec with { Offerings = [worker.Spec.Offerings[0] with { Subnet = "subnet-a" }] } };
        var running = Pod("running", "1") with { Spec = Pod("running", "1").Spec! with { NodeName = "a" } };
        var device = Pod("device", "1") with { Spec = new() { ResourceClaims = [new("gpu")] } };
        PlacedPod[] pods = [running, Pod("small", "1"), Pod("big", "2"), Pod("huge", "64"), device];
        var load = PoolLoad.None with { Storage = new ClusterStorage([], [], [], []) };

        var forecast = PoolForecast.Of([General], [worker], [NodeOf(worker) with { Status = Room("2") }], pods, load, Now);

        var machine = Assert.Single(forecast.Machines);
        Assert.Equal(("new general 1", "m7i.xlarge", "us-east-1a"), (machine.Name, machine.Type, machine.Zone));
        Assert.Equal(
            ["default/small a", "default/big new general 1", "default/huge ", "default/device "],
            forecast.Pods.Select(pod => $"{pod.Name} {pod.Place}"));
        Assert.Equal(4, PoolForecast.Of([], [], [], pods, load, Now).Pods.Count(pod => pod.Place is null));
    }

    [Fact]
    public void Deleted_workers_are_noted_at_the_time_of_their_deletion_in_the_order_of_their_names()
    {
        var launched = new NodeClaimStatus { LaunchedAt = Now.AddHours(-1) };
        var before = new WorkerChange { Name = "z", At = Now.AddDays(-1) };
        var workers = "ab".Select(name => Worker($"{name}", "draining") with { Status = launched });

        var recent = RecentWorkers.Of([before], [.. workers, Worker("c", "draining")], [], Now.AddHours(1));

        Assert.Equal([("z", before.At), ("a", Now), ("b", Now)], recent!.Select(change => (change.Name, change.At)));
    }

    [Fact]
    public async Task Budgets_and_volumes_are_read_from_an_API_that_lacks_other_kinds()
    {
        var api = new CannedApi(request => request.Path.Contains("runtimeclasses", StringComparison.Ordinal)
            ? CannedApi.Refusal(404, "NotFound")
            : (200, """{"items": [{"metadata": {"name": "one"}}]}"""));

        var load = await PoolLoad.Read(new KubernetesClient(api), TestContext.Current.CancellationToken);

        Assert.Equal((1, 1, 1), (load.Budgets.Count, load.DaemonSets.Count, load.Storage!.Volumes.Count));
    }

    [Fact]
    public void Claim_without_a_class_gets_its_volume_from_the_default_class()
    {
        var usual = new StorageClass
        {
            Metadata = new() { Name = "gp3", Annotations = Map("storageclass.kubernetes.io/is-default-class=true") },
            Provisioner = "ebs",
            VolumeBindingMode = "WaitForFirstConsumer",
        };
        var claim = new PersistentVolumeClaim { Metadata = new() { Name = "data", Namespace = "default" } };
        var storage = new ClusterStorage([claim], [], [new() { Metadata = new() { Name = "slow" } }, usual], []);
        PodVolume[] volumes = [new() { EmptyDir = new() }, new() { PersistentVolumeClaim = new() { ClaimName = "data" } }];
        var pod = Pod("db", "1") with { Spec = new() { Volumes = volumes, Overhead = Map("cpu=1") } };

        Assert.Equal((null, "-", null), (storage.ObstacleOf(pod), storage.VolumesOf(pod), storage.VolumesOf(Pod("web", "1"))));
        Assert.Equal(Map("cpu=1 attachable-volumes-ebs=1"), storage.Counted(pod).Spec!.Overhead);
        Assert.Empty(storage.Nodes);
    }
}
