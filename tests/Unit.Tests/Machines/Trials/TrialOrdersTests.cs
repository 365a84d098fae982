using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using Daytwo.Unit.Tests.Machines.Changing;

namespace Daytwo.Unit.Tests.Machines.Trials;

public sealed class TrialOrdersTests : IDisposable
{
    private const string Server = TrialRecord.ApiServer;
    private const string Before = "v1.36.3 --v=2";
    private const string OnTrial = "v1.37.1 --emulated-version=1.36 --v=2";
    private const string Committed = "v1.37.1 --v=2";
    private static readonly TrialRequest Step = new("1", Server);

    private readonly TrialMachine _machine = new(new HurriedClock());

    [Theory]
    [InlineData("/opt/kube-apiserver", "/opt/kube-apiserver FLAG")]
    [InlineData("/opt/kube-apiserver \\\n# --old \\\n--a=\"b c\" %H $ARGS", "/opt/kube-apiserver FLAG  --a=\"b c\" %H $ARGS")]
    [InlineData("/opt/kube-apiserver\\\r\n--a\r", "/opt/kube-apiserver FLAG --a")]
    [InlineData("-\"/kube-apiserver/bin/kube-apiserver\" --a", "-\"/kube-apiserver/bin/kube-apiserver\" FLAG --a")]
    [InlineData("/bin/bash -c 'exec kube-apiserver --a'", "/bin/bash -c 'exec kube-apiserver FLAG --a'")]
    [InlineData("/bin/false\nExecStart=\nExecStart=/opt/kube-apiserver --a", "/opt/kube-apiserver FLAG --a")]
    [InlineData("/opt/kube-apiserver.sh --a", null)]
    [InlineData("/usr/bin/docker run --name kube-apiserver image", null)]
    public void Flag_goes_behind_the_program_and_the_rest_stays_as_it_was_written(string command, string? expected)
    {
        WriteCommand(command);

        Assert.Equal(expected, new UnitFiles(_machine.Test.Files).StartWith(Server + ".service", Server, "FLAG"));
    }

    [Theory]
    [InlineData(true, Before)]
    [InlineData(false, Committed)]
    public async Task Steps_that_are_interrupted_and_repeated_leave_the_units_as_they_were(bool undo, string expected)
    {
        var units = _machine.Test.Tree("/etc/systemd");

        await Interrupted(() => _machine.Begin());
        Assert.Equal(OnTrial, _machine.Start());
        await Interrupted(() => undo ? _machine.Ask(UpgradeVerbs.UndoTrial, Step) : _machine.Ask(UpgradeVerbs.CommitTrial, Step));

        Assert.Equal(expected, _machine.Start());
        Assert.Equal(units, _machine.Test.Tree("/etc/systemd"));
        Assert.Empty(_machine.Record!.Programs);
        await Assert.ThrowsAsync<HostException>(() => _machine.Begin());
        await Assert.ThrowsAsync<HostException>(
            () => undo ? _machine.Ask(UpgradeVerbs.CommitTrial, Step) : _machine.Ask(UpgradeVerbs.UndoTrial, Step));
    }

    [Theory]
    [InlineData("v1.38.0", "--v=2", "needs the next minor release")]
    [InlineData("v1.36.4", "--v=2", "needs the next minor release")]
    [InlineData("v1.37.1", "--min-compatibility-version 1.36", "has --min-compatibility-version")]
    [InlineData("v1.37.1", "--emulated-version=1.35", "has --emulated-version")]
    public async Task What_has_no_way_back_is_refused_before_anything_stops(string release, string flags, string expected)
    {
        WriteCommand("/opt/kube-apiserver " + flags);

        var refusal = await Assert.ThrowsAsync<HostException>(() => _machine.Begin(release: release));

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
        Assert.Null(_machine.Record);
        Assert.Empty(_machine.Test.Services.Started);
    }

