using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Pools;
using static Daytwo.Unit.Tests.Operator.NodePools.Pools.PoolScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools;

public sealed class PoolDecisionsTests
{
    [Fact]
    public void Minimum_is_kept_whether_pods_wait_or_not()
    {
        var claims = Bought(Seen(General with { Spec = General.Spec with { Min = 2 } }));

        Assert.Equal(2, claims.Count);
        Assert.Equal(["10.200.0.0/24", "10.200.1.0/24"], claims.Select(claim => claim.Spec.PodRange));
        Assert.All(claims, claim => Assert.Equal("m7i.large", claim.Spec.Offerings[0].Type));
        Assert.Equal("web", claims[0].Spec.Labels!["team"]);
        Assert.Equal(2, claims.Select(claim => claim.Name).Distinct().Count());
    }

    [Fact]
    public void Waiting_pods_get_the_cheapest_machine_that_they_fit_on()
    {
        var claim = Assert.Single(Bought(Seen(General) with { Waiting = [Pod("web", "3")] }));

        Assert.Equal("m7i.xlarge", claim.Spec.Offerings[0].Type);
    }

    [Fact]
    public void Prices_of_the_region_decide_which_machine_is_the_cheapest()
    {
        var prices = new RegionPrices { OnDemand = new Dictionary<string, decimal> { ["m7i.large"] = 0.3m, ["m7i.xlarge"] = 0.25m } };

        var claim = Assert.Single(Bought(Seen(General) with
        {
            Waiting = [Pod("web", "1")],
            Prices = new Dictionary<string, RegionPrices> { ["general"] = prices },
        }));

        Assert.Equal(("m7i.xlarge", "0.25"), (claim.Spec.Offerings[0].Type, claim.Spec.Offerings[0].PricePerHour));
    }

    [Fact]
    public void Pool_with_a_limit_in_dollars_says_that_prices_are_estimates()
    {
        var pool = General with { Spec = General.Spec with { Limits = new PoolLimits { PricePerHour = "5" } } };
        var refused = new RegionPrices { Fault = "AWS did not list its prices: AccessDeniedException. Allow this identity pricing:GetProducts." };

        var seen = Seen(pool) with { Prices = new Dictionary<string, RegionPrices> { ["general"] = refused } };
        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Equal(
            "No pod waits for a worker of this pool. limits.pricePerHour counts estimated prices: AWS did not list its prices: "
            + "AccessDeniedException. Allow this identity pricing:GetProducts.",
            decision.Status.Conditions!.Single(condition => condition.Type == "Ready").Message);
    }

    [Fact]
    public void Pods_that_are_held_back_get_no_machine()
    {
        var held = Pod("job", "1");
        held = held with { Spec = held.Spec! with { SchedulingGates = [new SchedulingGate("kueue.x-k8s.io/admission")] } };

        Assert.Null(PoolDecisions.Decide(Seen(General) with { Waiting = [held] }, Now).Effect);
    }

