using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Pools;
using static Daytwo.Unit.Tests.Operator.NodePools.Pools.PoolScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Pools;

/// <summary>Which workers a pool ends because they are idle, underused or outdated, and what keeps them.</summary>
public sealed class PoolShrinkingTests
{
    private static readonly MaintenanceWindow OpensSoon = new() { Schedule = "2 12 * * *", Duration = TimeSpan.FromHours(1) };

    /// <summary>The pod of the worker a fits on b.</summary>
    private static readonly PoolSeen Sparse = Underused("m7i.large", other: "2");

    private static readonly PoolSeen Outdated = Outdate(Sparse with { UnderusedSince = Since(0) }, "a");

    [Theory]
    [InlineData(null, 599, ""), InlineData(null, 600, "a"), InlineData(60, 59, ""), InlineData(60, 60, "a")]
    public void Idle_and_underused_workers_end_after_idleTimeout(int? timeout, int seconds, string ends)
    {
        var seen = Sparse.With(old => old with { IdleTimeout = timeout * TimeSpan.FromSeconds(1) });

        Assert.Equal(ends, (seen with { UnderusedSince = Since(seconds, "a") }).Ends);
        Assert.Equal(ends, (seen with { Load = PoolLoad.None, UnderusedSince = Since(0), IdleSince = Since(seconds, "a") }).Ends);
    }

    [Theory]
    [InlineData("karpenter.sh/do-not-disrupt=true", 0, ""), InlineData("cluster-autoscaler.kubernetes.io/scale-down-disabled=true", 0, "")]
    [InlineData("karpenter.sh/do-not-disrupt=false", 0, "a"), InlineData("karpenter.sh/do-not-disrupt=true", 1, "a")]
    public void Annotation_of_its_own_Node_keeps_a_worker(string annotation, int node, string ends) => Assert.All(
        [Sparse, Outdated, Sparse with { Load = PoolLoad.None, UnderusedSince = Since(0), IdleSince = Since(600, "a") }],
        seen => Assert.Equal(ends, Annotate(seen, node, annotation).Ends));

    [Theory]
    [InlineData(true, 1, "a"), InlineData(true, 0, ""), InlineData(false, 1, "")]
    public void Pod_without_a_controller_or_an_allowed_eviction_keeps_its_worker(bool hasController, int allowed, string ends)
    {
        var pod = Sparse.Load.Running[0];
        var budget = new PodDisruptionBudget
        {
            Metadata = pod.Metadata,
            Spec = new() { Selector = new() },
            Status = new() { ExpectedPods = 2, DesiredHealthy = 1, DisruptionsAllowed = allowed },
        };
        pod = hasController ? pod : pod with { Metadata = pod.Metadata with { OwnerReferences = null } };
        var load = PoolLoad.None with { Running = [pod], Budgets = [budget] };

        Assert.All([Sparse, Outdated], seen => Assert.Equal(ends, (seen with { Load = load }).Ends));
    }

    [Theory]
    [InlineData("Ready", 0, "b"), InlineData("NotReady", 0, ""), InlineData("other pool's Ready", 0, ""), InlineData("Ready", 1, "")]
    public void Idle_worker_ends_only_if_it_is_Ready_and_its_own_pool_starts_none(string state, int waiting, string ends)
    {
        var seen = Seen(General, Worker("a"), Worker("b", state)) with { IdleSince = Since(600, "b") };

        Assert.Equal(ends, (seen with { Waiting = [.. Enumerable.Repeat(Pod("web", "1"), waiting)] }).Ends);
    }

    [Theory]
    [InlineData("starting", "", ""), InlineData("draining", "", ""), InlineData("held", "a", "a"), InlineData("NotReady", "", "a")]
    [InlineData("other pool's starting", "", "a"), InlineData("other pool's draining", "", "a")]
    public void No_worker_is_drained_while_another_comes_or_goes(string state, string underused, string outdated)
    {
        Assert.Equal(underused, (Sparse with { Claims = [.. Sparse.Claims, Worker("c", state)] }).Ends);
        Assert.Equal(outdated, (Outdated with { Claims = [.. Outdated.Claims, Worker("c", state)] }).Ends);
    }

    [Theory]
    [InlineData("Ready", "a"), InlineData("held", ""), InlineData("other pool's Ready", ""), InlineData("failed", "c")]
    public void Only_workers_that_stay_in_the_pool_make_up_its_minimum(string state, string ends) => Assert.All(
        [Sparse, Sparse with { Load = PoolLoad.None, UnderusedSince = Since(0), IdleSince = Since(600, "a") }],
        seen => Assert.Equal(ends, (seen.With(old => old with { Min = 2 }) with { Claims = [.. seen.Claims, Worker("c", state)] }).Ends));

