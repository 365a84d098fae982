using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Etcd;

namespace Daytwo.Unit.Tests.Bootstrap.Upkeep;

/// <summary>No member may go unseen: a defragmentation would take one more from a cluster that lacks it.</summary>
public sealed class MembersByEndpointTests : IAsyncLifetime
{
    private readonly StandInEtcd _etcd = new();

    public async ValueTask InitializeAsync() => await _etcd.Start();

    public ValueTask DisposeAsync() => _etcd.DisposeAsync();

    [Theory]
    [InlineData(0, 1, 2)]
    [InlineData(3, 1, 2)]
    [InlineData(0, 1, 2, 3)]
    public async Task Each_member_is_seen_once_under_its_name_at_whatever_address(params int[] ports)
    {
        var found = await Read(ports);

        Assert.Equal(
            [("m0", _etcd.Url(ports[0]), "a"), ("m1", _etcd.Url(1), "b"), ("m2", _etcd.Url(2), "c")],
            found.Select(member => (member.Name, member.Address, member.Facts!.Id)));
    }

    [Fact]
    public async Task Members_that_are_silent_or_have_no_name_yet_go_by_their_addresses()
    {
        _etcd.Members[0] = (10, "", _etcd.Url(0));
        _etcd.Refuses = (member, _) => member != 10;

        var found = await Read(0, 1, 2);

        Assert.Equal([_etcd.Url(0), _etcd.Url(1), _etcd.Url(2)], found.Select(member => member.Name));
        Assert.Equal([(true, false), (false, true), (false, true)], found.Select(one => (one.Facts is not null, one.Fault is not null)));
    }

    [Fact]
    public async Task Members_without_an_endpoint_count_as_silent()
    {
        _etcd.Members.Add((13, "", ""));

        var found = await Read(0, 1);

        Assert.Equal([("m2", _etcd.Url(2)), ("peer-13", "")], found.Where(one => one.Facts is null).Select(one => (one.Name, one.Address)));
        Assert.Contains(_etcd.Url(2), found[2].Fault?.Message, StringComparison.Ordinal);
        Assert.Throws<BootstrapException>(() => DefragmentationPlan.Decide(found));
    }

    [Theory]
    [InlineData(0, 3)]
    [InlineData(1, 3)]
    [InlineData(2, 2)]
    public async Task Without_the_list_of_members_one_more_counts_as_silent_unless_all_are(int silent, int seen)
    {
        _etcd.Refuses = (member, method) => method == "MemberList" || member < 10 + silent;

        var found = await Read(0, 1);

        Assert.Equal((seen, 2 - silent), (found.Count, found.Count(member => member.Facts is not null)));
    }

    [Fact]
    public async Task Only_a_leader_of_a_working_cluster_hands_over_before_it_defragments()
    {
        await using var members = Reach(0, 1);
        var found = await members.Read(default);

        await members.Defragment(found[1], default);
        await members.Defragment(found[0], default);
        await members.MakeRoom(found[0], default);

        Assert.Equal(["11 Defragment", "10 MoveLeader 11", "10 Defragment", "10 Defragment"], _etcd.Changes);
    }

    [Fact]
    public async Task Member_forgets_by_itself_and_has_more_time_for_it_than_for_a_question()
    {
        await using var members = Reach(0, 1);

        await members.Forget((await members.Read(default))[1], 99, default);

        Assert.Equal(["11 Compact 99 1"], _etcd.Changes);
        Assert.NotEqual(_etcd.Timeouts["Status"], _etcd.Timeouts["Compact"]);
    }

    [Fact]
    public async Task Writes_are_allowed_by_ending_each_alarm_for_space_and_none_for_corruption()
    {
        await using var members = Reach(0);

        await members.AllowWrites((await members.Read(default))[0], default);

        // The action "deactivate", the member, and the alarm NOSPACE.
        Assert.Equal(["10 Alarm 2 10 1", "10 Alarm 2 12 1"], _etcd.Changes);
    }

    [Fact]
    public async Task Disposing_ends_all_connections()
    {
        var members = Reach(0);
        var found = await members.Read(default);

        await members.DisposeAsync();

        await Assert.ThrowsAsync<ObjectDisposedException>(() => members.Read(default));
        await Assert.ThrowsAsync<ObjectDisposedException>(() => members.MakeRoom(found[0], default));
    }

    private MembersByEndpoint Reach(params int[] ports) => new(new EtcdClientOptions
    {
        Endpoints = [.. ports.Select(port => new Uri(_etcd.Url(port)))],
        ConnectTimeout = TimeSpan.FromMinutes(1),
        Time = new FakeTimeProvider(),
    });

    private async Task<IReadOnlyList<SeenMember>> Read(params int[] ports)
    {
        await using var members = Reach(ports);
        return await members.Read(default);
    }
}