    [Fact]
    public void Pod_that_fits_nowhere_is_named_with_the_reason()
    {
        var decision = PoolDecisions.Decide(Seen(General) with { Waiting = [Pod("huge", "64")] }, Now);

        var ready = decision.Status.Conditions!.Single(condition => condition.Type == "Ready");
        Assert.Null(decision.Effect);
        Assert.Equal(("False", "PodsWait"), (ready.Status, ready.Reason));
        Assert.Contains("default/huge", ready.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Pool_never_has_more_workers_than_its_maximum()
    {
        var claims = Bought(Seen(General, Worker("a"), Worker("b")) with { Waiting = [.. Enumerable.Range(0, 9).Select(index => Pod("web" + index, "3"))] });

        Assert.Single(claims);
    }

    [Fact]
    public void Machine_that_starts_already_takes_the_pod_that_waits_for_it()
    {
        var coming = Worker("a") with { Status = new NodeClaimStatus() };

        Assert.Null(PoolDecisions.Decide(Seen(General, coming) with { Waiting = [Pod("web", "1")] }, Now).Effect);
    }

    /// <summary>Cilium and others keep pods away until they run on a new worker.</summary>
    [Theory]
    [InlineData("node.cilium.io/agent-not-ready", -1, 0)]
    [InlineData("ebs.csi.aws.com/agent-not-ready", -14, 0)]
    [InlineData("startup-taint.cluster-autoscaler.kubernetes.io/driver", -1, 0)]
    [InlineData("node.cilium.io/agent-not-ready", -16, 1)]
    [InlineData("team", -1, 1)]
    public void Pod_waits_for_the_worker_that_is_there_while_its_network_starts(string taint, int joined, int bought)
    {
        var worker = Worker("a");
        worker = worker with { Status = worker.Status with { ReadyAt = Now.AddMinutes(joined) } };
        var node = NodeOf(worker) with { Spec = new NodeSpec { Taints = [new Taint { Key = taint, Effect = "NoSchedule" }] }, Status = Room("2") };

        var claims = Bought(Seen(General, worker) with { Nodes = [node], Waiting = [Pod("web", "1")] });

        Assert.Equal(bought, claims.Count);
    }

    [Fact]
    public void Outdated_worker_stays_until_the_network_of_the_new_one_runs()
    {
        var pool = General with { Spec = General.Spec with { Ec2 = General.Spec.Ec2 with { Image = "ami-2" } } };
        var fresh = Worker("new") with { Spec = PoolDecisions.SpecOf(pool) with { Offerings = Worker("new").Spec.Offerings } };
        fresh = fresh with { Status = fresh.Status with { ReadyAt = Now.AddMinutes(-1) } };
        var seen = Seen(pool, Worker("old"), fresh);
        var starting = NodeOf(fresh) with
        {
            Spec = new NodeSpec { Taints = [new Taint { Key = "node.cilium.io/agent-not-ready", Effect = "NoSchedule" }] },
        };

        Assert.Null(PoolDecisions.Decide(seen with { Nodes = [seen.Nodes[0], starting] }, Now).Effect);
        Assert.Equal("old", Assert.IsType<PoolEffect.Release>(PoolDecisions.Decide(seen, Now).Effect).Machine.Metadata.Name);
    }

    [Fact]
    public void Idle_workers_end_after_their_time_and_the_minimum_stays()
    {
        var pool = General with { Spec = General.Spec with { Min = 1 } };
        var seen = Seen(pool, Worker("a"), Worker("b")) with { IdleSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddMinutes(-11), ["b"] = Now.AddMinutes(-11) } };

        Assert.Equal("a", Assert.IsType<PoolEffect.Release>(PoolDecisions.Decide(seen, Now).Effect).Machine.Metadata.Name);
        Assert.Null(PoolDecisions.Decide(seen, Now.AddMinutes(-2)).Effect);
    }

    [Fact]
    public void Paused_pool_starts_and_ends_nothing()
    {
        var pool = General with { Spec = General.Spec with { Paused = true, Min = 3 } };
        var seen = Seen(pool, Worker("a")) with { IdleSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddDays(-1) } };

        Assert.Null(PoolDecisions.Decide(seen, Now).Effect);
    }

    [Fact]
    public void After_a_failure_the_next_worker_starts_later_each_time()
    {
        var status = new NodePoolStatus { Failures = [Failure(-5), Failure(-1)] };
        var pool = General with { Spec = General.Spec with { Min = 1 }, Status = status };

        var decision = PoolDecisions.Decide(Seen(pool), Now);

        Assert.Null(decision.Effect);
        Assert.Equal(Now.AddMinutes(1), decision.WakeAt);
        Assert.Single(Bought(Seen(pool), Now.AddMinutes(1)));
    }

