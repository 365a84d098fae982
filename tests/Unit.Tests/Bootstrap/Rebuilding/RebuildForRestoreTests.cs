using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Manifests;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Unit.Tests.Bootstrap.Restoring;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

public sealed class RebuildForRestoreTests : RebuildStory
{
    /// <summary>1 GiB of etcd 3.6.</summary>
    private static readonly SnapshotManifest Snapshot = RestoreDecisionsTests.Snapshot;

    [Theory]
    [InlineData(true, true, RestorePhase.Finished, true)]
    [InlineData(false, true, RestorePhase.Finished, false)]
    [InlineData(true, false, RestorePhase.Finished, false)]
    [InlineData(true, null, RestorePhase.Finished, false)]
    [InlineData(true, true, RestorePhase.Exchanging, false)]
    [InlineData(true, true, null, false)]
    public async Task Restore_is_done_only_if_each_rebuild_has_begun_and_each_member_has_finished(
        bool continues, bool? isPlaced, RestorePhase? phase, bool isRestored)
    {
        Begun = isPlaced is { } placed ? Placed with { IsPlaced = placed } : null;
        Reach("c0", RestorePhase.Finished);
        Reach("c1", phase);

        Assert.Equal(isRestored, await For(PlanOf("c0", true), PlanOf("c1", true), Balancer(continues)).IsRestored(default));
    }

    [Fact]
    public async Task Machines_without_members_prove_no_restore() => Assert.False(await For(Balancer(continues: true)).IsRestored(default));

    [Fact]
    public async Task Replacement_is_advised_while_a_machine_that_is_left_has_a_quorum()
    {
        var restore = For(PlanOf("c0"), PlanOf("c1"));
        Assert.Matches("'daytwo cluster replace c0 --kit DIR'", await restore.BetterWay(default));

        Machines.Fail("c2", Verbs.ListStartedMembers.Name);
        Assert.Null(await restore.BetterWay(default));
        Assert.Equal(0, Machines.OpenConnections);
    }

    [Theory]
    [InlineData(2304, "v3.6.0", null)]
    [InlineData(2304, null, null)]
    [InlineData(2303, "v3.6.0", "^c0 .*/var/lib/etcd")]
    [InlineData(2304, "v3.5.21", "^copy .*v3.5.21.*newest")]
    public async Task New_member_needs_room_for_two_copies_and_an_etcd_that_reads_the_snapshot(int free, string? etcd, string? problem)
    {
        Disk = new(0, free * MiB);
        Saved = Saved with { Programs = etcd is null ? [Program("kubelet")] : [Program("kubelet"), Program("etcd", etcd)] };

        var refusal = await Record.ExceptionAsync(() => For(Balancer(continues: false), PlanOf("c0")).Check(Snapshot, [], default));

        Assert.Matches(problem ?? "^$", refusal?.Message ?? "");
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task New_member_is_not_checked_again_nor_without_a_snapshot(bool continues, bool hasSnapshot)
    {
        await For(PlanOf("c0", continues)).Check(hasSnapshot ? Snapshot : null, [], default);

        Assert.Empty(Machines.Heard);
    }

    [Theory]
    [InlineData(null, "c1: no unit|c2: no unit")]
    [InlineData(RestorePhase.Ready, "c1: no unit|c2: no unit")]
    [InlineData(RestorePhase.Exchanging, "c2: no unit")]
    public async Task Survivors_of_the_control_plane_are_checked_unless_the_restore_has_stopped_them(RestorePhase? phase, string problems)
    {
        Machines.On(RestoreVerbs.CheckMachine, (_, _) => new RestoreReadiness(["no unit"], [], "1.36.3", "/registry", HasApi: true));
        Reach("c1", phase);
        Members.Remove("c2");

        var refusal = await Refused(() => For(PlanOf("c0")).Check(null, ["c1", "c2", "lb"], default));

        Assert.Equal(problems.Split('|'), refusal.Split('\n')[..^1]);
    }

    private RebuildPlan Balancer(bool continues) =>
        PlanOf("lb", continues) with { Copy = Copy with { Saved = Saved with { DataFolder = null } } };

    private RebuildForRestore For(params RebuildPlan[] plans) => new(Spec, plans, Machines.Open);
}
