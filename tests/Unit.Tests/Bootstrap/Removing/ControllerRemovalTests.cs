using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes.Results;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

public sealed class ControllerRemovalTests : RemovalStory
{
    private const string FromEtcd = "c0 removes https://10.240.0.11:2380, c0 removes c1";

    [Theory]
    [InlineData(false, $"ask, wipe c1, ask, {FromEtcd}, ask, {FromApi}", "c0 c1")]
    [InlineData(true, $"ask, {FromEtcd}, ask, {FromApi}", "c0")]
    public async Task Controller_stops_before_it_leaves_etcd_and_the_caller_is_asked_each_time(bool gone, string steps, string locked)
    {
        await Remove("c1", new() { Gone = gone }, beforeStep: () => Note("ask"));

        Assert.Equal((steps, locked, 0), (Changes, Machines.Asked(ScriptedMachines.Lock), Machines.OpenConnections));
        Assert.DoesNotContain(Api.Requests, one => one.Path == "/readyz");
    }

    /// <param name="others">A letter for each other member: it Works, is Off, has No leader, or is a Learner.</param>
    [Theory]
    [InlineData("W", false)]
    [InlineData("WW", true)]
    [InlineData("WO", false)]
    [InlineData("WN", false)]
    [InlineData("WL", false)]
    [InlineData("WWL", true)]
    [InlineData("WWO", false)]
    [InlineData("OWWW", true)]
    [InlineData("WWOO", false)]
    [InlineData("WWOL", false)]
    public async Task Other_voters_alone_must_be_a_quorum(string others, bool removes)
    {
        var states = others.Index().ToDictionary(other => $"c{other.Index + 1}", other => other.Item);
        var numbers = Enumerable.Range(0, others.Length + 1);
        Spec = Spec with { Controllers = [.. numbers.Select(i => new MachineSpec { Name = $"c{i}", Address = $"10.240.0.1{i}" })] };
        Machines.On(Verbs.ReadMember, (name, _) =>
            new(name, states[name] == 'L' ? "Learner" : "Follower", 1, "no leader") { LacksLeader = states[name] == 'N' });
        foreach (var name in states.Keys.Where(name => states[name] == 'O'))
        {
            Machines.Unreachable[name] = ScriptedMachines.Silence;
        }

        var cause = states.ContainsValue('O') ? ScriptedMachines.Silence : states.ContainsValue('N') ? "c2: no leader" : "c0";
        await (removes ? Remove("c0") : Refused(cause, () => Remove("c0")));

        Assert.Equal((removes, 0), (Changes.Length > 0, Machines.OpenConnections));
    }

    [Theory]
    [InlineData(true, "https://10.240.0.11:2380")]
    [InlineData(false, "https://10.240.0.13:2380")]
    public async Task Quorum_is_not_at_stake_for_a_member_that_is_lost_or_has_left(bool gone, string third)
    {
        Machines.Unreachable["c2"] = ScriptedMachines.Silence;
        Machines.On(Verbs.ListMembers, (_, _) => ["https://10.240.0.10:2380", "https://10.240.0.12:2380", third]);

        await Remove("c1", new() { Gone = gone });

        Assert.EndsWith($"{FromEtcd}, {FromApi}", Changes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("c2", MemberAlarm.NoSpace, false)]
    [InlineData("c1", MemberAlarm.NoSpace, true)]
    [InlineData("c2", MemberAlarm.Corrupt, true)]
    public async Task No_other_member_may_be_full(string member, string alarm, bool removes)
    {
        Machines.On(Verbs.ReadMember, (name, _) => new(name, "Follower", 1, null) { Alarms = [new("c1", "OTHER"), new(member, alarm)] });

        await (removes ? Remove("c1", Gone) : Refused(alarm, () => Remove("c1", Gone)));

        Assert.Equal(removes, Changes.Length > 0);
    }

    [Fact]
    public async Task Next_controller_removes_the_member_when_one_cannot()
    {
        Machines.Fail("c0", Verbs.RemoveMember.Name);

        await Remove("c1", Gone);

        Assert.Equal($"c2 removes https://10.240.0.11:2380, c2 removes c1, {FromApi}", Changes);
    }

    [Theory]
    [InlineData("list-members", "c0: list-members")]
    [InlineData("remove-member", "c0: remove-member")]
    [InlineData("remove-member", ScriptedMachines.Silence)]
    public async Task Api_keeps_a_controller_that_nobody_can_remove_from_etcd(string verb, string cause)
    {
        Machines.Fail("c0", verb);
        Machines.Unreachable["c2"] = ScriptedMachines.Silence;

        await Refused(cause, () => Remove("c1", Gone));

        Assert.Empty(Changes);
    }

    [Theory]
    [InlineData("c1", false, 503)]
    [InlineData("c1", true, 403)]
    [InlineData("w1", true, 503)]
    public async Task Nothing_changes_while_the_api_cannot_read_from_etcd(string name, bool mayBeDown, int code)
    {
        Intercept = asked => asked == "GET namespaces" ? CannedApi.Refusal(code, "Failure") : null;

        await Assert.ThrowsAsync<ApiErrorException>(() => Remove(name, apiMayBeDown: mayBeDown));

        Assert.Empty(Changes);
    }

    [Fact]
    public async Task Member_that_may_keep_the_api_down_leaves_and_the_api_is_waited_for()
    {
        Intercept = _ => Clock.GetElapsedTime(0).TotalSeconds < 2 ? CannedApi.Refusal(503, "ServiceUnavailable") : null;

        await Remove("c1", Gone, apiMayBeDown: true);

        Assert.Equal($"{FromEtcd}, {FromApi}", Changes);
    }
}
