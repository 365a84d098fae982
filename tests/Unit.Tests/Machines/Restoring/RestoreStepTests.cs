using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Etcd.Maintenance;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestoreStepTests : IAsyncDisposable
{
    private readonly RestoringMachine _machine = new();

    public RestoreStepTests() => _machine.Note(RestorePhase.Ready);

    private RestoreJournal? Noted => MemberRestore.ReadJournal(_machine.Files);

    [Theory]
    [InlineData(null, "one"), InlineData(RestorePhase.Preparing, "one"), InlineData(RestorePhase.Ready, "another")]
    public async Task Nothing_stops_for_a_restore_that_is_not_prepared(RestorePhase? phase, string id)
    {
        _machine.Files.Delete(Journal);
        if (phase is not null)
        {
            _machine.Note(phase.Value, Order with { Id = id });
        }

        await Assert.ThrowsAsync<HostException>(() => Take(RestoreStep.CloseApi));

        Assert.Equal((phase, 0), (Noted?.Phase, _machine.Services.Calls.Count));
    }

    [Theory]
    [InlineData(RestorePhase.Ready, RestoreStep.Announce, false, RestorePhase.Exchanging)]
    [InlineData(RestorePhase.Finished, RestoreStep.Announce, true, RestorePhase.Exchanging)]
    [InlineData(RestorePhase.Exchanging, RestoreStep.Finish, false, RestorePhase.Finished)]
    [InlineData(RestorePhase.Preparing, RestoreStep.Finish, true, RestorePhase.Undone)]
    public async Task Journal_says_how_far_a_restore_is_and_since_when(RestorePhase before, RestoreStep step, bool undo, RestorePhase after)
    {
        _machine.Note(before);

        await Take(step, undo);

        Assert.Equal((after, undo, 0), (Noted!.Phase, Noted.Undo, _machine.Services.Calls.Count));
        var since = MemberRestore.LastUnfinishedStep(_machine.Files);
        Assert.Equal(after == RestorePhase.Exchanging ? _machine.Machine.Time.GetUtcNow() : null, since);
    }

    [Fact]
    public void Damaged_journal_is_no_unfinished_restore()
    {
        _machine.Test.Write(Journal, "{");

        Assert.Null(MemberRestore.LastUnfinishedStep(_machine.Files));
    }

    [Theory]
    [InlineData(RestoreStep.CloseApi, "say, kill kube-scheduler, say, kill kube-controller-manager, say, kill kube-apiserver")]
    [InlineData(RestoreStep.ExchangeData, "say, kill etcd, say")]
    [InlineData(RestoreStep.StartEtcd, "say, restart etcd")]
    public async Task Each_action_is_announced_first_and_no_stop_waits_for_a_service(RestoreStep step, string calls)
    {
        await _machine.Restore.Take(new RestoreStepOrder("one", step, Undo: false), _ => _machine.Services.Calls.Add("say"), default);

        Assert.Equal(calls.Split(", "), _machine.Services.Calls);
    }

    [Theory]
    [InlineData(false, false, "restart"), InlineData(false, true, "restart"), InlineData(true, false, "restart")]
    [InlineData(true, true, "launch")]
    public async Task Only_an_undo_without_quorum_does_not_wait_for_services(bool undo, bool withoutQuorum, string start)
    {
        _machine.Note(RestorePhase.Exchanging, Order with { WithoutQuorum = withoutQuorum });

        await Take(RestoreStep.OpenApi, undo);

        Assert.Equal(Api.Split(' ').Select(program => $"{start} {program}"), _machine.Services.Calls);
    }

    [Fact]
    public async Task Service_that_does_not_work_ends_the_step()
    {
        _machine.Machine = _machine.Machine with { Time = new HurriedClock() };
        _machine.Test.Services.Faults = _ => "fault 17";

        var failure = await Assert.ThrowsAsync<HostException>(() => Take(RestoreStep.OpenApi));

        Assert.Contains("fault 17", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["restart kube-apiserver"], _machine.Services.Calls);
    }

    [Theory]
    [InlineData(RestoreStep.StartEtcd, false, false), InlineData(RestoreStep.StartEtcd, true, true)]
    [InlineData(RestoreStep.OpenApi, false, true)]
    public async Task Alarm_of_corruption_is_ended_only_when_etcd_starts_with_restored_data(RestoreStep step, bool undo, bool stays)
    {
        var etcd = await _machine.ServeEtcd();
        etcd.Alarms.UnionWith([AlarmType.Corrupt, AlarmType.NoSpace]);

        await Take(step, undo);

        Assert.Equal((stays, true), (etcd.Alarms.Contains(AlarmType.Corrupt), etcd.Alarms.Contains(AlarmType.NoSpace)));
    }

    [Fact]
    public async Task Machine_without_a_member_stops_its_API_with_the_retired_keys_back_and_notes_nothing()
    {
        _machine.Files.Delete(Journal);
        _machine.SetUp("kube-apiserver", "--encryption-provider-config=" + KeyFile);
        _machine.Test.Write(KeyFile, KeysWith("present"));
        _machine.Test.Write(KeyFile + ".retired", KeysWith("former"));

        await Take(RestoreStep.CloseApi, withoutMember: true);
        await Assert.ThrowsAsync<HostException>(() => Take(RestoreStep.ExchangeData, withoutMember: true));

        Assert.Contains("former", _machine.Files.Read(KeyFile), StringComparison.Ordinal);
        Assert.Equal(Api.Split(' ').Reverse().Select(program => "kill " + program), _machine.Services.Calls);
        Assert.Null(Noted);
    }

    [Theory]
    [InlineData("kube-apiserver"), InlineData("kube-controller-manager"), InlineData("kube-scheduler")]
    public async Task Block_holds_each_program_of_the_control_plane_and_lets_etcd_start(string program)
    {
        var block = $"/etc/systemd/system/{program}.service.d/daytwo-unfinished-restore.conf";

        await new StartBlock(_machine.Machine).Set(default);

        Assert.Contains($"\nAssertPathExists=!{block}\n", _machine.Files.Read(block), StringComparison.Ordinal);
        Assert.False(_machine.Files.HasFolder("/etc/systemd/system/etcd.service.d"));
    }

    [Fact]
    public async Task Block_of_the_control_plane_is_lifted_before_the_API_starts()
    {
        await new StartBlock(_machine.Machine).Set(default);

        await Take(RestoreStep.OpenApi);

        Assert.Equal(["read units", "read units", "restart kube-apiserver"], _machine.Services.Calls[..3]);
        Assert.Empty(Directory.GetDirectories(_machine.Files.Locate("/etc/systemd/system")));
    }

    [Fact]
    public async Task Log_in_a_folder_of_its_own_is_exchanged_with_the_data_and_comes_back_with_it()
    {
        _machine.SetUp("etcd", "--wal-dir=/wal");
        Array.ForEach([Data + "/member/db", "/wal/0.wal"], path => _machine.Test.Write(path, "old"));
        Array.ForEach([Folder + "/restored/db", "/wal/restore-one/restored/0.wal"], path => _machine.Test.Write(path, "new"));

        await Take(RestoreStep.ExchangeData);
        Assert.Equal(("new", "new"), (_machine.Files.Read(Data + "/member/db"), _machine.Files.Read("/wal/0.wal")));
        await Take(RestoreStep.ExchangeData, undo: true);
        await Take(RestoreStep.Finish, undo: true);

        Assert.Equal(("old", "old"), (_machine.Files.Read(Data + "/member/db"), _machine.Files.Read("/wal/0.wal")));
        Assert.Empty(Directory.GetDirectories(_machine.Files.Locate("/wal")));
    }

    [Theory]
    [InlineData(Folder + "/before/db"), InlineData("/wal/restore-one/before/0.wal"), InlineData("/wal/restore-one/moving/0.wal")]
    public async Task Undo_does_not_finish_while_etcd_lacks_files_from_before(string path)
    {
        _machine.SetUp("etcd", "--wal-dir=/wal");
        _machine.Test.Write(path, "old");

        await Assert.ThrowsAsync<HostException>(() => Take(RestoreStep.Finish, undo: true));

        Assert.Equal(("old", RestorePhase.Ready), (_machine.Files.Read(path), Noted!.Phase));
    }

    [Theory]
    [InlineData(true, false, 1), InlineData(true, true, 1), InlineData(false, true, 0)]
    public void Etcd_cannot_start_while_its_data_is_exchanged_beside_a_prepared_log(bool isPrepared, bool undo, int guards)
    {
        _machine.Files.CreatePrivateFolder(isPrepared ? "/wal/restore-one" : "/wal");
        var during = new List<int>();

        new RestoreLog(_machine.Files, "/wal", Order).Exchange(undo, () => during.Add(Guards()));

        Assert.Equal((guards, 0), (Assert.Single(during), Guards()));

        int Guards() => Directory.GetDirectories(_machine.Files.Locate("/wal"), "*.wal").Length;
    }

    [Fact]
    public async Task Restored_data_is_kept_when_a_member_that_had_none_is_undone()
    {
        _machine.Test.Write(Folder + "/restored/db", "new");

        await Take(RestoreStep.ExchangeData);
        await Take(RestoreStep.ExchangeData, undo: true);

        Assert.Equal((null, "new"), (_machine.Files.Read(Data + "/member/db"), _machine.Files.Read(Folder + "/undone/db")));
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private Task Take(RestoreStep step, bool undo = false, bool withoutMember = false) =>
        _machine.Restore.Take(new RestoreStepOrder("one", step, undo) { WithoutMember = withoutMember }, _ => { }, default);
}