    [Fact]
    public void Failed_worker_is_replaced_and_remembered()
    {
        var failed = Worker("a") with
        {
            Status = new NodeClaimStatus
            {
                InstanceID = "i-1",
                Console = "kernel panic",
                Conditions = [new Condition { Type = "Failed", Status = "True", Message = "has not joined" }],
            },
        };

        var decision = PoolDecisions.Decide(Seen(General, failed), Now);

        Assert.IsType<PoolEffect.Release>(decision.Effect);
        var failure = Assert.Single(decision.Status.Failures!);
        Assert.Equal(("a", "has not joined", "kernel panic"), (failure.Name, failure.Message, failure.Console));
    }

    [Fact]
    public void Outdated_workers_go_one_after_the_other()
    {
        var pool = General with { Spec = General.Spec with { Ec2 = General.Spec.Ec2 with { Image = "ami-2" } } };
        var spare = Worker("new") with { Spec = PoolDecisions.SpecOf(pool) with { Offerings = Worker("new").Spec.Offerings } };
        var (first, second) = (Worker("a"), Worker("b"));
        var idle = new Dictionary<string, DateTimeOffset> { ["new"] = Now };

        var decision = PoolDecisions.Decide(Seen(pool, first, second, spare) with { IdleSince = idle }, Now);
        Assert.Equal("a", Assert.IsType<PoolEffect.Release>(decision.Effect).Machine.Metadata.Name);

        // Its pods are on their way, so the new worker has none yet.
        var leaving = first with { Metadata = first.Metadata with { DeletionTimestamp = Now } };
        Assert.Null(PoolDecisions.Decide(Seen(pool, leaving, second, spare) with { IdleSince = idle }, Now).Effect);
    }

    [Fact]
    public void Underused_worker_ends_when_others_have_room_for_its_pods()
    {
        var seen = Underused("m7i.large", other: "2");

        Assert.Equal("a", Assert.IsType<PoolEffect.Release>(PoolDecisions.Decide(seen, Now).Effect).Machine.Metadata.Name);
        Assert.Null(PoolDecisions.Decide(seen with { Pool = seen.Pool with { Spec = seen.Pool.Spec with { Min = 2 } } }, Now).Effect);
        Assert.Null(PoolDecisions.Decide(Underused("m7i.large", other: "0"), Now).Effect);
    }

    [Fact]
    public void Cheaper_worker_starts_before_an_underused_one_ends()
    {
        var claim = Assert.Single(Bought(Underused("m7i.xlarge", other: "0")));

        Assert.Equal(["m7i.large"], claim.Spec.Offerings.Select(offering => offering.Type));
    }

    [Theory]
    [InlineData("karpenter.sh/do-not-disrupt", "true")]
    [InlineData("cluster-autoscaler.kubernetes.io/safe-to-evict", "false")]
    public void Pod_that_must_not_be_disturbed_keeps_its_worker(string annotation, string value)
    {
        var seen = Underused("m7i.large", other: "2");
        var pod = seen.Load.Running[0];
        pod = pod with { Metadata = pod.Metadata with { Annotations = new Dictionary<string, string> { [annotation] = value } } };

        Assert.Null(PoolDecisions.Decide(seen with { Load = seen.Load with { Running = [pod] } }, Now).Effect);
    }

    [Fact]
    public void Settings_that_are_hardly_meant_are_named()
    {
        var twin = General with { Metadata = new ObjectMeta { Name = "twin" } };
        var typo = General with { Spec = General.Spec with { Instances = new InstanceChoice { Types = ["m7i.large", "m7i.larg"] } } };

        Assert.Null(Degraded(Seen(General)));
        Assert.Contains("higher spec.weight", Degraded(Seen(General) with { Pools = [General, twin] }), StringComparison.Ordinal);
        Assert.Null(Degraded(Seen(General) with { Pools = [General, twin with { Spec = twin.Spec with { Weight = 1 } }] }));
        Assert.Contains("m7i.larg is not among", Degraded(Seen(typo)), StringComparison.Ordinal);

        static string? Degraded(PoolSeen seen) =>
            PoolDecisions.Decide(seen, Now).Status.Conditions!.FirstOrDefault(condition => condition.Type == "Degraded")?.Message;
    }