    [Theory]
    [InlineData("other pool's Ready"), InlineData("other pool's failed"), InlineData("held")]
    public void Worker_that_is_foreign_or_ends_already_is_not_ended(string state)
    {
        var seen = Sparse with { Claims = [Worker("a", state), Worker("b")] };

        Assert.Equal(("", ""), (seen.Ends, Outdate(seen, "a").Ends));
    }

    [Fact]
    public void No_worker_is_drained_while_the_pool_grows() => Assert.All([Sparse, Outdated], seen =>
    {
        var (forPod, forMinimum) = (seen with { Waiting = [Pod("big", "3")] }, seen.With(old => old with { Min = 3 }));
        Assert.Equal(("", 1, "", 1), (forPod.Ends, forPod.Starts, forMinimum.Ends, forMinimum.Starts));
    });

    [Fact]
    public void Pod_that_fits_nowhere_keeps_no_other_worker() =>
        Assert.All([Sparse, Outdated], seen => Assert.Equal("a", (seen with { Waiting = [Pod("huge", "64")] }).Ends));

    [Fact]
    public void Workers_are_drained_only_in_the_window() => Assert.All([Sparse, Outdated], seen =>
    {
        var closed = seen.With(old => old with { Window = OpensSoon });
        Assert.Equal("", closed.Ends);
        Assert.IsType<PoolEffect.Release>(PoolDecisions.Decide(closed, Now.AddMinutes(2)).Effect);
    });

    [Theory]
    [InlineData("0.1", "a"), InlineData("0.3", "c")]
    public void Most_expensive_underused_worker_ends_first(string price, string ends)
    {
        var dear = Worker("c");
        dear = dear with { Spec = dear.Spec with { Offerings = [dear.Spec.Offerings[0] with { PricePerHour = price }] } };

        Assert.Equal(ends, (Sparse with { Claims = [dear, Worker("a"), Worker("b")], UnderusedSince = Since(600, "a", "c") }).Ends);
    }

    [Theory]
    [InlineData(17136, 1), InlineData(17137, 0)]
    public void Cheaper_worker_must_save_fifteen_percent_also_at_the_minimum(int price, int starts)
    {
        var prices = new RegionPrices { OnDemand = new Dictionary<string, decimal> { ["m7i.large"] = price / 100_000m } };

        var seen = Underused("m7i.xlarge", other: "0").With(old => old with { Min = 2 }) with
        {
            Prices = new Dictionary<string, RegionPrices> { ["general"] = prices },
        };

        Assert.Equal(("", starts), (seen.Ends, seen.Starts));
    }

    [Theory]
    [InlineData(3, 1, "Sufficient"), InlineData(2, 0, "NoReplacement")]
    public void Pods_of_an_outdated_worker_get_a_new_one_and_no_other_outdated_one(int max, int starts, string reason)
    {
        var seen = Annotate(Outdate(Outdated, "b"), 1, "karpenter.sh/do-not-disrupt=true").With(old => old with { Max = max });

        Assert.Equal(("", starts, reason), (seen.Ends, seen.Starts, seen.Reason));
    }

    [Theory]
    [InlineData("", "b"), InlineData("a", "a")]
    public void Expired_workers_without_pods_go_first_and_then_the_oldest(string idle, string ends)
    {
        var seen = Seen(General, Born("a", 3600), Born("b", 3601), Born("c", 3599))
            .With(old => old with { ExpireAfter = TimeSpan.FromHours(1) });

        Assert.Equal(ends, (seen with { IdleSince = Since(0, idle) }).Ends);
    }

    [Fact]
    public void Idle_new_worker_stays_while_an_outdated_one_may_still_need_it()
    {
        var kept = Annotate(Outdated, 0, "karpenter.sh/do-not-disrupt=true") with { IdleSince = Since(600, "b") };
        var withData = Outdate(kept with { Claims = [.. kept.Claims, Worker("c")] }, "c") with
        {
            Load = kept.Load with { Storage = new ClusterStorage([], [LocalVolume.On("c")], [], []) },
        };

        Assert.Equal(("", "WorkerKept", ""), (kept.Ends, kept.Reason, withData.Ends));
    }

