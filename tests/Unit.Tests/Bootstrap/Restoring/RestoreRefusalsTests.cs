using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Unit.Tests.Bootstrap.Adopting;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class RestoreRefusalsTests : RestoreStory
{
    [Fact]
    public async Task Controller_that_does_not_answer_must_be_named_as_gone()
    {
        Machines.Unreachable["c1"] = ScriptedMachines.Silence;

        Mentions("--without", await Refused(Plan));
    }

    [Theory]
    [InlineData(ScriptedMachines.Silence, true)]
    [InlineData("ssh: Could not resolve hostname c2", true)]
    [InlineData("WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!", true)]
    [InlineData("Permission denied (publickey)", false)]
    public async Task Machine_counts_as_gone_only_if_ssh_does_not_find_it(string said, bool isGone)
    {
        Lose("c2");
        Machines.Unreachable["c2"] = said;

        await Passes(isGone);
        Assert.Equal(isGone, Progress.Any(one => one.Machine == "c2"));
    }

    [Theory]
    [InlineData(false, true, "kubelet", false)]
    [InlineData(false, false, "kube-apiserver", true)]
    [InlineData(true, false, "kube-apiserver", false)]
    [InlineData(true, false, "kubelet", true)]
    public async Task Gone_machine_that_answers_must_not_start_etcd_or_serve_the_api(bool separate, bool starts, string runs, bool passes)
    {
        if (separate)
        {
            SeparateEtcd();
        }

        Without = ["c2"];
        Machines.On(RestoreVerbs.MemberStarts, (name, _) => name == "c2" && starts);
        Machines.On(Verbs.Describe, (_, _) => new HostDescription { Programs = [Described.Program(runs)] });

        await Passes(passes);
        Assert.Equal(0, Machines.OpenConnections);
    }

    [Theory]
    [InlineData(null, "c2", "c0 c1", false)]
    [InlineData(null, "c1 c2", "c0", true)]
    [InlineData("e0 e1", "c1 c2", "e0 e1", false)]
    [InlineData("e0 e1", "e1", "e0", true)]
    [InlineData("c0 e0 e1", "c2 e1", "c0 e0", true)]
    public async Task Quorum_counts_as_lost_with_half_of_the_members(string? separate, string gone, string left, bool isLost)
    {
        if (separate is not null)
        {
            SeparateEtcd(separate);
        }

        Lose(gone);

        var plan = await Plan();

        Assert.Equal((left, isLost), (string.Join(' ', plan.Order.Peers.Keys), plan.Order.WithoutQuorum));
        Assert.Equal((gone, separate is not null), (string.Join(' ', plan.Without), plan.IsAdopted));
    }

    [Fact]
    public async Task Member_must_be_left_to_restore_to()
    {
        SeparateEtcd();
        Lose("e0 e1");

        Assert.Equal(RestorePreflight.NoMember, await Refused(Plan));
    }

    [Theory]
    [InlineData(true, "--kit")]
    [InlineData(false, "daytwo cluster apply")]
    public async Task New_machines_come_from_the_kit_only_in_an_adopted_cluster(bool adopted, string remedy)
    {
        Spec = Spec with { Adopted = adopted };
        Lose("c0 c1 c2");

        Mentions(remedy, await Refused(Plan));
    }

    [Theory]
    [InlineData(3, "", true)]
    [InlineData(4, "", false)]
    [InlineData(3, "c2", true)]
    [InlineData(4, "c2", false)]
    public async Task Etcd_must_have_no_more_members_than_the_spec(int voters, string gone, bool passes)
    {
        (Members["c0"], Members["c1"]) = (Members["c0"] with { Voters = 1 }, Members["c1"] with { Voters = voters });
        Lose(gone);

        Assert.Equal(passes ? [] : ["4", "3"], Numbers(await Passes(passes)));
    }

    [Theory]
    [InlineData("e0 e1", 3, "c2", false)]
    [InlineData("e0 e1", 2, "c2", true)]
    [InlineData("e0 e1", 3, "e1 c2", false)]
    [InlineData("e0 e1", 2, "e1 c2", true)]
    [InlineData("e0 e1 c1 c2", 4, "c2", true)]
    public async Task Lost_controller_is_no_member_where_etcd_runs_elsewhere(string members, int voters, string gone, bool passes)
    {
        SeparateEtcd(members);
        Members["e0"] = Members["e0"] with { Voters = voters };
        Lose(gone);

        Assert.Equal(passes ? [] : ["3", "2"], Numbers(await Passes(passes)));
    }

    [Fact]
    public async Task Lost_controller_is_a_member_when_the_spec_also_has_it_under_etcd()
    {
        SeparateEtcd();
        Spec = Spec with { Etcd = [.. Spec.Etcd!, Spec.Machine("c2")] };
        Members["e0"] = Members["e0"] with { Voters = 3 };
        Lose("c2");

        await Passes(true);
    }

    [Theory]
    [InlineData("abc", true, false, true)]
    [InlineData("events", true, false, false)]
    [InlineData(null, true, false, true)]
    [InlineData("events", false, false, true)]
    [InlineData("events", true, true, true)]
    public async Task Etcd_on_a_controller_must_be_of_the_same_cluster(string? cluster, bool othersRun, bool hasBegun, bool passes)
    {
        SeparateEtcd("c0 e0 e1");
        await Reach(hasBegun ? RestorePhase.Exchanging : RestorePhase.Ready);
        Members["c0"] = Members["c0"] with { Live = cluster is null ? null : Members["c0"].Live! with { Cluster = cluster } };
        Members["e0"] = Members["e0"] with { Live = null };
        Members["e1"] = Members["e1"] with { Live = othersRun ? Members["e1"].Live : null };

        await Passes(passes);
    }

    [Theory]
    [InlineData(RestorePhase.Preparing, false)]
    [InlineData(RestorePhase.Ready, true)]
    [InlineData(RestorePhase.Exchanging, true)]
    [InlineData(RestorePhase.Finished, false)]
    public async Task Disk_needs_no_more_room_once_it_has_the_restored_data(RestorePhase phase, bool passes)
    {
        await Reach(phase);
        Members["c1"] = Members["c1"] with { FreeBytes = 0 };

        await Passes(passes);
    }

    [Theory]
    [InlineData(RestorePhase.Exchanging, false)]
    [InlineData(RestorePhase.Undone, true)]
    public async Task Undo_that_was_interrupted_must_be_finished_first(RestorePhase phase, bool passes)
    {
        Members["c1"] = Members["c1"] with { Restore = new((await Plan()).Order, phase, Undo: true) };

        await Passes(passes);
    }

    [Theory]
    [InlineData("c1", "3.6.16", "3.6.2", true)]
    [InlineData("c0", "3.6.16", "3.6.16", false)]
    [InlineData("c1", "", "", false)]
    public async Task Members_need_names_of_their_own_and_one_known_minor_release(string name, string first, string second, bool passes)
    {
        Lose("c2");
        (Members["c0"], Members["c1"]) = (Members["c0"] with { Version = first }, Members["c1"] with { Name = name, Version = second });

        await Passes(passes);
    }

    [Theory]
    [InlineData("abc", "https://10.99.0.1:2379", "other", true)]
    [InlineData("old", "https://10.99.0.1:2379", "c1", false)]
    [InlineData("old", "https://etcd.internal:2379", "c1", true)]
    [InlineData("old", "https://c1:2379", "other", true)]
    public async Task Snapshot_is_of_this_cluster_if_one_member_or_machine_fits(string cluster, string endpoint, string member, bool passes)
    {
        Members["c0"] = Members["c0"] with { Live = null };
        Source = Source with { Snapshot = Source.Snapshot with { Origin = new(cluster, "1", member, endpoint, "3.6.16") } };

        await Passes(passes);
    }

    [Fact]
    public async Task Machine_of_another_cluster_is_refused()
    {
        Machines.Profiles["c2"] = ScriptedMachines.Profile("c2") with { Cluster = "stage" };

        Mentions("stage", await Refused(Plan));
    }

    [Theory]
    [InlineData("c1", false)]
    [InlineData("e1", true)]
    public async Task Only_controllers_need_an_apiserver(string lacking, bool passes)
    {
        SeparateEtcd();
        Machines.On(RestoreVerbs.CheckMachine, (name, _) => Ready with { HasApi = name != lacking });

        await Passes(passes);
    }

    [Fact]
    public async Task Obstacles_come_first_and_once_with_their_machines()
    {
        Machines.On(RestoreVerbs.CheckMachine, (name, _) => Ready with { Obstacles = name == "c1" ? [] : ["expired"] });
        Machines.On(RestoreVerbs.ContactPeer, (name, _) => name == "c1" ? new("firewall", IsRefused: false) : PeerContact.Made);

        var problems = (await Refused(Plan)).Split('\n');

        Assert.Equal(("c0, c2: expired", 3), (problems[0], problems.Length));
        Mentions("firewall", problems[2]);
    }

    [Theory]
    [InlineData("fit", 0)]
    [InlineData("twin", 1)]
    [InlineData("newer", 1)]
    [InlineData("unlisted", 1)]
    [InlineData("cut off", 2)]
    [InlineData("failing", 1)]
    [InlineData("no member", 1)]
    public async Task Check_without_a_snapshot_finds_what_no_machine_sees_alone(string state, int problems)
    {
        Members["c1"] = state switch
        {
            "twin" => Members["c0"],
            "newer" => Members["c1"] with { Version = "3.7.0" },
            _ => Members["c1"] with { Voters = state == "unlisted" ? 4 : 3 },
        };
        Machines.On(RestoreVerbs.MemberStarts, (name, _) => state != "no member" && name[0] == 'c');
        Machines.On(RestoreVerbs.ContactPeer, (name, _) => new(state == "cut off" && name == "c1" ? "firewall" : null, IsRefused: false));
        Machines.Fail("c2", Verbs.DescribeMember.Name, times: state == "failing" ? 1 : 0);
        var sessions = await Task.WhenAll(Spec.Machines.Select(machine => Machines.Open(machine, default)));

        Assert.Equal(problems, (await RestorePreflight.Between(sessions.ToDictionary(session => session.Host), default)).Count);
    }

    private static IEnumerable<string> Numbers(string text) =>
        Names(text).Select(word => word.Trim(':')).Where(word => word.All(char.IsAsciiDigit));

    /// <returns>The refusal; empty when there is none.</returns>
    private async Task<string> Passes(bool expected)
    {
        if (!expected)
        {
            return await Refused(Plan);
        }

        Assert.Null(await Record.ExceptionAsync(Plan));
        return "";
    }
}
