using System.Net;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Operator.NodePools.Routes;
using static Daytwo.Unit.Tests.Operator.NodePools.Pools.PoolScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Pools;

/// <summary>Which workers a pool starts, and what it says when it cannot.</summary>
public sealed class PoolGrowthTests
{
    private static readonly PlacedPod Web = Pod("web", "1");
    private static readonly PoolSeen Needed = Seen(General) with { Waiting = [Web] };

    [Theory]
    [InlineData(3, null, null, null, 2), InlineData(9, 6, null, null, 2), InlineData(9, 5, null, null, 1), InlineData(9, null, 24, null, 2)]
    [InlineData(9, null, 23, null, 1), InlineData(9, null, null, "0.3016", 2), InlineData(9, null, null, "0.3015", 1)]
    public void Limits_count_a_worker_that_still_drains_and_overrule_the_minimum(int max, int? cpu, int? memory, string? price, int starts)
    {
        var limits = new PoolLimits { Cpu = cpu, MemoryGiB = memory, PricePerHour = price };

        var seen = Seen(General, Worker("a", "draining"), Worker("b", "other"))
            .With(old => old with { Min = 3, Max = max, Limits = limits });

        Assert.Equal((starts, "LimitReached"), (seen.Starts, seen.Reason));
    }

    [Fact]
    public void Worker_for_a_pod_counts_towards_the_minimum() => Assert.Equal(2, Needed.With(old => old with { Min = 2 }).Starts);

    [Theory]
    [InlineData(1, 1), InlineData(3, 4), InlineData(10, 60)]
    public void After_failures_one_worker_starts_with_a_delay_that_doubles_up_to_an_hour(int failures, int minutes)
    {
        var seen = Needed.With(old => old with { Min = 3 })
            .With(new NodePoolStatus { Failures = [.. Enumerable.Repeat(Failure(0), failures)] });

        Assert.Equal("WorkersFail", seen.Reason);
        Assert.Empty(Bought(seen, Now.AddMinutes(minutes).AddSeconds(-1)));
        Assert.Single(Bought(seen, Now.AddMinutes(minutes)));
    }

    [Theory]
    [InlineData(null, 0, 0), InlineData(null, 1, 2), InlineData(true, 0, 2)]
    public void Failure_delays_nothing_if_that_worker_or_a_later_one_has_joined(bool? joined, int joinsAfter, int starts)
    {
        var later = Worker("b") with { Status = Worker("b").Status with { ReadyAt = Now.AddSeconds(joinsAfter) } };
        var seen = Seen(General, Worker("a"), later).With(old => old with { Min = 4, Max = 4 });

        Assert.Equal(starts, seen.With(new NodePoolStatus { Failures = [Failure(0) with { Joined = joined }] }).Starts);
    }

    [Fact]
    public void Last_ten_workers_whose_instances_failed_are_remembered_once_each()
    {
        var failed = Worker("a", "failed");
        var broke = Worker("b") with { Status = failed.Status with { ReadyAt = Now } };
        var refused = Worker("c") with { Status = failed.Status with { InstanceID = null } };
        var seen = Seen(General, failed, broke, refused, Worker("x-1", "failed"))
            .With(new NodePoolStatus { Failures = [.. Enumerable.Range(-9, 9).Select(Failure)] });

        var failures = seen.Decision.Status.Failures!;

        Assert.Equal((10, "x-8", "a b c x-1"), (failures.Count, failures[0].Name, seen.Ends));
        Assert.Equal([("a", null), ("b", (bool?)true)], failures.TakeLast(2).Select(failure => (failure.Name, failure.Joined)));
    }

