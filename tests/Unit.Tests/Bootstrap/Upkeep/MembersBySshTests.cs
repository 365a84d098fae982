using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Spec;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Upkeep;

public sealed class MembersBySshTests
{
    private readonly ScriptedMachines _machines = new(new HurriedClock());

    private ClusterSpec _spec = SpecReader.Read(SpecSample.Text, "the sample");

    public MembersBySshTests() => _machines.On(Verbs.ReadMember, (name, _) => new MemberFacts($"id-{name}", "Follower", 1, null));

    [Fact]
    public async Task Machine_that_is_off_has_a_silent_member_and_the_others_keep_one_connection_each()
    {
        _machines.Unreachable["c1"] = ScriptedMachines.Silence;
        await using (var members = Reach())
        {
            await members.Read(default);
            var found = await members.Read(default);

            Assert.Equal([("c0", "id-c0"), ("c1", null), ("c2", "id-c2")], found.Select(member => (member.Name, member.Facts?.Id)));
            Assert.Contains(ScriptedMachines.Silence, found[1].Fault?.Message, StringComparison.Ordinal);
            Assert.Equal(2, _machines.OpenConnections);
        }

        Assert.Equal(0, _machines.OpenConnections);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Next_to_machines_for_etcd_a_controller_counts_only_if_it_says_that_it_has_a_member(bool memberAnswers)
    {
        _spec = _spec with { Adopted = true, Etcd = [new MachineSpec { Name = "e0", Address = "10.240.0.30" }] };
        _machines.On(RestoreVerbs.MemberStarts, (name, _) => name == "c0");
        _machines.Fail("c0", Verbs.ReadMember.Name, times: memberAnswers ? 0 : 1);
        _machines.Unreachable["c2"] = ScriptedMachines.Silence;
        await using var members = Reach();

        var found = await members.Read(default);

        Assert.Equal([("c0", memberAnswers), ("e0", true)], found.Select(member => (member.Name, member.Facts is not null)));
    }

    [Fact]
    public async Task Each_step_goes_to_the_machine_of_its_member()
    {
        await using var members = Reach();
        var found = await members.Read(default);

        await members.Forget(found[1], 99, default);
        await members.Defragment(found[2], default);
        await members.MakeRoom(found[0], default);
        await members.AllowWrites(found[1], default);

        Assert.Equal([("c1", 99L)], _machines.Orders(Verbs.ForgetHistory));
        Assert.Equal([("c2", "id-c2")], _machines.Orders(Verbs.Defragment));
        Assert.Equal(("c0", "c1"), (_machines.Asked(Verbs.MakeRoom), _machines.Asked(Verbs.AllowWrites)));
    }

    [Fact]
    public async Task Adopted_machine_that_does_not_say_how_its_etcd_is_reached_is_not_touched()
    {
        _spec = _spec with { Adopted = true };
        _machines.Profiles["c0"] = null;
        _machines.On(Verbs.Describe, (_, _) => new HostDescription());
        await using var members = Reach();
        var found = await members.Read(default);

        await Assert.ThrowsAsync<BootstrapException>(() => members.Defragment(found[0], default));

        Assert.Empty(_machines.Orders(Verbs.Defragment));
    }

    [Theory]
    [InlineData("c2", true)]
    [InlineData("none", false)]
    public async Task Writes_have_stopped_if_one_member_that_answers_knows_of_an_alarm(string alarmed, bool isOn)
    {
        _machines.Unreachable["c0"] = ScriptedMachines.Silence;
        _machines.On(Verbs.ReadMember, (name, _) =>
            new MemberFacts(name, "Follower", 1, null) { Alarms = name == alarmed ? [new(name, MemberAlarm.NoSpace)] : [] });

        Assert.Equal(isOn, await WriteStop.IsOn(_spec, _machines.Open, default));
        Assert.Equal(0, _machines.OpenConnections);
    }

    private MembersBySsh Reach() => new(_spec, _machines.Open, (_, _) => { });
}
