using Daytwo.Cli.Etcd;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Status;

namespace Daytwo.Unit.Tests.Cli.Upkeep;

public sealed class ReportedMembersTests
{
    [Theory]
    [InlineData("w0 heard 20m", null)]
    [InlineData("c1 heard 20m", "its agent does not report; --spec cluster.yaml asks the machine over ssh")]
    [InlineData("c1 etcd Stopped", "Stopped; 'daytwo status' says more")]
    [InlineData("c1 condition EtcdHealthy Full it is full", "it is full")]
    [InlineData("c1 members c1", "it counts 1 member, and there should be 3; 'daytwo status' says more")]
    public void Member_is_well_only_while_its_agent_says_so(string line, string? problem)
    {
        var cluster = new StoryCluster();
        cluster.Apply(line);

        var report = ReportedMembers.Of(new DescribedHosts(cluster.Objects.Hosts.Items, null), StoryCluster.Now);

        Assert.Equal([null, problem, null], report.Members.Select(member => member.Problem));
        Assert.Equal(problem is null, report.Good);
    }
}