    [Fact]
    public async Task New_binary_that_does_not_work_ends_the_trial_with_the_reason()
    {
        _machine.Test.Services.Faults = _ => _machine.Start() == OnTrial ? "it panics" : null;

        await Assert.ThrowsAsync<HostException>(() => _machine.Begin());

        Assert.Equal((Before, TrialState.Undone), (_machine.Start(), _machine.Record!.State));
        Assert.Contains("it panics", _machine.Record.Fault, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Program_that_does_not_work_without_emulation_gets_it_back()
    {
        await _machine.Begin();
        _machine.Test.Services.Faults = _ => _machine.Start() == Committed ? "it panics" : null;

        await Assert.ThrowsAsync<HostException>(() => _machine.Ask(UpgradeVerbs.CommitTrial, Step));

        Assert.Equal(OnTrial, _machine.Start());
    }

    [Fact]
    public async Task Undo_that_breaks_a_working_apiserver_fails_each_time_so_that_no_other_follows()
    {
        await _machine.Begin();
        _machine.Test.Services.Faults = _ => _machine.Start() == Before ? "it panics" : null;

        await Assert.ThrowsAsync<HostException>(() => _machine.Ask(UpgradeVerbs.UndoTrial, Step));
        await Assert.ThrowsAsync<HostException>(() => _machine.Ask(UpgradeVerbs.UndoTrial, Step));
    }

    [Fact]
    public async Task Flag_that_a_rotation_adds_counts_during_the_trial_and_stays_after_it()
    {
        WriteCommand("/opt/kube-apiserver --runtime-config=a/v1beta1");
        await _machine.Begin();

        var (path, text) = new UnitFiles(_machine.Test.Files).WithFlag(Server + ".service", "key", "a")!.Value;
        _machine.Test.Write(path, text);
        new TrialFiles(_machine.Test.Files).UpdateDropIns();

        Assert.Equal("v1.37.1 --emulated-version=1.36 --emulation-forward-compatible=true --key=a --runtime-config=a/v1beta1", _machine.Start());
        await _machine.Ask(UpgradeVerbs.UndoTrial, Step);
        Assert.Equal("v1.36.3 --key=a --runtime-config=a/v1beta1", _machine.Start());
    }

    [Theory]
    [InlineData("override.conf")]
    [InlineData("zzzz_last.conf")]
    public async Task Drop_in_of_the_owner_keeps_the_emulation_and_a_copy_of_the_flag_does_not_outlast_it(string name)
    {
        await _machine.Begin();

        Override("--emulated-version=1.36 --v=3");
        await Assert.ThrowsAsync<HostException>(() => _machine.Ask(UpgradeVerbs.CommitTrial, Step with { Program = null }));
        var refusal = await Assert.ThrowsAsync<HostException>(() => _machine.Ask(UpgradeVerbs.UndoTrial, Step));
        Assert.Contains("would outlast the trial", refusal.Message, StringComparison.Ordinal);

        Override("--v=3");
        await _machine.Ask(UpgradeVerbs.UndoTrial, Step);
        Assert.Equal("v1.36.3 --v=3", _machine.Start());

        void Override(string flags)
        {
            _machine.Test.Write($"{TrialMachine.UnitOf(Server)}.d/{name}", $"[Service]\nExecStart=\nExecStart=/opt/{Server} {flags}\n");
            new TrialFiles(_machine.Test.Files).UpdateDropIns();
            Assert.Equal("v1.37.1 --emulated-version=1.36 --v=3", _machine.Start());
        }
    }

    [Fact]
    public async Task Restore_with_its_release_ends_a_trial_and_its_undo_brings_that_back()
    {
        await _machine.Begin();

        var order = await RestoreOlderRelease();

        Assert.Equal(("v1.35.4 --v=2", TrialState.Undone), (_machine.Start(), _machine.Record!.State));
        await _machine.Ask(RestoreVerbs.SwitchRelease, order with { Undo = true });
        Assert.Equal((OnTrial, Before), (_machine.Start(), _machine.Start("kube-scheduler")));
    }

    [Fact]
    public async Task Undo_of_that_restore_ends_a_trial_that_began_after_it()
    {
        var order = await RestoreOlderRelease();
        await _machine.Begin(release: TrialMachine.Old);

        await _machine.Ask(RestoreVerbs.SwitchRelease, order with { Undo = true });

        Assert.Equal(Before, _machine.Start());
        Assert.Empty(_machine.Record!.Programs);
    }

    [Fact]
    public async Task Restored_release_may_not_start_until_the_restore_opens_the_API()
    {
        var units = _machine.Test.Tree("/etc/systemd");
        var block = TrialMachine.UnitOf(Server) + ".d/daytwo-unfinished-restore.conf";

        var order = await RestoreOlderRelease();
        Assert.Contains($"AssertPathExists=!{block}\n", _machine.Test.Files.Read(block), StringComparison.Ordinal);
        await _machine.Ask(Verbs.TakeRestoreStep, new(order.Restore, RestoreStep.OpenApi, Undo: false) { WithoutMember = true });

        Assert.Equal(units, _machine.Test.Tree("/etc/systemd"));
    }

    [Theory]
    [InlineData("--feature-gates=Early=true,Late=true", "Early")]
    [InlineData("--feature-gates Late=true --feature-gates kube:Early=1", "Early")]
    [InlineData("--feature-gates=Early=false", "")]
    [InlineData("--runtime-config=a/v1alpha1,b/v1beta1=true,c/v1alpha2=false,api/all=true", "a/v1alpha1 api/all")]
    public async Task What_is_alpha_is_asked_of_the_old_release_also_during_a_trial(string flags, string expected)
    {
        const string Help = "[ $1 = --help ] && echo 'kube:Early=true|false (ALPHA) kube:Late=true|false (BETA)'";
        var files = _machine.Test.Files;
        files.Write("/opt/" + Server, $"#!/bin/sh\n{Help}\necho {TrialMachine.Old}", MachineFiles.Executable);
        WriteCommand("/opt/kube-apiserver " + flags);
        _machine.RunAll();

        Assert.Equal(expected, await Found());
        await _machine.Begin();
        Assert.Equal(expected, await Found());

        async Task<string> Found() =>
            string.Join(' ', await AlphaSettings.Of(ClusterProcesses.ServiceOf(Server, files)!, files, CancellationToken.None));
    }

    [Theory]
    [InlineData(true, Before)]
    [InlineData(false, Committed)]
    public async Task Trial_that_a_released_agent_began_can_end_either_way(bool undo, string expected)
    {
        await _machine.Begin();
        ReleasedJournals.Leave(_machine.Test, "upgrade-trial.json");

        await (undo ? _machine.Ask(UpgradeVerbs.UndoTrial, Step) : (Task)_machine.Ask(UpgradeVerbs.CommitTrial, Step));

        Assert.Equal(expected, _machine.Start());
    }

    [Fact]
    public async Task Release_that_a_released_agent_restored_can_be_undone()
    {
        var order = await RestoreOlderRelease();
        ReleasedJournals.Leave(_machine.Test, "restore-release.json");

        await _machine.Ask(RestoreVerbs.SwitchRelease, order with { Undo = true });

        Assert.Equal(Before, _machine.Start());
    }

    public void Dispose() => _machine.Dispose();

    private void WriteCommand(string command) => _machine.Test.Write(TrialMachine.UnitOf(Server), $"[Service]\nExecStart={command}\n");

    private async Task<ReleaseOrder> RestoreOlderRelease()
    {
        var (order, script) = (new ReleaseOrder("r1", "v1.35.4", Undo: false), TrialMachine.Script("v1.35.4"));
        await Assert.ThrowsAsync<HostException>(() => _machine.Ask(RestoreVerbs.CheckRelease, order.Release));
        foreach (var file in TrialRecord.ControlPlane.SelectMany(program => new[] { "amd64/" + program, "arm64/" + program }))
        {
            var path = "/mirror/dl.k8s.io/release/v1.35.4/bin/linux/" + file;
            _machine.Test.Write(path, script);
            _machine.Test.Write(path + ".sha256", Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(script))));
        }

        for (var time = 0; time < 2; time++)
        {
            await _machine.Ask(RestoreVerbs.PrepareRelease, order);
            await _machine.Ask(RestoreVerbs.SwitchRelease, order);
        }

        return order;
    }

    private async Task Interrupted(Func<Task> step)
    {
        _machine.Test.Services.OnRestart = () => throw new IOException("the power is cut");
        await Assert.ThrowsAsync<HostException>(step);
        _machine.Test.Services.OnRestart = _machine.RunAll;
        await step();
        _machine.Test.Services.Started.Clear();
        await step();
        Assert.Empty(_machine.Test.Services.Started);
    }
}
