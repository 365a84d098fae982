using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Etcd.Maintenance;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class RestoreStepsTests : RestoreStory
{
    [Fact]
    public async Task Api_is_closed_after_all_are_prepared_and_opened_after_all_have_the_same_data_and_know_of_the_restore()
    {
        await Apply();

        Assert.Equal(
            [
                "lock c0 c1 c2", "prepare-restore c0 c1 c2", "check-prepared-restore c0 c1 c2", "CloseApi c0 c1 c2",
                "ExchangeData c0 c1 c2", "enter-epoch lb w0 w1", "StartEtcd c0 c1 c2", "make-room c0 c1 c2", "hash-data c0 c1 c2",
                "allow-writes c0", "enter-epoch c0 c1 c2", "mark-hosts c0", "OpenApi c0 c1 c2", "Finish c0 c1 c2",
            ],
            Steps);
        Assert.All(Machines.Orders(Verbs.TakeRestoreStep), one => Assert.Equal(new("20261222t041500z", one.Order.Step, false), one.Order));
        var epochs = Machines.Orders(Verbs.EnterEpoch).Concat(Machines.Orders(Verbs.MarkHosts));
        Assert.All(epochs, one => Assert.Equal(Now.ToUnixTimeSeconds(), one.Order));
        Assert.Equal(0, Machines.OpenConnections);
    }

    [Theory]
    [InlineData("c2", "prepare-restore", "CloseApi")]
    [InlineData("c2", "check-prepared-restore", "CloseApi")]
    [InlineData("c2", "take-restore-step", "ExchangeData")]
    [InlineData("c2", "make-room", "allow-writes")]
    [InlineData("c0", "allow-writes", "OpenApi")]
    [InlineData("c2", "enter-epoch", "OpenApi")]
    [InlineData("c0", "mark-hosts", "OpenApi")]
    public async Task Failure_of_one_member_keeps_all_from_going_on(string machine, string verb, string notTaken)
    {
        Machines.Fail(machine, verb);

        Mentions($"{machine}: {verb}", (await Assert.ThrowsAnyAsync<Exception>(Apply)).Message);
        Assert.False(Took(notTaken));
    }

    [Fact]
    public async Task Restore_that_has_closed_the_api_goes_on_without_the_checks_and_the_snapshot()
    {
        await Reach(RestorePhase.Exchanging);
        Machines.Fail("c0", RestoreVerbs.CheckMachine.Name);

        await Restore.Apply(await Plan(), _ => throw new IOException("the store is gone"), default);

        Assert.Equal(["lock c0 c1 c2", "CloseApi c0 c1 c2"], Steps[..2]);
    }

    [Theory]
    [InlineData(110, true)]
    [InlineData(130, false)]
    public async Task Members_get_two_minutes_to_have_the_same_data(int seconds, bool opens)
    {
        Machines.On(Verbs.HashData, (name, _) =>
            new KeyValueHash(name == "c2" && Clock.GetUtcNow() < Now.AddSeconds(seconds) ? 8u : 7u, 2_000_000_000, 0));

        var failure = await Record.ExceptionAsync(Apply);

        Assert.Equal((opens, opens, !opens), (Took("allow-writes"), Took("OpenApi"), failure is BootstrapException));
    }

    [Theory]
    [InlineData(2_000_000_000, true)]
    [InlineData(500_005_101, true)]
    [InlineData(500_005_100, false)]
    [InlineData(5_100, false)]
    public async Task Data_is_compared_at_the_lowest_revision_which_must_be_a_restored_one(long lowest, bool opens)
    {
        Machines.On(Verbs.HashData, (name, at) => new KeyValueHash(7, at > 0 ? at : name == "c1" ? lowest : 2_000_000_009, 0));

        var failure = await Record.ExceptionAsync(Apply);

        Assert.Equal((opens, !opens), (Took("OpenApi"), failure is BootstrapException));
        Assert.Equal(opens ? [0, lowest] : [0], Machines.Orders(Verbs.HashData).Select(one => one.Order).Distinct());
        Assert.Equal(opens, Progress.Any(said => said.What.Contains($"{lowest}", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Api_stays_closed_until_a_slow_worker_knows_of_the_restore()
    {
        var worker = new TaskCompletionSource();
        await Reach(RestorePhase.Ready);
        Machines.Slow["w1"] = worker.Task;

        var restore = Apply();

        Assert.Equal((true, false), (Took("StartEtcd"), Took("OpenApi")));
        worker.SetResult();
        await restore;
        Assert.True(Took("OpenApi"));
    }

    [Fact]
    public async Task Worker_that_is_off_is_named_and_skipped()
    {
        Machines.Unreachable["w0"] = ScriptedMachines.Silence;

        await Apply();

        Assert.Equal("c0 c1 c2 lb w1", Machines.Asked(Verbs.EnterEpoch));
        Mentions(ScriptedMachines.Silence, Assert.Single(Progress, said => said.Machine == "w0").What);
    }

    [Fact]
    public async Task Kubelet_is_restarted_where_the_snapshot_has_no_node()
    {
        Machines.On(Verbs.StoredNodes, (_, _) => ["w0"]);
        Machines.Profiles["w0"] = Machines.Profiles["w1"] = null;

        await Apply();

        Assert.Equal([("w1", "kubelet.service")], Machines.Orders(Verbs.Restart));
        Assert.Equal(["OpenApi c0 c1 c2", "restart w1", "Finish c0 c1 c2"], Steps[^3..]);
    }

    [Theory]
    [InlineData(true, 3, true)]
    [InlineData(true, int.MaxValue, false)]
    [InlineData(false, 1, false)]
    public async Task Only_a_machine_that_is_busy_for_a_while_is_waited_for(bool busy, int times, bool restores)
    {
        Machines.Fail("c1", ScriptedMachines.Lock.Name, busy, times);

        var failure = await Record.ExceptionAsync(Apply);

        Assert.Equal((restores, busy && !restores), (Took("prepare-restore"), failure is BootstrapException));
    }

    [Theory]
    [InlineData("other", RestorePhase.Ready, false)]
    [InlineData(null, RestorePhase.Exchanging, false)]
    [InlineData(null, RestorePhase.Ready, true)]
    public async Task Plan_is_void_when_another_command_has_worked_on_a_restore_since(string? id, RestorePhase phase, bool undo)
    {
        var order = await Reach(RestorePhase.Ready);
        var (plan, back) = (await Plan(), await Restore.PlanUndo(default));
        Members["c2"] = Members["c2"] with { Restore = new(order with { Id = id ?? order.Id }, phase, undo) };

        Mentions("c2", await Refused(() => Apply(plan)));
        Mentions("c2", await Refused(() => Restore.Undo(back, default)));
        Assert.Equal(["lock c0 c1 c2"], Steps);
    }

    [Fact]
    public async Task Separate_etcd_gets_the_data_and_notes_the_restore_before_the_controllers_close_the_api()
    {
        SeparateEtcd();

        await Apply();

        Assert.Equal(
            [
                "lock c0 c1 c2 e0 e1", "prepare-restore e0 e1", "check-prepared-restore e0 e1", "check-restore-data c0 c1 c2",
                "Announce e0 e1", "CloseApi c0 c1 c2", "ExchangeData e0 e1", "enter-epoch lb w0 w1", "StartEtcd e0 e1", "make-room e0 e1",
                "hash-data e0 e1", "allow-writes e0", "enter-epoch c0 c1 c2 e0 e1", "mark-hosts e0", "OpenApi c0 c1 c2", "Finish e0 e1",
            ],
            Steps);
        Assert.All(Machines.Orders(Verbs.TakeRestoreStep), one => Assert.Equal(one.Machine[0] == 'c', one.Order.WithoutMember));
    }

    [Fact]
    public async Task Controller_without_a_member_must_be_able_to_read_what_was_prepared()
    {
        SeparateEtcd();
        Machines.On(RestoreVerbs.CheckData, (name, demands) =>
            new DataFit(name == "c2" && demands.DefragmentedBytes == 77 ? [new(StoredKind.Secret, "key9", null)] : [], null));

        Mentions("key9", await Refused(Apply));
        Assert.Empty(Machines.Orders(Verbs.TakeRestoreStep));
    }

    [Fact]
    public async Task Undo_exchanges_the_data_behind_a_closed_api_and_restarts_what_the_workers_have()
    {
        var order = await Reach(RestorePhase.Finished);
        Machines.Profiles["w0"] = null;
        Machines.Profiles["w1"] = new("prod", "w1", "w1", [new("containerd", "c.service", []), new("kubelet", "k.service", [])]);

        await Undo();

        Assert.Equal(
            [
                "lock c0 c1 c2", "CloseApi c0 c1 c2", "ExchangeData c0 c1 c2", "StartEtcd c0 c1 c2", "OpenApi c0 c1 c2", "restart w0 w1",
                "Finish c0 c1 c2",
            ],
            Steps);
        Assert.All(Machines.Orders(Verbs.TakeRestoreStep), one => Assert.Equal(new(order.Id, one.Order.Step, Undo: true), one.Order));
        Assert.Equal([("w0", "kubelet.service"), ("w0", "kube-proxy.service"), ("w1", "k.service")], Machines.Orders(Verbs.Restart));
        Assert.Contains(Progress, said => said.Machine == "w1" && said.What.Contains("k.service", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Undo_of_what_was_only_prepared_stops_nothing()
    {
        Release = new(null);
        await Reach(RestorePhase.Ready, "c1");

        await Undo();

        Assert.Equal(["lock c1", "Finish c1"], Steps);
    }

    [Theory]
    [InlineData(RestorePhase.Preparing, RestorePhase.Ready, false)]
    [InlineData(RestorePhase.Ready, RestorePhase.Ready, false)]
    [InlineData(RestorePhase.Undone, RestorePhase.Ready, false)]
    [InlineData(RestorePhase.Ready, RestorePhase.Exchanging, true)]
    [InlineData(RestorePhase.Undone, RestorePhase.Exchanging, true)]
    [InlineData(RestorePhase.Finished, RestorePhase.Finished, true)]
    public async Task Repeated_undo_restarts_the_control_plane_only_after_an_exchange(RestorePhase c1, RestorePhase c2, bool restarts)
    {
        var order = await Reach(RestorePhase.Undone);
        Members["c1"] = Members["c1"] with { Restore = new(order, c1, Undo: false) };
        Members["c2"] = Members["c2"] with { Restore = new(order, c2, Undo: false) };

        await Undo();

        string[] restart = ["CloseApi c0 c1 c2", "ExchangeData c0 c1 c2", "StartEtcd c0 c1 c2", "OpenApi c0 c1 c2"];
        Assert.Equal(["lock c0 c1 c2", .. restarts ? restart : [], "Finish c0 c1 c2"], Steps);
    }

    [Fact]
    public async Task Member_whose_preparation_was_undone_gets_the_snapshot_again()
    {
        var order = await Reach(RestorePhase.Ready);
        Members["c0"] = Members["c0"] with { Restore = new(order, RestorePhase.Undone, Undo: true) };

        await Apply();

        Assert.Equal([("c0", order.Id)], Machines.Orders(Verbs.PrepareRestore).Select(one => (one.Machine, one.Order.Id)));
    }

    [Fact]
    public async Task Undo_also_locks_the_controllers_without_a_member_and_ends_at_a_failure()
    {
        SeparateEtcd();
        await Reach(RestorePhase.Finished);
        Machines.Fail("c1", Verbs.TakeRestoreStep.Name);

        Mentions("c1", await Refused(Undo));
        Assert.Equal(["lock c0 c1 c2 e0 e1", "Announce e0 e1", "CloseApi c0 c1 c2"], Steps);
    }

    [Fact]
    public async Task Undo_does_not_wait_for_a_quorum_that_was_lost_before()
    {
        Lose("c1 c2");
        await Reach(RestorePhase.Finished);

        await Undo();

        var steps = Machines.Orders(Verbs.TakeRestoreStep);
        Assert.Equal([("c0", true)], steps.Select(one => (one.Machine, one.Order.WithoutQuorum)).Distinct());
    }
}
