using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Restoring;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class PeerLinksTests
{
    [Theory]
    [InlineData(true, true, false)]
    [InlineData(false, false, false)]
    [InlineData(false, true, true)]
    public async Task Port_that_refuses_is_a_problem_only_while_its_member_runs(bool listens, bool runs, bool isProblem)
    {
        using var port = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        port.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        if (listens)
        {
            port.Listen();
        }

        var member = Member($"https://{port.LocalEndPoint}") with { Live = runs ? new MemberFacts("1", "Follower", 1, null) : null };

        var problems = await PeerLinks.Problems(
            new Dictionary<string, RestorableMember> { ["c0"] = member, ["c1"] = member },
            (_, address) => PeerProbe.Try(new Uri(address), TimeProvider.System, CancellationToken.None));

        Assert.Equal(isProblem ? 2 : 0, problems.Count());
    }

    [Fact]
    public async Task Member_is_cut_off_when_none_of_its_addresses_answers()
    {
        var members = new Dictionary<string, RestorableMember> { ["c0"] = Member("lost,good"), ["c1"] = Member("lost") };

        var problems = await PeerLinks.Problems(
            members, (_, address) => Task.FromResult(address == "good" ? PeerContact.Made : new PeerContact("no route", IsRefused: false)));

        Assert.Equal("c0: cannot reach the etcd of c1 at lost (no route): check routes and firewalls", Assert.Single(problems).ToString());
    }

    private static RestorableMember Member(string peers) => new("etcd", peers, "3.6.16", "/var/lib/etcd", 0);
}
