using Daytwo.AgentApi.Checking;
using Daytwo.Bootstrap.Checking;

namespace Daytwo.Unit.Tests.Bootstrap.Checking;

public sealed class JobVerdictsTests
{
    private readonly Dictionary<string, Obstacle[]> _found = Jobs.All.ToDictionary(job => job, _ => Array.Empty<Obstacle>());

    [Fact]
    public void Without_agents_only_jobs_over_ssh_and_in_pods_work()
    {
        _found[Jobs.Agents] = [new Obstacle("c0", "no key")];

        Assert.Equal(["backup", "restore", "rescue", "defragmentation", "webhooks"], Working([]));
        Assert.Equal(_found[Jobs.Agents], JobVerdicts.Of(Jobs.Upgrade, _found, []).Obstacles);
    }

    [Fact]
    public void Silent_worker_stops_only_the_jobs_in_which_it_has_a_part() => Assert.Equal(
        ["backup", "drill", "restore", "defragmentation", "encryption-key", "etcd-ca", "front-proxy-ca", "pools", "webhooks"],
        Working([new Obstacle("w0", "does not answer")]));

    [Theory]
    [InlineData("c0: its clock is wrong", "c0", "its clock is wrong")]
    [InlineData("c0 has no room", "c0", "has no room")]
    [InlineData("c0, c1 are copies", "", "c0, c1 are copies")]
    public void Sentence_names_its_machine(string sentence, string machine, string message) =>
        Assert.Equal(new Obstacle(machine, message), Obstacle.Of(sentence, ["c0", "c1"]));

    private IEnumerable<string> Working(Obstacle[] silent) => Jobs.All.Where(job => JobVerdicts.Of(job, _found, silent).Works);
}
