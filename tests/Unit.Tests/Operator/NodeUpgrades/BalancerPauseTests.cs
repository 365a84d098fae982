using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class BalancerPauseTests
{
    /// <param name="delays">The shutdown delay of each apiserver. The first machine is next.</param>
    [Theory]
    [InlineData("kube-apiserver", "10s 10s 1m10s", 5)]
    [InlineData("kube-apiserver", "10s 10s", 15)]
    [InlineData("kube-apiserver", "10s 10s none", 15)]
    [InlineData("kube-apiserver", "9s 9s 9s", 15)]
    [InlineData("kube-apiserver", "soon 10s 10s", 15)]
    [InlineData("kube-apiserver", "none 10s 10s 10s", 15)]
    [InlineData("etcd", "10s 10s 10s", 15)]
    [InlineData("kube-scheduler", "none none none", 0)]
    public void Pause_is_short_only_among_three_apiservers_that_serve_on(string program, string delays, int seconds)
    {
        var hosts = delays.Split(' ').Select(Controller).ToArray();
        var next = new Outdated(hosts[0], program, program + ".service", new Version(1, 35, 4), new Version(1, 36, 3));

        Assert.Equal(TimeSpan.FromSeconds(seconds), BalancerPause.Before(next, hosts));
    }

    [Theory]
    [InlineData("member.service", 15)]
    [InlineData("kube-apiserver.service", 5)]
    public void Last_etcd_member_gets_the_full_pause_before_the_first_apiserver(string finished, int seconds)
    {
        var hosts = Enumerable.Repeat("10s", 3).Select(Controller).ToArray();
        var next = new Outdated(hosts[0], "kube-apiserver", "kube-apiserver.service", new Version(1, 35, 4), new Version(1, 36, 3));
        var last = new UpgradingHost { Name = "c2", StartedAt = DateTimeOffset.UnixEpoch, Done = [finished] };

        Assert.Equal(TimeSpan.FromSeconds(seconds), BalancerPause.Between(last, next, hosts));
    }

    private static Host Controller(string delay, int number)
    {
        var flags = delay == "none" ? null : new Dictionary<string, string> { ["shutdown-delay-duration"] = delay };
        var etcd = new HostProgram { Name = "etcd", Unit = "member.service" };
        return new Host
        {
            Metadata = new ObjectMeta { Name = $"c{number}" },
            Status = new HostStatus { Programs = [new HostProgram { Name = "kube-apiserver", Flags = flags }, etcd] },
        };
    }
}