    [Theory]
    [InlineData("m7g.large", null, "m7g.large")]
    [InlineData("m7g.large m7i.large", null, "m7i.large")]
    [InlineData("m7g.large m7i.large", "arm64", "m7g.large")]
    public void Pool_starts_only_types_that_boot_its_image(string types, string? architecture, string started)
    {
        var ec2 = General.Spec.Ec2 with { Architecture = architecture };
        var spec = General.Spec with { Min = 1, Instances = new InstanceChoice { Types = types.Split(' ') }, Ec2 = ec2 };

        Assert.Equal(started, Assert.Single(Assert.Single(Bought(Seen(General with { Spec = spec }))).Spec.Offerings).Type);
    }

    [Fact]
    public void Sold_out_offering_is_left_out_until_its_time_is_over()
    {
        var pool = General with
        {
            Spec = General.Spec with { Min = 1 },
            Status = new NodePoolStatus { SoldOut = [new SoldOutOffering { Type = "m7i.large", Until = Now.AddMinutes(3) }] },
        };

        Assert.Equal("m7i.xlarge", Assert.Single(Bought(Seen(pool))).Spec.Offerings[0].Type);
        Assert.Equal("m7i.large", Assert.Single(Bought(Seen(pool), Now.AddMinutes(4))).Spec.Offerings[0].Type);
    }

    [Fact]
    public void Nothing_is_started_while_the_cloud_is_away()
    {
        var seen = Seen(General with { Spec = General.Spec with { Min = 1 } }) with
        {
            Obstacle = ("CloudUnavailable", "no answer"),
            Subnets = new Dictionary<string, IReadOnlyList<Subnet>>(),
        };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Null(decision.Effect);
        Assert.Equal("CloudUnavailable", Assert.Single(decision.Status.Conditions!).Reason);
        Assert.Equal(Now.AddSeconds(30), decision.WakeAt);
    }

    [Fact]
    public void Workers_are_spread_over_zones()
    {
        var zones = new[] { "a", "b", "c" }.Select(zone => new Subnet("subnet-" + zone, "us-east-1" + zone, 100)).ToArray();
        var seen = Seen(General with { Spec = General.Spec with { Min = 3 } }, Worker("a")) with { Subnets = new Dictionary<string, IReadOnlyList<Subnet>> { ["general"] = zones } };

        Assert.Equal(["us-east-1b", "us-east-1c"], Bought(seen).Select(claim => claim.Spec.Offerings[0].Zone));
    }