    [Fact]
    public void Status_counts_the_workers_that_stay_and_the_price_of_all()
    {
        var got = new InstanceAttempt { Offering = new() { PricePerHour = "0.5" } };
        var starting = Worker("b") with { Status = new() { Attempt = got } };
        var seen = Seen(General, Worker("a"), starting, Worker("c", "draining"), Worker("d", "other"), Worker("e", "NotReady"));

        var status = seen.Decision.Status;

        Assert.Equal((3, 1, "0.80"), (status.Workers, status.Ready, status.PricePerHour));
        Assert.Equal((null, null, null, null), (status.SoldOut, status.Failures, status.StuckPods, status.Recent));
        Assert.Contains("3 ", seen.With(old => old with { Min = 4, Max = 9 }).Says("Ready")!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Pool_without_offerings_quotes_the_last_refusal_until_the_first_is_over()
    {
        var seen = Needed.With(new NodePoolStatus
        {
            SoldOut = [None("m7i.large", 60, "old"), None("m7i.large", 120, "quota"), None("m7i.xlarge", 90, "last"), None("t3", 0, "")],
        });

        Assert.Equal(["quota", "last"], seen.Decision.Status.SoldOut!.Select(none => none.Reason));
        Assert.Equal(("Refused", "last", Now.AddSeconds(90)), (seen.Reason, seen.Says("Ready")!.Message, seen.Decision.WakeAt));
        Assert.Equal(1, (seen with { Pool = seen.Pool with { Status = seen.Pool.Status with { ObservedGeneration = 7 } } }).Starts);

        static SoldOutOffering None(string type, int seconds, string why) =>
            new() { Type = type, Until = Now.AddSeconds(seconds), Reason = why };
    }

    [Theory]
    [InlineData("CloudUnavailable", true, true), InlineData("CloudUnavailable", false, false), InlineData("RouteRefused", true, false)]
    [InlineData("NoOffering", false, true), InlineData("ProgramMissing", false, true), InlineData("PodRangesUsedUp", false, true)]
    public void Pool_is_stalled_only_where_no_retry_helps(string obstacle, bool lacksSecret, bool isStalled) =>
        Assert.Equal(isStalled, (Needed with { Obstacle = (obstacle, ""), LacksSecret = lacksSecret }).Says("Stalled") is not null);

    [Fact]
    public void Pool_says_what_it_lacks_only_for_a_worker_that_it_needs()
    {
        var noRange = Seen(General, Worker("a") with { Spec = Worker("a").Spec with { PodRange = "10.200.0.0/24" } });
        var noSubnet = Needed with { Subnets = new Dictionary<string, IReadOnlyList<Subnet>> { ["general"] = [] } };

        Assert.Equal("Sufficient", (noRange with { PodNetwork = "10.200.0.0/24" }).Reason);
        Assert.Equal(("SubnetsApart", "SubnetsApart"), (noSubnet.Reason, noSubnet.Says("Degraded")?.Reason));
        Assert.Equal("NoOffering", Needed.With(old => old with { Instances = old.Instances with { MinCpu = 5 } }).Reason);
        Assert.Equal("Paused", Needed.With(old => old with { Paused = true }).Reason);
    }

    [Fact]
    public void New_worker_gets_a_range_that_no_Node_claim_or_route_has()
    {
        var route = new CloudRoute("rtb-1", IPNetwork.Parse("10.200.2.0/24"), null) { IsBlackhole = true };
        var routes = new RoutesSeen(IPNetwork.Parse("10.200.0.0/16"), ["rtb-1"], [route], Map("w9=i-9"));
        var seen = Needed with
        {
            Nodes = [NodeOf(Worker("w0")) with { Spec = new() { PodCidr = "10.200.0.0/24" } }],
            Claims = [Worker("a") with { Spec = Worker("a").Spec with { Pool = "other", PodRange = "10.200.1.0/24" } }],
            Routes = routes,
        };

        Assert.Equal("10.200.3.0/24", Assert.Single(Bought(seen)).Spec.PodRange);
        Assert.Equal([route], Assert.Single(seen.Effects.OfType<PoolEffect.ChangeRoutes>()).Plan.Remove);
        Assert.Equal(Now.AddSeconds(30), seen.Decision.WakeAt);
        Assert.Null(Assert.Single(Bought(Needed with { PodNetwork = null })).Spec.PodRange);
        Assert.Equal(0, (seen with { Routes = routes with { Refusal = new("full", IsFull: true, "rtb-1", 50, Now) } }).Starts);
    }

    [Fact]
    public void Claim_has_the_terms_of_its_pool_and_a_name_that_suits_a_host()
    {
        var spec = General.Spec with { Min = 1, JoinTimeout = TimeSpan.FromMinutes(3), Drain = new() { DeleteLocalData = true } };
        var pool = new NodePool { Metadata = new() { Name = "a." + new string('b', 70) }, Spec = spec };
        var subnets = new Dictionary<string, IReadOnlyList<Subnet>> { [pool.Metadata.Name] = Needed.Subnets["general"] };

        var claim = Assert.Single(Bought(Seen(pool) with { Subnets = subnets }));

        Assert.Matches("^a-b{48}-[a-z0-9]{6}$", claim.Name);
        Assert.Equal((spec.JoinTimeout.Value, true), (claim.Spec.JoinTimeout, claim.Spec.DeleteLocalData));
        Assert.Null(claim.Spec.Pods);
    }

    [Theory]
    [InlineData("open", 0), InlineData("paused", 1), InlineData("deleted", 1), InlineData("unknown to EC2", 1), InlineData("tainted", 1)]
    [InlineData("with a startup taint", 0)]
    public void Pod_is_left_to_a_pool_of_higher_weight_that_can_take_it(string state, int starts)
    {
        var taint = new Taint { Key = state == "tainted" ? "team" : "node.cilium.io/agent-not-ready", Effect = "NoSchedule" };
        var taints = state.Contains("taint", StringComparison.Ordinal) ? new[] { taint } : null;
        var other = Other(General.Spec with { Weight = 1, Paused = state == "paused", Taints = taints });
        other = other with { Metadata = other.Metadata with { DeletionTimestamp = state == "deleted" ? Now : null } };
        var subnets = Needed.Subnets.Append(new(state == "unknown to EC2" ? "" : "other", Needed.Subnets["general"])).ToDictionary();

        Assert.Equal(starts, (Needed with { Pools = [General, other], Subnets = subnets }).Starts);
    }

    [Theory]
    [InlineData("Pending", null, false, 1), InlineData("Failed", null, false, 0), InlineData("Pending", null, true, 0)]
    [InlineData("Pending", "a", false, 0), InlineData("Pending", "gone", false, 1)]
    public void Only_a_pod_that_still_needs_a_node_gets_a_worker(string phase, string? nominated, bool isDeleted, int starts)
    {
        var pod = Web with
        {
            Metadata = Web.Metadata with { DeletionTimestamp = isDeleted ? Now : null },
            Status = new() { Phase = phase, NominatedNodeName = nominated },
        };

        Assert.Equal(starts, (Seen(General, Worker("a")) with { Waiting = [pod] }).Starts);
    }

    [Fact]
    public void Nominated_pod_takes_the_room_of_its_node()
    {
        var nominated = Pod("first", "2") with { Status = new() { NominatedNodeName = "a" } };

        var seen = Needed with { Nodes = [NodeOf(Worker("a")) with { Status = Room("2") }], Waiting = [nominated, Web] };

        Assert.Equal(["web"], Assert.Single(Bought(seen)).Spec.Pods);
    }

    [Fact]
    public void Pod_that_waits_for_its_volume_is_named_and_gets_no_worker()
    {
        var pod = Web with { Spec = Web.Spec! with { Volumes = [new() { PersistentVolumeClaim = new() { ClaimName = "data-0" } }] } };

        var seen = Needed with { Waiting = [pod], Load = PoolLoad.None with { Storage = new ClusterStorage([], [], [], []) } };

        Assert.Equal((0, "PodsWait"), (seen.Starts, seen.Reason));
        Assert.Contains("data-0", seen.Says("Ready")!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 0), InlineData(true, 1)]
    public void Starting_worker_takes_pods_that_select_its_pool_unless_it_is_deleted(bool isDeleted, int starts)
    {
        var coming = Worker("a", "starting") with { Metadata = new() { Name = "a", DeletionTimestamp = isDeleted ? Now : null } };
        var pod = Web with { Spec = Web.Spec! with { NodeSelector = Map("team=web") } };

        Assert.Equal(starts, (Needed with { Claims = [coming], Waiting = [pod] }).Starts);
    }

    [Theory]
    [InlineData("g5.xlarge", 899, "", 0), InlineData("g5.xlarge", 900, "", 1), InlineData("m7i.large", 0, "", 1)]
    [InlineData("g5.xlarge", 0, " nvidia.com/gpu=0", 1)]
    public void Pod_waits_until_joinTimeout_for_a_new_worker_to_announce_its_GPU(string type, int age, string announced, int starts)
    {
        var worker = Worker("a") with { Status = Worker("a").Status with { ReadyAt = Now.AddSeconds(-age) } };
        worker = worker with { Spec = worker.Spec with { Offerings = [worker.Spec.Offerings[0] with { Type = type }] } };

        var seen = Seen(General, worker).With(old => old with { Instances = new() { Types = ["g5.xlarge"] } }) with
        {
            Nodes = [NodeOf(worker) with { Status = new() { Ready = true, Allocatable = Map("cpu=4 memory=4Gi pods=9" + announced) } }],
            Waiting = [Web with { Spec = new() { Containers = [new() { Resources = new() { Requests = Map("nvidia.com/gpu=1") } }] } }],
        };

        Assert.Equal(starts, seen.Starts);
    }

    [Theory]
    [InlineData("node.kubernetes.io/not-ready", 0), InlineData("team", 1)]
    public void Startup_taint_hides_no_other_taint(string other, int starts)
    {
        var worker = Worker("a") with { Status = Worker("a").Status with { ReadyAt = Now } };
        Taint[] taints =
            [new() { Key = "node.cilium.io/agent-not-ready", Effect = "NoSchedule" }, new() { Key = other, Effect = "NoSchedule" }];
        var node = NodeOf(worker) with { Spec = new() { Taints = taints }, Status = Room("2") };

        Assert.Equal(starts, (Needed with { Claims = [worker], Nodes = [node] }).Starts);
    }

    [Theory]
    [InlineData(1, "a0", 91, "team", true), InlineData(1, "a0", 90, "team", false), InlineData(1, "a0", 91, "x/agent-not-ready", false)]
    [InlineData(1, "", 91, "team", false), InlineData(2, "", 91, "team", true), InlineData(0, "", 91, "team", false)]
    public void Pod_is_stuck_if_its_worker_stays_empty_or_two_have_not_helped(int workers, string idle, int age, string taint, bool isStuck)
    {
        var tried = Worker("a") with { Spec = Worker("a").Spec with { Pods = ["web"] }, Status = new() { ReadyAt = Now.AddSeconds(-age) } };
        var seen = Seen(General, [.. Enumerable.Range(0, workers).Select(index => tried with { Metadata = new() { Name = $"a{index}" } })]);
        var spec = new NodeSpec { Taints = [new() { Key = "gpu" }, new() { Key = taint }] };
        seen = seen with { Waiting = [Web], IdleSince = Since(0, idle), Nodes = [.. seen.Nodes.Select(node => node with { Spec = spec })] };

        var remembered = seen.With(seen.Decision.Status);

        Assert.Equal(isStuck ? 1 : null, (remembered with { Pools = [remembered.Pool] }).Decision.Status.StuckPods?.Count);
    }

    [Theory]
    [InlineData("web", null, true), InlineData("web", "pv-1", false), InlineData("gone", null, false)]
    public void Stuck_pod_is_forgotten_when_it_stops_waiting_or_its_volumes_change(string uid, string? volumes, bool stays)
    {
        var status = new NodePoolStatus { StuckPods = [new() { Uid = uid, Volumes = volumes }] };

        Assert.Equal(stays, Needed.With(status).Decision.Status.StuckPods is not null);
    }

    [Theory]
    [InlineData("m7i", null, "PoolsOverlap"), InlineData("c7i", null, null), InlineData("m7i", "team", null)]
    [InlineData("m7z", null, "InstancesUnknown"), InlineData("m7i m7g", null, "InstancesUnusable")]
    public void Pool_is_degraded_for_as_long_as_it_has_doubtful_settings(string families, string? taint, string? reason)
    {
        var seen = Seen(General).With(new NodePoolStatus { Conditions = [new() { Type = "Degraded", Status = "True", Reason = "Old" }] })
            .With(old => old with { Instances = new() { Families = families.Split(' ') } })
            .With(old => old with { Taints = taint is null ? null : [new() { Key = taint }] });

        Assert.Equal(reason, (seen with { Pools = [Other(General.Spec)] }).Says("Degraded")?.Reason);
    }

    [Fact]
    public void Window_that_never_opens_is_reported() => Assert.Equal(
        "WindowNeverOpens", Needed.With(old => old with { Window = new() { Schedule = "0 0 31 2 *" } }).Says("Degraded")?.Reason);

    [Fact]
    public void Restore_suspends_progress_and_stalling_and_is_looked_at_every_minute()
    {
        var status = new NodePoolStatus { Conditions = [new() { Type = "Reconciling" }, new() { Type = "Stalled" }] };

        var decision = (Needed.With(status) with { Hold = "restored" }).Decision;

        Assert.Equal(("Ready", Now.AddMinutes(1)), (Assert.Single(decision.Status.Conditions!).Type, decision.WakeAt));
    }
}
