using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Claims;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>What a worker that ends waits for: budgets, and data that would go with its disk.</summary>
public sealed class ClaimEndTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly PlacedPod Web = new() { Metadata = new() { Name = "web" } };

    private static readonly PlacedPod Writer = JsonSerializer.Deserialize(
        """
        {"metadata": {"name": "writer"}, "spec": {
          "containers": [{"volumeMounts": [{"name": "data"}]}], "volumes": [{"name": "data", "hostPath": {"path": "/srv"}}]}}
        """,
        KubernetesJson.Default.PlacedPod)!;

    private static readonly ClaimSeen Ending = new(
        new NodeClaim
        {
            Metadata = new() { Name = "p0", DeletionTimestamp = Now },
            Status = new() { InstanceID = "i-1", LaunchedAt = Now.AddYears(1), ReadyAt = Now },
        },
        new Node { Metadata = new() { Name = "p0" }, Spec = new() { Unschedulable = true }, Status = new() { Ready = true } })
    {
        Pool = new NodePool(),
        Drain = new Drain([Web], null, ["default/web (its budget)"]),
    };

    [Theory]
    [InlineData(61), InlineData(80), InlineData(6000)]
    public void Budget_is_never_overridden_and_the_claim_says_what_it_waits_for(int minutes)
    {
        var decision = ClaimDecisions.Decide(Ending, Now.AddMinutes(minutes));

        Assert.IsType<ClaimEffect.Evict>(decision.Effect);
        Assert.True(ClaimEnd.IsHeld(Ending.Claim with { Status = decision.Status }));
        Assert.Contains("default/web (its budget)", Assert.Single(decision.Events).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Pod_that_must_not_be_disturbed_has_no_time_limit()
    {
        var marks = new Dictionary<string, string> { ["karpenter.sh/do-not-disrupt"] = "true" };
        var seen = Ending with { Drain = new Drain([Web with { Metadata = Web.Metadata with { Annotations = marks } }], null, []) };

        Assert.Null(ClaimDecisions.Decide(seen, Now.AddDays(1)).Effect);
    }

    [Fact]
    public void Held_drain_stays_held_and_says_so_once()
    {
        var first = ClaimDecisions.Decide(Ending, Now.AddHours(2));

        var second = ClaimDecisions.Decide(Ending with { Claim = Ending.Claim with { Status = first.Status } }, Now.AddHours(3));

        Assert.True(ClaimEnd.IsHeld(Ending.Claim with { Status = second.Status }));
        Assert.Empty(second.Events);
    }

    [Fact]
    public void Pod_that_is_evicted_late_has_its_time_to_end_and_no_more()
    {
        var evicted = Web with { Metadata = Web.Metadata with { DeletionTimestamp = Now.AddHours(5) } };
        var seen = Ending with { Drain = new Drain([evicted], null, []) };

        Assert.Null(ClaimDecisions.Decide(seen, Now.AddHours(5)).Effect);
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(seen, Now.AddHours(5.25)).Effect);
    }

    [Fact]
    public void Budget_does_not_keep_a_worker_that_is_dead_or_reclaimed()
    {
        var later = Now.AddDays(1);

        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(Dead(Ending), later).Effect);
        Assert.IsType<ClaimEffect.Delete>(ClaimDecisions.Decide(Ending with { TakenBackAt = later.AddMinutes(2) }, later).Effect);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void Data_on_its_disk_keeps_even_a_dead_worker_unless_the_pool_consents(bool isVolume)
    {
        var seen = isVolume
            ? Ending with { Drain = new Drain([], null, []), PersistentVolumes = [LocalVolume.On("p0")] }
            : Ending with { Drain = new Drain([Writer], null, []) };
        var consenting = seen with { Pool = new() { Spec = new() { Drain = new() { DeleteLocalData = true } } } };

        var decision = ClaimDecisions.Decide(seen, Now);

        Assert.Null(decision.Effect);
        Assert.Equal("LocalData", Assert.Single(decision.Events).Reason);
        Assert.NotNull(ClaimDecisions.Decide(consenting, Now).Effect);
        Assert.Null(ClaimDecisions.Decide(Dead(seen), Now).Effect);
        Assert.IsType<ClaimEffect.Terminate>(ClaimDecisions.Decide(Dead(consenting), Now).Effect);
    }

    private static ClaimSeen Dead(ClaimSeen seen)
    {
        var status = seen.Claim.Status with { Conditions = [new() { Type = "Failed", Status = "True", Reason = ClaimJoin.Unrepaired }] };
        return seen with { Claim = seen.Claim with { Status = status }, Node = seen.Node! with { Status = new() { Ready = false } } };
    }
}
