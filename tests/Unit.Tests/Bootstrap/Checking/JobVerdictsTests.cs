using Daytwo.AgentApi.Checking;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Checking;

namespace Daytwo.Unit.Tests.Bootstrap.Checking;

public sealed class JobVerdictsTests
{
    private readonly Dictionary<string, Blocker[]> _found = Jobs.All.ToDictionary(job => job, _ => Array.Empty<Blocker>());

    [Fact]
    public void Without_agents_only_jobs_over_ssh_and_in_pods_work()
    {
        _found[Jobs.Agents] = [Blocker.On("c0", "no key")];

        Assert.Equal(["backup", "restore", "rescue", "defragmentation", "webhooks"], Working([]));
        Assert.Equal(_found[Jobs.Agents], JobVerdicts.Of(Jobs.Upgrade, _found, []).Obstacles);
    }

    [Fact]
    public void Silent_worker_stops_only_the_jobs_in_which_it_has_a_part() => Assert.Equal(
        ["backup", "drill", "restore", "defragmentation", "encryption-key", "etcd-ca", "front-proxy-ca", "pools", "webhooks"],
        Working([Blocker.On("w0", "does not answer")]));

    private IEnumerable<string> Working(Blocker[] silent) => Jobs.All.Where(job => JobVerdicts.Of(job, _found, silent).Works);
}