    /// <summary>Its Node has less than its type promised, say: the next one would have, too.</summary>
    [Fact]
    public void Pod_that_did_not_move_to_its_machine_gets_no_second_one_until_something_changes()
    {
        var bought = Bought(Seen(General) with { Waiting = [Pod("web", "1")] })[0];
        var worker = Worker("a") with { Spec = bought.Spec };
        var seen = Seen(General, worker) with
        {
            Waiting = [Pod("web", "1")],
            IdleSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddMinutes(-1) },
            Verdicts = new Dictionary<string, string> { ["web"] = "0/1 nodes are available: 1 Insufficient cpu." },
        };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Null(decision.Effect);
        Assert.Contains("1 Insufficient cpu", decision.Status.Conditions!.Single(condition => condition.Type == "Ready").Message, StringComparison.Ordinal);
        var later = seen with { Pool = General with { Status = decision.Status }, Pools = [General with { Status = decision.Status }], Claims = [], Nodes = [], Waiting = [Pod("web", "1"), Pod("new", "1")] };
        Assert.Equal(["new"], Assert.Single(Bought(later)).Spec.Pods);
        Assert.NotNull(PoolDecisions.Decide(later, Now.AddDays(7)).Status.StuckPods);
        var changed = General with { Metadata = General.Metadata with { Generation = 2 }, Status = decision.Status };
        Assert.Equal(["web", "new"], Assert.Single(Bought(later with { Pool = changed, Pools = [changed] })).Spec.Pods);
    }

    [Fact]
    public void Pod_that_the_scheduler_never_looked_at_gets_a_second_machine_when_the_scheduler_is_back()
    {
        var waiting = Seen(General) with { Waiting = [Pod("web", "1")] };
        var unused = Seen(General, Worker("a") with { Spec = Bought(waiting)[0].Spec }) with
        {
            Waiting = waiting.Waiting,
            IdleSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddMinutes(-1) },
        };
        var pool = General with { Status = PoolDecisions.Decide(unused, Now).Status };
        var down = waiting with { Pool = pool, Pools = [pool] };
        var back = down with { Verdicts = new Dictionary<string, string> { ["web"] = "no nodes available to schedule pods" } };

        Assert.Null(PoolDecisions.Decide(down, Now.AddDays(7)).Effect);
        Assert.Equal(waiting.Waiting, StuckPods.NeedingVerdict(down, Now));
        Assert.Equal(["web"], Assert.Single(Bought(back)).Spec.Pods);
    }

    [Fact]
    public void Corrected_pool_asks_anew_at_once()
    {
        var refused = Worker("a") with { Status = new NodeClaimStatus { SoldOut = [new SoldOutOffering { Until = Now.AddMinutes(9), Reason = "InvalidAMIID.NotFound" }] } };
        var waiting = Seen(General, refused) with { Waiting = [Pod("web", "1")] };
        Assert.Equal("InvalidAMIID.NotFound", PoolDecisions.Decide(waiting, Now).Status.Conditions!.Single(condition => condition.Type == "Ready").Message);

        var corrected = General with { Spec = General.Spec with { Ec2 = General.Spec.Ec2 with { Image = "ami-2" } } };
        waiting = waiting with { Pool = corrected, Pools = [corrected] };
        Assert.IsType<PoolEffect.Release>(PoolDecisions.Decide(waiting, Now).Effect);

        var leaving = refused with { Metadata = refused.Metadata with { DeletionTimestamp = Now } };
        Assert.Equal("ami-2", Assert.Single(Bought(waiting with { Claims = [leaving] })).Spec.Ec2.Image);
    }

    [Fact]
    public void Pool_says_when_there_is_no_range_left_for_the_pods_of_a_worker()
    {
        var seen = Seen(General, Worker("a") with { Spec = Worker("a").Spec with { PodRange = "10.200.0.0/24" } }) with { PodNetwork = "10.200.0.0/24", Waiting = [Pod("web", "1")] };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Null(decision.Effect);
        Assert.Equal("PodRangesUsedUp", decision.Status.Conditions!.Single(condition => condition.Type == "Ready").Reason);
    }

    /// <summary>The API does not know then which machines came after the backup.</summary>
    [Fact]
    public void After_a_restore_nothing_starts_or_ends_until_a_person_has_looked()
    {
        var seen = Seen(General with { Spec = General.Spec with { Min = 2 } }, Worker("a")) with
        {
            Hold = "restored",
            Leftovers = [new Instance { Id = "i-1", Type = "m7i.large", Zone = "us-east-1a", State = InstanceState.Running, Launched = Now.AddDays(-1) }],
        };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Null(decision.Effect);
        Assert.Equal("Restored", decision.Status.Conditions!.Single().Reason);
    }

    [Theory]
    [InlineData(-1, false, true, false), InlineData(-1, true, false, false), InlineData(-1, true, true, true)]
    [InlineData(1, false, false, true)]
    public void Instance_that_a_restore_has_left_without_a_claim_ends_only_with_the_consent_of_all_pools(
        int hoursAfterRestore, bool consent, bool otherConsents, bool ends)
    {
        var restored = Now.AddDays(-1);
        var instance = new Instance
        {
            Id = "i-1",
            Type = "m7i.large",
            Zone = "us-east-1a",
            State = InstanceState.Running,
            Launched = restored.AddHours(hoursAfterRestore),
        };
        var controller = new Host { Metadata = new() { Name = "c0" }, Status = new() { RestoreEpoch = restored.ToUnixTimeSeconds() } };
        var pool = General with { Spec = General.Spec with { Drain = new() { DeleteLocalData = consent } } };
        var other = new NodePool
        {
            Metadata = new() { Name = "other" },
            Spec = General.Spec with { Drain = new() { DeleteLocalData = otherConsents } },
        };
        var seen = Seen(pool) with { Pools = [pool, other], Leftovers = [instance], RestoredControllers = [controller] };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Equal(ends ? new PoolEffect.End("i-1") : null, decision.Effect);
        Assert.Equal(!ends, decision.Status.Conditions!.Any(one => one is { Type: "Degraded", Reason: "LocalData" }));
    }

    [Fact]
    public void Pool_is_in_progress_until_it_has_its_minimum_and_stalled_where_no_retry_helps()
    {
        var pool = General with { Spec = General.Spec with { Min = 1 } };

        Assert.Equal(["Ready", "Reconciling"], Holding(Seen(pool)));
        Assert.Equal(["Stalled"], Holding(Seen(pool) with { Obstacle = ("ClusterUnknown", "no description") }));
        Assert.Equal(["Ready"], Holding(Seen(pool, Worker("a"))));

        string[] Holding(PoolSeen seen)
        {
            pool = pool with { Status = PoolDecisions.Decide(seen, Now).Status };
            return [.. pool.Status.Conditions!.Where(condition => condition.Status == "True").Select(condition => condition.Type)];
        }
    }

    [Theory]
    [InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public void Worker_with_local_data_is_neither_consolidated_nor_replaced_without_consent(bool isOutdated, bool consents)
    {
        var seen = Underused("m7i.large", other: "2");
        var pod = seen.Load.Running[0];
        var pool = General with { Spec = General.Spec with { Drain = new() { DeleteLocalData = consents } } };
        var worker = seen.Claims[0] with { Spec = seen.Claims[0].Spec with { Labels = isOutdated ? null : seen.Claims[0].Spec.Labels } };
        seen = seen with
        {
            Pool = pool,
            Claims = [worker, seen.Claims[1]],
            Load = seen.Load with { Running = [pod with { Spec = pod.Spec! with { Volumes = [new() { EmptyDir = new() }] } }] },
        };

        var decision = PoolDecisions.Decide(seen, Now);

        Assert.Equal(consents ? new PoolEffect.Release(worker) : null, decision.Effect);
        Assert.Equal(isOutdated && !consents, decision.Status.Conditions!.Any(condition => condition.Reason == "WorkerKept"));
        if (!consents)
        {
            var idle = seen with { IdleSince = new Dictionary<string, DateTimeOffset> { ["b"] = Now.AddHours(-1) } };
            Assert.Equal(new PoolEffect.Release(seen.Claims[1]), PoolDecisions.Decide(idle, Now).Effect);
        }
    }

    [Theory]
    [InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public void Worker_without_pods_stays_for_its_local_volume_without_consent(bool isOutdated, bool consents)
    {
        var worker = Worker("a");
        worker = isOutdated ? worker with { Spec = worker.Spec with { Labels = null } } : worker;
        var seen = Seen(General with { Spec = General.Spec with { Drain = new() { DeleteLocalData = consents } } }, worker) with
        {
            IdleSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddHours(-1) },
            Load = PoolLoad.None with { Storage = new ClusterStorage([], [LocalVolume.On("a")], [], []) },
        };

        Assert.Equal(consents ? new PoolEffect.Release(worker) : null, PoolDecisions.Decide(seen, Now).Effect);
    }
}
