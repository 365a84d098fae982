using Daytwo.Agent.Machines.Members;
using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;

namespace Daytwo.Unit.Tests.Machines.Members;

/// <summary>Members are written as NAME:STATE, where the state is ok, down, lost (no leader), behind, or learner.</summary>
public sealed class QuorumTests
{
    [Theory]
    [InlineData("c0:ok c1:ok c2:ok", null)]
    [InlineData("c0:ok", null)]
    [InlineData("c0:ok c1:ok", null)]
    [InlineData("c0:down c1:ok c2:ok", null)]
    [InlineData("c0:ok c1:down c2:down", "c1 does not answer (refused); c2 does not answer (refused)")]
    [InlineData("c0:ok c1:ok c2:ok c3:ok c4:down", null)]
    [InlineData("c0:ok c1:ok c2:ok c3:learner", null)]
    [InlineData("c0:ok c1:ok c2:down", "c2 does not answer (refused)")]
    [InlineData("c0:ok c1:lost c2:ok", "c1 sees no leader")]
    [InlineData("c0:ok c1:ok c2:behind", "c2 is 9000 writes behind")]
    [InlineData("c0:ok c1:ok c2:ok c3:down c4:down", "c3 does not answer (refused); c4 does not answer (refused)")]
    public void Member_stops_only_if_the_others_are_a_majority(string members, string? faults)
    {
        var all = members.Split(' ').Select(member => member.Split(':')).ToArray();
        var view = new ClusterView(
            new MemberList(1, [.. all.Select((member, id) => new Member((ulong)id, member[0], [], [Address(member[0])], member[1] == "learner"))]),
            null,
            [.. all.Select((member, id) => new EndpointReport(new Uri(Address(member[0])), Status(member[1], (ulong)id), member[1] == "down" ? "refused" : null))]);

        Assert.Equal(
            faults is null ? null : $"etcd would lose its quorum without c0: {faults}; repair that member first", Quorum.Objection(0, view));
    }

    [Fact]
    public void Member_does_not_stop_when_the_others_could_not_be_listed()
    {
        var view = new ClusterView(null, "timed out", [new EndpointReport(new Uri(Address("c0")), Status("ok", 0), null)]);

        Assert.EndsWith("unknown whether it can do without this one: timed out", Quorum.Objection(0, view), StringComparison.Ordinal);
    }

    /// <summary>As when nobody sets <c>--name</c>.</summary>
    [Theory]
    [InlineData("ok", null)]
    [InlineData("down", "etcd would lose its quorum without https://c0:2380: https://c2:2380 does not answer (refused); repair that member first")]
    public void Members_with_the_same_name_are_told_apart(string last, string? objection)
    {
        string[] hosts = ["c0", "c1", "c2"];
        var view = new ClusterView(
            new MemberList(1, [.. hosts.Select((host, id) => new Member((ulong)id, "default", [$"https://{host}:2380"], [Address(host)], false))]),
            null,
            [.. hosts.Select((host, id) => new EndpointReport(
                new Uri(Address(host)), Status(host == "c2" ? last : "ok", (ulong)id), host == "c2" && last == "down" ? "refused" : null))]);

        Assert.Equal(objection, Quorum.Objection(0, view));
    }

    /// <summary>Everybody names 127.0.0.1, and whoever asks there asks himself.</summary>
    [Fact]
    public void Member_that_answers_for_another_one_does_not_count_twice()
    {
        const string own = "https://127.0.0.1:2379";
        var view = new ClusterView(
            new MemberList(1, [.. new[] { "c0", "c1", "c2" }.Select((host, id) => new Member((ulong)id, host, [], [own], false))]),
            null,
            [new EndpointReport(new Uri(own), Status("ok", 0), null), new EndpointReport(new Uri(own), Status("ok", 0), null), new EndpointReport(new Uri(own), Status("ok", 1), null)]);

        Assert.Contains("c2 does not answer at an address of its own", Quorum.Objection(0, view), StringComparison.Ordinal);
    }

    /// <summary>There is a quorum, so at least one of the two works.</summary>
    [Theory]
    [InlineData(true, 1UL, 2UL), InlineData(false, 1UL), InlineData(false)]
    public void Members_that_serve_only_their_own_machine_count_while_they_listen_to_peers(bool mayStop, params ulong[] listening)
    {
        const string own = "https://127.0.0.1:2379";
        var view = new ClusterView(
            new MemberList(1, [.. new[] { "c0", "c1", "c2" }.Select((host, id) => new Member((ulong)id, host, [], [own], false))]),
            null,
            [new EndpointReport(new Uri(own), Status("ok", 0), null)]);

        Assert.Equal(["c1", "c2"], Quorum.Unseen(view).Select(member => member.Name));
        Assert.Equal(mayStop, Quorum.Objection(0, view, listening) is null);
    }

    private static string Address(string member) => $"https://{member}:2379";

    private static MemberStatus? Status(string state, ulong id) => state == "down" ? null : new MemberStatus
    {
        ClusterId = 1,
        MemberId = id,
        Leader = state == "lost" ? 0UL : 1,
        RaftIndex = state == "behind" ? 1000UL : 10_000,
    };
}
