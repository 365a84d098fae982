using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Restoring;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class RestorePlanTests : RestoreStory
{
    [Fact]
    public async Task Plan_changes_nothing_and_has_the_revisions_of_those_that_know_theirs()
    {
        (Members["c0"], Members["c1"]) = (Members["c0"] with { Live = null }, Members["c1"] with { Live = null, StoredRevision = 9 });

        var plan = await Plan();

        Assert.Equal(new Dictionary<string, long> { ["c1"] = 9, ["c2"] = 5_100 }, plan.Revisions);
        Assert.Empty(Steps);
    }

    [Theory]
    [InlineData(5_100L, 0L, 1_000_005_100, 1_000_000_000)]
    [InlineData(5_101L, null, 1_000_005_101, 1_000_000_000)]
    [InlineData(5_100L - 1_000_000_000, null, 1_000_005_100, 2_000_000_000)]
    [InlineData(null, null, 1_000_005_100, 1_000_005_100)]
    public async Task Revisions_are_counted_from_the_snapshot(long? snapshot, long? lost, long revision, long raise)
    {
        Source = Source with { Snapshot = Source.Snapshot with { Revision = snapshot } };

        var plan = await Plan();

        Assert.Equal((lost, revision, raise), (plan.LostRevisions, plan.Order.Revision, plan.Order.RevisionRaise));
    }

    [Theory]
    [InlineData(RestorePhase.Ready)]
    [InlineData(RestorePhase.Finished)]
    public async Task Restore_of_another_snapshot_begins_anew_above_the_revision_of_the_last(RestorePhase phase)
    {
        var last = (await Plan()).Order with { Id = "earlier", Snapshot = "other", Revision = 7_000_000_000 };
        Members["c1"] = Members["c1"] with { Restore = new(last, phase, Undo: false) };

        var plan = await Plan();

        Assert.Equal((8_000_000_000, 3, TimeSpan.FromMinutes(12)), (plan.Order.Revision, plan.Receivers.Count, plan.LostTime));
    }

    [Theory]
    [InlineData(RestorePhase.Ready, 1, null, true)]
    [InlineData(RestorePhase.Ready, 0, null, false)]
    [InlineData(RestorePhase.Exchanging, 0, "newest", true)]
    public async Task Way_back_needs_data_on_every_member_unless_it_was_moved_aside(RestorePhase phase, int bytes, string? begun, bool back)
    {
        await Reach(phase);
        Members["c1"] = Members["c1"] with { DataBytes = bytes };

        var plan = await Restore.Plan(
            (interrupted, _) =>
            {
                Assert.Equal(begun, interrupted);
                return Task.FromResult(Source);
            },
            default);

        Assert.Equal(back, plan.CanBeUndone);
    }

    [Theory]
    [InlineData(RestorePhase.Ready, "2", "c1", false)]
    [InlineData(RestorePhase.Exchanging, "2", "c1", true)]
    [InlineData(RestorePhase.Undone, "1", "c0 c2", true)]
    public async Task Undo_is_of_the_last_restore_that_was_not_undone(RestorePhase second, string id, string machines, bool exchanges)
    {
        var order = (await Plan()).Order;
        Members["c0"] = Members["c0"] with { Restore = new(order with { Id = "1" }, RestorePhase.Ready, Undo: false) };
        Members["c1"] = Members["c1"] with { Restore = new(order with { Id = "2" }, second, Undo: false) };
        Members["c2"] = Members["c2"] with { Restore = new(order with { Id = "1" }, RestorePhase.Exchanging, Undo: false) };

        var plan = await Restore.PlanUndo(default);

        Assert.Equal((id, machines, exchanges), (plan.Restore, string.Join(' ', plan.Machines), plan.Exchanges));
    }

    [Theory]
    [InlineData("c2", false, 1, false)]
    [InlineData("c2", false, 0, true)]
    [InlineData("new", true, 1, false)]
    public async Task Undo_is_refused_once_a_member_has_data_that_was_not_restored(string name, bool hasJournal, int bytes, bool passes)
    {
        await Reach(RestorePhase.Finished, hasJournal ? null : "c0 c1");
        Members["c2"] = Members["c2"] with { Name = name, DataBytes = bytes };

        Assert.Equal(!passes, await Record.ExceptionAsync(() => Restore.PlanUndo(default)) is BootstrapException);
    }

    [Theory]
    [InlineData(RestorePhase.Preparing, 21, 38)]
    [InlineData(RestorePhase.Ready, 0, 17)]
    public async Task Forecast_grows_with_the_size_and_leaves_out_what_is_prepared(RestorePhase phase, int preparing, int total)
    {
        Source = Source with { Snapshot = Source.Snapshot with { Plain = new(2L << 30, "sha") } };
        await Reach(phase);

        var forecast = RestoreForecast.Of(await Plan());

        Assert.Equal((preparing, 17, total), (forecast.Preparing.TotalSeconds, forecast.Away.TotalSeconds, forecast.Total.TotalSeconds));
    }
}
