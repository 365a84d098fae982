using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

public sealed class MemberReplacementTests : RebuildStory
{
    private const string Joins = "c1 add-member, c0 join-etcd, c1 promote-member";
    private const string Replaces = "c1 remove-member, " + Joins;

    private static readonly string Own = Peer("10.240.0.10");

    public MemberReplacementTests()
    {
        List([.. Members.Values.Select(member => member.Peers)]);
        foreach (var verb in new[] { Verbs.RemoveMember, Verbs.AddMember, Verbs.PromoteMember })
        {
            Machines.On(verb, (_, _) => true);
        }
    }

    private string Changes => string.Join(", ", Machines.Heard
        .Where(one => one.Verb is "remove-member" or "add-member" or "join-etcd" or "promote-member")
        .Select(one => $"{one.Machine} {one.Verb}"));

    [Fact]
    public async Task Machine_without_a_member_leaves_etcd_alone()
    {
        Saved = Saved with { DataFolder = null };

        Assert.Null(await Check());
        await Run();

        Assert.Empty(Machines.Heard);
    }

    [Theory]
    [InlineData(0, true, Replaces, 2)]
    [InlineData(1, true, Joins, 1)]
    [InlineData(0, false, Joins, 1)]
    public async Task Only_a_member_that_has_started_and_has_lost_its_data_is_removed(int data, bool hasStarted, string changes, int told)
    {
        Members["c0"] = Members["c0"] with { DataBytes = data, Peers = $"{Own},{Peer("10.240.0.11")}" };
        Machines.On(Verbs.ListStartedMembers, (_, _) => hasStarted ? [Own] : []);

        await Run();

        Assert.Equal(changes, Changes);
        var named = new[] { Verbs.RemoveMember, Verbs.AddMember, Verbs.PromoteMember }.SelectMany(Machines.Orders);
        Assert.All(named, one => Assert.Equal(Own, one.Order));
        Assert.Equal([Own, Peer("10.240.0.11"), Peer("10.240.0.12")], Assert.Single(Machines.Orders(RebuildVerbs.JoinEtcd)).Order);
        Assert.Equal((told, 0), (Progress.Count, Machines.OpenConnections));
    }

    /// <summary>The members talk over 10.1.0.0/24, which the spec does not name.</summary>
    [Theory]
    [InlineData("10.1.0.10", false, "", true)]
    [InlineData("10.1.0.10", false, "c2", false)]
    [InlineData("10.1.0.12", false, "", false)]
    [InlineData("10.240.0.12", false, "", false)]
    [InlineData("192.0.2.1", false, "", false)]
    [InlineData("10.1.0.10", true, "", true)]
    [InlineData("10.1.0.12", true, "", false)]
    public async Task Machine_takes_only_the_place_that_no_other_has(string claimed, bool isSeparate, string off, bool isTaken)
    {
        (Members["c0"], Members["c1"], Members["c2"]) = (Member(claimed), Member("10.1.0.11"), Member("10.1.0.12"));
        List($"{Peer("10.1.0.10")},{Peer("second")}", Peer("10.1.0.11"), Peer("10.1.0.12"));
        Machines.Unreachable[off] = ScriptedMachines.Silence;
        if (isSeparate)
        {
            SeparateEtcd();
            Members.Remove("c1");
        }

        var refusal = await Record.ExceptionAsync(Run);

        Assert.Equal((isTaken, isTaken), (refusal is not BootstrapException, Changes.Length > 0));
    }

    [Fact]
    public async Task Member_that_the_spec_lists_keeps_its_place_although_it_does_not_start()
    {
        Members["c0"] = Members["c2"] = Member("10.1.0.12");
        List(Peer("10.240.0.11"), Peer("10.1.0.12"));
        Machines.On(RestoreVerbs.MemberStarts, (_, _) => false);

        Assert.Matches("10.1.0.12.*10.240.0.10", await Refused(Run));
        Assert.Empty(Changes);
    }

    [Theory]
    [InlineData("10.240.0.10", " https://10.240.0.10:2380")]
    [InlineData("10.240.0.12", " 10.240.0.10")]
    public async Task Plan_names_the_lost_member_or_else_the_address_of_the_new_one(string listed, string named)
    {
        List(Peer("10.240.0.11"), Peer(listed));

        Assert.EndsWith(named, await Check(), StringComparison.Ordinal);
        Assert.Empty(Changes);
    }

    [Fact]
    public async Task Disk_must_hold_the_data_of_the_others_and_two_files_of_the_log_unless_the_join_has_begun()
    {
        Members["c1"] = Members["c1"] with { DataBytes = 100 * MiB };
        Disk = new(0, 228 * MiB);
        Assert.NotNull(await Check());

        Disk = new(0, (228 * MiB) - 1);
        Assert.Matches($"^c0 .*{Data}", await Refused(() => Check()));
        Assert.NotNull(await Check(continues: true));
    }

    [Fact]
    public async Task No_member_joins_while_a_restore_exchanges_the_data_of_another()
    {
        Machines.Fail("c0", Verbs.DescribeMember.Name);
        Reach("c2", RestorePhase.Finished);
        Assert.NotNull(await Check());

        Reach("c2", RestorePhase.Exchanging);
        Assert.Matches("c2.*daytwo restore apply", await Refused(() => Check()));
    }

    [Fact]
    public async Task Member_with_a_quorum_is_looked_for_among_the_others()
    {
        Machines.Fail("c1", Verbs.ListStartedMembers.Name);
        await Run();
        Assert.Equal("c2", Machines.Asked(Verbs.AddMember));

        Machines.Unreachable["c2"] = ScriptedMachines.Silence;
        Assert.Matches("^c1: .*\nc2: .*\n.*daytwo restore apply", await Refused(Run));
        Assert.Equal(0, Machines.OpenConnections);
    }

    private void List(params string[] peers) => Machines.On(RebuildVerbs.PeersByMember, (_, _) => peers);

    private Task<string?> Check(bool continues = false) =>
        new MemberReplacement(Spec, PlanOf("c0", continues), Machines.Open, Note).Check(default);

    private Task Run() => new MemberReplacement(Spec, PlanOf("c0"), Machines.Open, Note).Run(default);
}
