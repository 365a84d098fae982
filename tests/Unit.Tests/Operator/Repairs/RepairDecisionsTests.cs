using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Repairs;
using Daytwo.Runtime.Rules;
using static Daytwo.Crds.Hosts.RepairStep;

namespace Daytwo.Unit.Tests.Operator.Repairs;

/// <summary>The limits and the rare cases of a repair, which the stories do not tell.</summary>
public sealed class RepairDecisionsTests
{
    private const int Day = 24 * 3600;

    /// <summary>The step, and not the effect of that name.</summary>
    private const RepairStep RebootInstance = RepairStep.RebootInstance;

    private static readonly DateTimeOffset Now = new(2027, 1, 10, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(null, false, false, 300), InlineData(null, true, false, 260), InlineData(null, true, true, 300)]
    [InlineData(1, false, false, 20), InlineData(50, true, false, 20)]
    public void First_step_waits_for_after_less_the_time_in_which_a_death_goes_unnoticed(int? after, bool isSilent, bool isReady, int wait)
    {
        var policy = new RepairSpec { After = after * TimeSpan.FromSeconds(1), Conditions = ["DiskPressure", "KernelDeadlock"] };
        var seen = Sick(isSilent, policy) with { Node = NodeOf("p0", isReady), TrueConditions = ["KernelDeadlock"] };

        var early = Decide(With(seen, old => old with { Repair = new() { UnhealthySince = Ago(wait - 1) } }));

        Assert.Equal((null, Now.AddSeconds(1)), (early.Effect, early.WakeAt));
        Assert.NotNull(Begins(With(seen, old => old with { Repair = new() { UnhealthySince = Ago(wait) } })));
    }

    [Theory]
    [InlineData(Restart, null, false, 60, Reboot), InlineData(Restart, "refused", false, 60, Reboot)]
    [InlineData(Reboot, null, false, 120, Replace), InlineData(Reboot, "refused", false, 120, RebootInstance)]
    [InlineData(RebootInstance, null, true, 360, Replace), InlineData(RebootInstance, null, false, 480, Replace)]
    public void Each_step_has_its_time_to_work(RepairStep step, string? failure, bool isSilent, int wait, RepairStep next)
    {
        var attempt = new RepairAttempt { Step = step, At = Ago(900), Failure = failure };

        Assert.Null(Begins(Tried(Sick(isSilent), attempt with { CompletedAt = Ago(wait - 1) })));
        Assert.Equal(next, Begins(Tried(Sick(isSilent), attempt with { CompletedAt = Ago(wait) })));
    }

    [Theory]
    [InlineData(Restart, 179, false), InlineData(Restart, 180, true), InlineData(Reboot, 599, false), InlineData(Reboot, 600, true)]
    [InlineData(RebootInstance, 179, false), InlineData(RebootInstance, 180, true), InlineData(Replace, 3600, false)]
    public void Step_is_ordered_again_until_its_time_is_over_and_has_failed_then(RepairStep step, int age, bool fails)
    {
        var decision = Decide(Tried(Sick(), new RepairAttempt { Step = step, At = Ago(age) }));

        Assert.Equal(fails, Assert.Single(decision.Status.Attempts!).Failure is not null);
        Assert.Equal(!fails && step != Replace, decision.Effect is not null);
        Assert.Equal(fails ? Now : Now + OperationGate.PollInterval, decision.WakeAt);
    }

