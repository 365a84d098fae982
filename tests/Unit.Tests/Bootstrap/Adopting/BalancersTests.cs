using Daytwo.AgentApi.Probing;
using Daytwo.Bootstrap.Adopting;
using static Daytwo.Unit.Tests.Bootstrap.Adopting.Described;

namespace Daytwo.Unit.Tests.Bootstrap.Adopting;

public sealed class BalancersTests
{
    private const string Loopback = "https://127.0.0.1:6443";

    [Fact]
    public void Agents_use_the_proxy_of_their_node()
    {
        var adopted = Adoption.Decide(
            [
                Machine("c0", "10.0.0.10", Program("kube-apiserver", "bind-address=10.0.0.10")).Using(Loopback),
                Machine("c1", "10.0.0.11", Program("kube-apiserver")).Using("https://10.0.0.11:6443"),
                Machine("w0", "10.0.0.20", Program("kubelet"), Program("haproxy")).Using(Loopback),
            ],
            Now);

        Assert.Equal((true, "c0", null), (adopted.Spec.NodeProxy, adopted.Spec.Balancer.Name, adopted.Spec.Api));
        Assert.Equal([Loopback, "https://10.0.0.11:6443", Loopback], Agents(adopted));
        Assert.Equal(
            [null, "https://10.0.0.10:6443", null],
            adopted.Machines.Select(machine => ApiEndpoints.OthersOfAgent(adopted.Spec, machine, adopted.Machines)?.Single()));
    }

    [Fact]
    public void Agent_avoids_the_apiserver_of_its_own_machine_and_otherwise_follows_its_kubelet()
    {
        var adopted = Adoption.Decide(
            [
                Machine("c0", "10.0.0.10", Program("kube-apiserver"), Program("kubelet")).Using(Loopback),
                Machine("w0", "10.0.0.20", Program("kubelet")).Using("https://10.0.0.5:6443"),
                Machine("w1", "10.0.0.21", Program("kubelet")).Using("https://10.0.0.6:6443"),
                Machine("lb1", "10.0.0.6", Program("haproxy")),
                Machine("lb0", "10.0.0.5", Program("haproxy")),
            ],
            Now);

        Assert.Equal((false, "lb0", "lb1"), (adopted.Spec.NodeProxy, adopted.Spec.Balancer.Name, adopted.Spec.OtherBalancers!.Single().Name));
        Assert.Equal(["https://10.0.0.5:6443", "https://10.0.0.5:6443", "https://10.0.0.6:6443"], Agents(adopted).Take(3));
    }

    [Fact]
    public void Every_machine_is_in_the_spec_or_named_as_left_out()
    {
        var adopted = Adoption.Decide(
            [
                Machine("c0", "10.0.0.10", Program("kube-apiserver")).Using("https://10.0.0.100:8443"),
                Machine("nginx", "10.0.0.5").At("10.0.0.5", "10.0.0.100"),
                Machine("standby", "10.0.0.6"),
            ],
            Now);

        Assert.Equal(("nginx", "10.0.0.5", "https://10.0.0.100:8443"), (adopted.Spec.Balancer.Name, adopted.Spec.Balancer.Address, adopted.Spec.Api));
        Assert.Equal("standby", adopted.Gaps.Single(gap => gap.Text.StartsWith("is left out", StringComparison.Ordinal)).Machine);
    }

    [Fact]
    public void Lone_apiserver_keeps_its_port() => Assert.Equal(
        "https://10.0.0.10:443", Adoption.Decide([Machine("c0", "10.0.0.10", Program("kube-apiserver", "secure-port=443"))], Now).Spec.Api);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Advice_for_haproxy_does_not_take_out_apiservers_that_refuse_its_checks(bool answers)
    {
        var controller = Machine("c0", "10.0.0.10", Program("kube-apiserver")) with { Answers = new MachineAnswers { ApiAnswersAnyone = answers } };

        var gap = Assert.Single(Balancers.Gaps([controller, Machine("lb", "10.0.0.5", Program("haproxy", "config.httpchk=false"))]));

        Assert.Equal(!answers, gap.Text.Contains("first open /readyz", StringComparison.Ordinal));
    }

    private static IEnumerable<string> Agents(AdoptedCluster adopted) =>
        adopted.Machines.Select(machine => ApiEndpoints.OfAgent(adopted.Spec, machine, adopted.Machines));
}