    [Fact]
    public void Pool_looks_again_for_idle_workers_at_the_next_expiry_and_when_the_window_opens()
    {
        var least = Seen(General, Born("a", 3500), Born("b", 3400)).With(old => old with { Min = 2 });

        Assert.Equal(Now.AddSeconds(30), least.With(old => old with { Min = 1 }).Decision.WakeAt);
        Assert.Equal(Now.AddMinutes(5), least.Decision.WakeAt);
        Assert.Equal(Now.AddSeconds(100), least.With(old => old with { ExpireAfter = TimeSpan.FromHours(1) }).Decision.WakeAt);
        Assert.Equal(Now.AddMinutes(2), Outdated.With(old => old with { Min = 2, Window = OpensSoon }).Decision.WakeAt);
    }

    [Theory]
    [InlineData("groups", true), InlineData("profile", true), InlineData("hops", true), InlineData("disk", true), InlineData("setup", true)]
    [InlineData("subnets", false), InlineData("tags", false)]
    public void Only_what_cannot_change_on_a_running_instance_replaces_it(string setting, bool replaces)
    {
        var ec2 = General.Spec.Ec2;
        ec2 = setting switch
        {
            "groups" => ec2 with { SecurityGroups = ["sg-1"] },
            "profile" => ec2 with { InstanceProfile = "worker" },
            "hops" => ec2 with { MetadataHops = 2 },
            "disk" => ec2 with { RootVolume = new() { GiB = 50 } },
            "setup" => ec2 with { Setup = "true" },
            "subnets" => ec2 with { Subnets = ["subnet-b"] },
            _ => ec2 with { Tags = Map("a=1") },
        };

        Assert.Equal(replaces ? "a" : "", Seen(General, Worker("a")).With(old => old with { Ec2 = ec2 }).Ends);
    }

    [Fact]
    public void Each_end_is_announced_and_remembered()
    {
        var worker = Worker("a") with { Status = Worker("a").Status with { LaunchedAt = Now } };
        var idle = Seen(General, worker) with { IdleSince = Since(600, "a") };
        var underused = Sparse with { Claims = [worker, Worker("b")] };

        Assert.All([(idle, "WorkerIdle"), (underused, "WorkerUnderused"), (Outdate(underused, "a"), "WorkerOutdated")], end =>
        {
            Assert.Equal(end.Item2, Assert.Single(end.Item1.Decision.Events).Reason);
            Assert.Equal(WorkerChangeType.Ended, Assert.Single(end.Item1.Decision.Status.Recent!).Type);
        });
    }

    [Fact]
    public void Deleted_pool_starts_no_worker() => Assert.Empty(
        Seen(General with { Metadata = General.Metadata with { DeletionTimestamp = Now } }).With(old => old with { Min = 1 }).Effects);

    [Theory]
    [InlineData(0, "us-east-1", false), InlineData(1, "us-east-1", true), InlineData(0, "eu-west-1", true)]
    public void Leftover_is_kept_for_pools_of_its_account_if_it_is_no_younger_than_the_last_restore(int seconds, string region, bool ends)
    {
        var seen = Seen(General).With(old => old with { Drain = new() { DeleteLocalData = true } }) with
        {
            Pools = [Other(General.Spec with { Ec2 = new() { Region = region } })],
            Leftovers = [new() { Id = "i-9", Type = "", Zone = "", State = InstanceState.Running, Launched = Now.AddSeconds(seconds) }],
            RestoredControllers = [.. new[] { 1, Now.ToUnixTimeSeconds() }.Select(at => new Host { Status = new() { RestoreEpoch = at } })],
        };

        Assert.Equal(ends ? new PoolEffect.End("i-9") : null, seen.Decision.Effect);
        Assert.Equal(!ends, seen.Says("Degraded")?.Message.Contains("i-9", StringComparison.Ordinal) == true);
    }

    private static NodeClaim Born(string name, int secondsAgo) =>
        Worker(name) with { Metadata = new() { Name = name, CreationTimestamp = Now.AddSeconds(-secondsAgo) } };

    private static PoolSeen Outdate(PoolSeen seen, string name) => seen with
    {
        Claims = [.. seen.Claims.Select(one => one.Metadata.Name == name ? one with { Spec = one.Spec with { Labels = null } } : one)],
    };

    private static PoolSeen Annotate(PoolSeen seen, int index, string annotation)
    {
        var nodes = seen.Nodes.ToArray();
        nodes[index] = nodes[index] with { Metadata = nodes[index].Metadata with { Annotations = Map(annotation) } };
        return seen with { Nodes = nodes };
    }
}