    [Theory]
    [InlineData(Restart, false), InlineData(RebootInstance, true)]
    public void Task_on_the_machine_stops_only_another_order_to_its_agent(RepairStep step, bool isOrdered)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = step, At = Ago(1) }) with { Task = Own(HostTaskState.Running) };

        Assert.Equal(isOrdered, Decide(seen).Effect is not null);
    }

    [Theory]
    [InlineData(Restart, HostTaskState.Succeeded, true, null), InlineData(Reboot, HostTaskState.Failed, true, "masked")]
    [InlineData(RebootInstance, HostTaskState.Failed, false, null)]
    public void Task_that_has_ended_is_cleared_and_completes_only_a_step_of_the_agent(
        RepairStep step, HostTaskState state, bool completes, string? failure)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = step, At = Ago(1) }) with { Task = Own(state) };

        var decision = Decide(seen);

        var attempt = Assert.Single(decision.Status.Attempts!);
        Assert.Equal((completes ? Now : null, failure), (attempt.CompletedAt, attempt.Failure));
        Assert.Equal(new MachineEffect.Clear(seen.Task), decision.Effect);
    }

    [Fact]
    public void Answer_of_EC2_completes_an_attempt_once()
    {
        var attempt = new RepairAttempt { Step = RebootInstance, At = Ago(9), CompletedAt = Ago(5) };

        Assert.Equal([attempt], Decide(Tried(Sick(), attempt) with { Answer = new RebootAnswer("no") }).Status.Attempts);
    }

    [Theory]
    [InlineData(Day - 1, Reboot, 4), InlineData(Day, Restart, 1)]
    public void Attempts_count_for_a_day(int age, RepairStep next, int remembered)
    {
        var seen = Tried(Sick(), [.. Enumerable.Repeat(new RepairAttempt { Step = Restart, At = Ago(age), CompletedAt = Ago(age) }, 3)]);

        Assert.Equal((next, remembered), (Begins(seen), Decide(seen).Status.Attempts!.Count));
    }

    [Theory]
    [InlineData(9, 0, Replace), InlineData(10, Day - 1, null), InlineData(10, Day, Replace)]
    public void Pool_stops_replacing_when_ten_have_failed_within_a_day(int lost, int age, RepairStep? next)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = RebootInstance, At = Ago(900), CompletedAt = Ago(900) });
        var status = new NodePoolStatus { Failures = [.. Enumerable.Repeat(new FailedWorker { At = Ago(age) }, lost)] };

        Assert.Equal(next, Begins(seen with { Pool = seen.Pool! with { Status = status } }));
    }

    [Theory]
    [InlineData("p0", false), InlineData("p1", true)]
    public void Agent_reboots_the_boot_that_was_seen_but_no_load_balancer(string balancer, bool reboots)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = Restart, At = Ago(900), CompletedAt = Ago(900) });
        seen = With(seen, old => old with { BootID = "boot-1" }) with { Machines = seen.Machines with { Balancers = [balancer] } };

        Assert.Equal(reboots ? "boot-1" : null, (Decide(seen).Effect as MachineEffect.Order)?.Spec.Reboot!.BootID);
    }

    [Theory]
    [InlineData("containerd", "runtime.service", null, "runtime.service"), InlineData("containerd", null, null, "cri.service")]
    [InlineData("containerd", null, "/var/lib/containerd", "k8s.service")]
    public void Faulty_containerd_is_restarted_before_kubelet_unless_its_disk_is_at_fault(
        string program, string? unit, string? folder, string restarted)
    {
        var seen = With(Sick(), old => old with
        {
            Health = new() { Faults = [new() { Program = "kubelet" }, new() { Program = program, Unit = unit, Folder = folder }] },
            Programs = [new() { Name = "kubelet", Unit = "k8s.service" }, new() { Name = "containerd", Unit = "cri.service" }],
        });

        Assert.Equal(restarted, Assert.IsType<MachineEffect.Order>(Decide(seen).Effect).Spec.Restart!.Unit);
    }

    [Theory]
    [InlineData("controller", true), InlineData("etcd", true), InlineData("unknown role", true), InlineData("no Node", true)]
    [InlineData("joining", false), InlineData("leaving", false), InlineData("controller without repair", false)]
    public void Repair_ends_for_a_machine_that_is_no_settled_worker(string machine, bool saysWhy)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = Restart, At = Ago(1) }) with { Task = Own(null) };

        var decision = Decide(machine switch
        {
            "controller" => With(seen, old => old with { Role = HostRole.Controller }),
            "etcd" => With(seen, old => old with { Role = HostRole.Etcd }),
            "unknown role" => With(seen, old => old with { Role = null }) with { Machines = new([], "undescribed") },
            "no Node" => seen with { Node = null },
            "joining" => seen with { Claim = seen.Claim! with { Status = new() } },
            "leaving" => seen with { Claim = seen.Claim! with { Metadata = new() { DeletionTimestamp = Now } } },
            _ => With(seen, old => old with { Role = HostRole.Controller }) with { Claim = null, Pool = null },
        });

        Assert.Equal((null, saysWhy, 0), (decision.Status.UnhealthySince, decision.Status.Message is not null, decision.Events.Count));
        Assert.Equal(machine == "unknown role", decision.Status.Message == "undescribed");
        Assert.IsType<MachineEffect.Clear>(decision.Effect);
    }

    [Fact]
    public void Policy_of_the_pool_overrules_that_of_the_Host()
    {
        var seen = Sick(policy: new() { After = TimeSpan.FromDays(1) });

        Assert.Null(Begins(seen with { Host = seen.Host with { Spec = new() { Repair = new() } } }));
    }

    [Theory]
    [InlineData(null, true), InlineData(HostTaskState.Waiting, true), InlineData(HostTaskState.Running, false)]
    public void Hold_withdraws_an_order_that_the_agent_has_not_begun(HostTaskState? state, bool isWithdrawn)
    {
        var seen = Tried(Sick(), new RepairAttempt { Step = Restart, At = Ago(1) }) with { Task = Own(state), WatchedSince = Now };

        Assert.Equal((isWithdrawn, 1), (Decide(seen).Effect is MachineEffect.Clear, Decide(seen).Status.Attempts!.Count));
    }

    [Fact]
    public void Hold_takes_back_a_replacement_that_the_pool_has_not_begun()
    {
        var reboot = new RepairAttempt { Step = Reboot, At = Ago(900), CompletedAt = Ago(900) };
        var seen = Tried(Sick(), reboot, new RepairAttempt { Step = Replace, At = Ago(1), Evidence = "dead" });

        Assert.Equal("dead", RepairPlan.GivenUp(seen.Host));
        Assert.Equal([reboot], Decide(seen with { WatchedSince = Now }).Status.Attempts);
    }

    [Theory]
    [InlineData(59, 120, null), InlineData(60, 119, null), InlineData(60, 120, Restart)]
    public void No_step_begins_in_the_first_minute_of_the_operator_or_two_minutes_after_a_hold(int leads, int free, RepairStep? step)
    {
        var seen = With(Sick(), old => old with { Repair = old.Repair! with { HoldEndedAt = Ago(free) } });

        Assert.Equal(step, Begins(seen with { WatchedSince = Ago(leads) }));
    }

    [Theory]
    [InlineData(false, false, 599, null), InlineData(true, true, 599, null)]
    [InlineData(true, false, 0, RebootInstance), InlineData(false, true, 600, RebootInstance)]
    public void Other_task_holds_for_ten_minutes_if_it_can_explain_the_fault(bool isSilent, bool isReboot, int age, RepairStep? step)
    {
        var task = new HostTask { Metadata = new() { CreationTimestamp = Ago(age) }, Spec = new() { Reboot = isReboot ? new() : null } };

        Assert.Equal(step, Begins(Sick(isSilent) with { Task = task }));
    }

    [Theory]
    [InlineData("canary", true), InlineData("stand-in", true), InlineData("of another", false), InlineData("not started", false)]
    [InlineData("on trial", false), InlineData("undone", false), InlineData("complete", false), InlineData("only held ones left", false)]
    public void Canary_is_left_alone_while_its_fault_can_stop_the_upgrade(string upgrade, bool isHeld)
    {
        var started = new NodeUpgradeStatus { StartedAt = Now };
        var status = upgrade switch
        {
            "stand-in" => started with { StandIn = "p0" },
            "not started" => new(),
            "on trial" => started with { Phase = UpgradePhase.Trial },
            "undone" => started with { Phase = UpgradePhase.Undone },
            "complete" => started with { Conditions = [new() { Type = "Complete", Status = "True", ObservedGeneration = 1 }] },
            "only held ones left" => started with { OthersDoneAt = Now, Held = [new() { Name = "p2" }] },
            _ => started,
        };
        var spec = new NodeUpgradeSpec { Canary = new() { Hosts = [upgrade is "stand-in" or "of another" ? "p1" : "p0"] } };

        var decision = Decide(Sick() with { Upgrades = [new() { Metadata = new() { Generation = 1 }, Spec = spec, Status = status }] });

        Assert.Equal(isHeld, decision.Status.OnHold == true);
    }

    [Theory]
    [InlineData("NotReady", 1, true), InlineData("NotReady", 2, false), InlineData("Ready and in repair", 1, true)]
    [InlineData("of another pool", 1, false), InlineData("joining", 1, false), InlineData("Ready", 1, false)]
    public void Second_unhealthy_member_of_the_pool_counts_towards_maxUnhealthy(string other, int most, bool isHeld)
    {
        // Its own Node is Ready, and its Host does not tell of the fault yet.
        var seen = Sick(policy: new() { MaxUnhealthy = new(most), Conditions = ["KernelDeadlock"] });
        var claim = seen.Claims[1] with { Spec = new() { Pool = other == "of another pool" ? "other" : "general" } };
        var repair = new RepairStatus { UnhealthySince = other == "Ready and in repair" ? Now : null };
        seen = seen with
        {
            TrueConditions = ["KernelDeadlock"],
            Nodes = [NodeOf("p0", true), NodeOf("p1", other.StartsWith("Ready", StringComparison.Ordinal)), .. seen.Nodes.Skip(2)],
            Claims = [seen.Claims[0], other == "joining" ? claim with { Status = new() } : claim, .. seen.Claims.Skip(2)],
            Machines = new([new Host { Metadata = claim.Metadata, Status = new() { Repair = repair } }], null),
        };

        Assert.Equal(isHeld, Decide(seen).Status.OnHold == true);
    }

    /// <param name="machines">
    /// A letter for each, small if it is NotReady: of the Pool, Joining it, of an Other pool, a Worker outside pools, or a Controller.
    /// The first one is to be repaired.
    /// </param>
    [Theory]
    [InlineData("ppPPPPP", false), InlineData("ppPPOOO", true), InlineData("ppPPWWW", true), InlineData("ppPPJJJ", true)]
    [InlineData("wwWWWWW", false), InlineData("wwWWPPP", true), InlineData("wwWWCCC", true), InlineData("wWccc", false)]
    [InlineData("pPPPoooO", false), InlineData("pPPPoooo", true), InlineData("pPPPooooCC", true)]
    public void Percentage_is_of_the_workers_of_the_same_pool_and_the_half_of_all_workers(string machines, bool isHeld)
    {
        var (seen, kinds) = (Sick(), machines.ToUpperInvariant());
        Node[] nodes = [.. machines.Select((letter, index) => NodeOf($"p{index}", char.IsUpper(letter)))];
        var claims = nodes.Zip(kinds).Where(one => one.Second is 'P' or 'J' or 'O').Select(one => new NodeClaim
        {
            Metadata = one.First.Metadata,
            Spec = new() { Pool = one.Second == 'O' ? "other" : "general" },
            Status = new() { ReadyAt = one.Second == 'J' ? null : Now },
        });
        var controllers = nodes.Where((_, index) => kinds[index] == 'C').Select(node => node.Metadata.Name);
        seen = kinds[0] == 'P' ? seen : seen with { Claim = null, Pool = null, Host = seen.Host with { Spec = new() { Repair = new() } } };
        Host[] hosts = [.. controllers.Select(name => ModelWorker.HostOf(name, HostRole.Controller, Now, Now))];

        Assert.Equal(isHeld ? null : Restart, Begins(seen with { Nodes = nodes, Claims = [.. claims], Machines = new(hosts, null) }));
    }

    private static DateTimeOffset Ago(int seconds) => Now.AddSeconds(-seconds);

    private static Decision<RepairStatus, MachineEffect> Decide(RepairSeen seen) => RepairDecisions.Decide(seen, Now);

    private static RepairStep? Begins(RepairSeen seen) => Decide(seen).Status.Attempts?.SingleOrDefault(one => one.At == Now)?.Step;

    /// <summary>Of the four workers of a pool, p0 has been NotReady for an hour.</summary>
    private static RepairSeen Sick(bool isSilent = false, RepairSpec? policy = null)
    {
        Node[] nodes = [.. Enumerable.Range(0, 4).Select(index => NodeOf($"p{index}", isReady: index > 0))];
        var member = new NodeClaim { Spec = new() { Pool = "general" }, Status = new() { ReadyAt = Ago(Day) } };
        var seen = new RepairSeen(ModelWorker.HostOf("p0", HostRole.Worker, isSilent ? Ago(3600) : Now, Now), nodes[0])
        {
            Claim = member,
            Pool = new NodePool { Spec = new() { Repair = policy ?? new() } },
            Nodes = nodes,
            Claims = [.. nodes.Select(node => member with { Metadata = node.Metadata })],
        };
        return With(seen, old => old with { Repair = new() { UnhealthySince = Ago(3600) } });
    }

    private static RepairSeen Tried(RepairSeen seen, params RepairAttempt[] attempts) =>
        With(seen, old => old with { Repair = old.Repair! with { Attempts = attempts } });

    private static RepairSeen With(RepairSeen seen, Func<HostStatus, HostStatus> change) =>
        seen with { Host = seen.Host with { Status = change(seen.Host.Status) } };

    private static Node NodeOf(string name, bool isReady) => new() { Metadata = new() { Name = name }, Status = new() { Ready = isReady } };

    private static HostTask Own(HostTaskState? state) => new()
    {
        Metadata = new() { CreationTimestamp = Now, Labels = new Dictionary<string, string> { [Operations.RepairLabel] = "p0" } },
        Status = new() { State = state, Message = "masked" },
    };
}
