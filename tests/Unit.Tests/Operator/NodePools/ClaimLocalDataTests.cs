using System.Text.Json;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Claims;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>The end of a worker one of whose pods has local data.</summary>
public sealed class ClaimLocalDataTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly PlacedPod Cache =
        new() { Metadata = new() { Name = "cache" }, Spec = new() { Volumes = [new() { EmptyDir = new() }] } };

    private static readonly NodePool Consenting = new() { Spec = new() { Drain = new() { DeleteLocalData = true } } };

    private static readonly ClaimSeen Ending = new(
        new NodeClaim
        {
            Metadata = new() { Name = "p0", DeletionTimestamp = Now },
            Status = new() { InstanceID = "i-1", LaunchedAt = Now.AddYears(1), ReadyAt = Now },
        },
        new Node { Metadata = new() { Name = "p0" }, Spec = new() { Unschedulable = true }, Status = new() { Ready = true } })
    {
        Pool = new NodePool(),
        Drain = new Drain([Cache], null, []),
    };

    [Theory]
    [InlineData(0, false), InlineData(65, false), InlineData(6000, false), InlineData(0, true), InlineData(6000, true)]
    public void No_time_limit_ends_it_also_after_a_repair_has_given_up(int minutes, bool isUnrepaired)
    {
        var decision = ClaimDecisions.Decide(isUnrepaired ? Unrepaired(Ending) : Ending, Now.AddMinutes(minutes));

        Assert.Null(decision.Effect);
        Assert.False(ClaimEnd.IsDraining(Ending.Claim with { Status = decision.Status }));
        Assert.Equal("LocalData", Assert.Single(decision.Events).Reason);
    }

    [Fact]
    public void Its_other_pods_leave()
    {
        var web = new PlacedPod { Metadata = new() { Name = "web" } };

        var effect = ClaimDecisions.Decide(Ending with { Drain = new Drain([Cache, web], null, []) }, Now.AddDays(1)).Effect;

        Assert.Equal([web], Assert.IsType<ClaimEffect.Evict>(effect).Pods);
    }

    [Fact]
    public void After_a_late_consent_budgets_have_their_whole_time()
    {
        var seen = After(After(Ending, Now) with { Pool = Consenting }, Now.AddDays(1));

        Assert.False(ClaimEnd.IsHeld(After(seen, Now.AddDays(1).AddMinutes(59)).Claim));
        Assert.True(ClaimEnd.IsHeld(After(seen, Now.AddDays(1).AddMinutes(61)).Claim));
    }

    [Fact]
    public void Consent_outlasts_a_deleted_pool_and_ends_when_the_pool_takes_it_back()
    {
        var seen = Ending with { Claim = Ending.Claim with { Spec = new() { DeleteLocalData = true } } };

        Assert.Null(ClaimDecisions.Decide(seen, Now).Effect);
        Assert.IsType<ClaimEffect.Evict>(ClaimDecisions.Decide(seen with { Pool = null }, Now).Effect);
        Assert.Null(ClaimDecisions.Decide(Ending with { Pool = null }, Now).Effect);
    }

    [Fact]
    public void What_is_lost_anyway_holds_nothing_up()
    {
        var dead = Unrepaired(Ending) with { Node = Ending.Node! with { Status = new() { Ready = false } } };

        Assert.IsType<ClaimEffect.Evict>(ClaimDecisions.Decide(Ending with { TakenBackAt = Now.AddMinutes(2) }, Now).Effect);
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(dead, Now).Effect);
    }

    [Theory]
    [InlineData(InstanceState.Stopping, false), InlineData(InstanceState.Stopped, false), InlineData(InstanceState.Stopped, true)]
    public void Stopped_instance_keeps_its_disk_also_after_Kubernetes_has_evicted_the_pod(InstanceState state, bool isEvicted)
    {
        var pod = Cache with { Metadata = Cache.Metadata with { DeletionTimestamp = isEvicted ? Now : null } };
        var seen = Off(state) with { Drain = new Drain([pod], null, []) };

        var decision = ClaimDecisions.Decide(After(seen, Now), Now.AddDays(1));

        Assert.Null(decision.Effect);
        Assert.True(ClaimEnd.IsHeld(seen.Claim with { Status = decision.Status }));
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(seen with { Pool = Consenting }, Now).Effect);
    }

    [Fact]
    public void Stopped_instance_without_pods_stays_only_for_a_local_volume()
    {
        var empty = Off(InstanceState.Stopped) with { Drain = new Drain([], null, []) };

        var decision = ClaimDecisions.Decide(empty with { PersistentVolumes = [LocalVolume.On("p0")] }, Now);

        Assert.Null(decision.Effect);
        Assert.Equal("LocalData", Assert.Single(decision.Events).Reason);
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(empty, Now).Effect);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void Dead_worker_stays_for_a_local_volume(bool isUnrepaired)
    {
        var dead = Off(InstanceState.Running) with { Drain = new Drain([], null, []), PersistentVolumes = [LocalVolume.On("p0")] };

        AssertStaysUntilConsent(isUnrepaired ? Unrepaired(dead) : dead);
    }

    [Fact]
    public void Dead_worker_stays_for_a_hostPath_also_after_Kubernetes_has_evicted_the_pod()
    {
        var pod = new PlacedPod
        {
            Metadata = new() { Name = "db", DeletionTimestamp = Now },
            Spec = new()
            {
                Volumes = [new() { Name = "data", HostPath = new Dictionary<string, string> { ["path"] = "/srv/db" } }],
                Containers = [new() { VolumeMounts = [JsonElement.Parse("""{"name": "data"}""")] }],
            },
        };

        AssertStaysUntilConsent(Off(InstanceState.Running) with { Drain = new Drain([pod], null, []) });
    }

    [Fact]
    public void Worker_whose_Node_was_deleted_stays_for_a_local_volume()
    {
        var seen = Off(InstanceState.Running) with { Node = null, Drain = null };

        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(seen, Now).Effect);
        AssertStaysUntilConsent(seen with { PersistentVolumes = [LocalVolume.On("p0")] });
    }

    [Fact]
    public void Instance_that_is_started_again_has_its_whole_time_to_boot()
    {
        var stopped = After(After(Off(InstanceState.Running), Now) with { Instance = Off(InstanceState.Stopped).Instance }, Now);

        Assert.Null(ClaimDecisions.Decide(stopped with { Instance = Off(InstanceState.Running).Instance }, Now.AddDays(1)).Effect);
    }

    [Theory]
    [InlineData("false", true, true), InlineData("false", false, false), InlineData("true", true, false), InlineData("", true, false)]
    public void Data_of_a_DaemonSet_counts_only_if_its_pod_is_not_safe_to_evict(string annotation, bool hasData, bool stays)
    {
        var pod = new PlacedPod
        {
            Metadata = new()
            {
                Name = "store",
                OwnerReferences = [new() { ApiVersion = "apps/v1", Kind = "DaemonSet", Name = "store", Uid = "1", Controller = true }],
                Annotations = new Dictionary<string, string> { ["cluster-autoscaler.kubernetes.io/safe-to-evict"] = annotation },
            },
            Spec = hasData ? Cache.Spec : null,
        };
        var seen = Ending with { Drain = new Drain([pod], null, []) };

        Assert.Equal(stays ? null : new ClaimEffect.Terminate(), ClaimDecisions.Decide(seen, Now).Effect);
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(seen with { Pool = Consenting }, Now).Effect);
    }

    private static void AssertStaysUntilConsent(ClaimSeen seen)
    {
        var later = After(After(seen, Now), Now.AddDays(1));

        Assert.Null(ClaimDecisions.Decide(later, Now.AddDays(2)).Effect);
        Assert.True(ClaimEnd.IsHeld(later.Claim));
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(later with { Pool = Consenting }, Now.AddDays(2)).Effect);
    }

    private static ClaimSeen Off(InstanceState state) => Ending with
    {
        Node = Ending.Node! with { Status = new() { Ready = false } },
        Instance = new Instance { Id = "i-1", Type = "m7i.large", Zone = "us-east-1a", State = state, Launched = Now },
    };

    private static ClaimSeen After(ClaimSeen seen, DateTimeOffset wall) =>
        seen with { Claim = seen.Claim with { Status = ClaimDecisions.Decide(seen, wall).Status } };

    private static ClaimSeen Unrepaired(ClaimSeen seen)
    {
        var status = seen.Claim.Status with { Conditions = [new() { Type = "Failed", Status = "True", Reason = ClaimJoin.Unrepaired }] };
        return seen with { Claim = seen.Claim with { Status = status } };
    }
}
