using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Checking;
using Daytwo.Unit.Tests.Bootstrap.Adopting;

namespace Daytwo.Unit.Tests.Bootstrap.Checking;

public sealed class DriftTests
{
    [Fact]
    public void Flags_differ_unless_they_only_name_their_machine()
    {
        var found = Drift.Differences([Worker(1, "v=2", "config.maxPods=50"), Worker(2, "v=2", "deprecation.cgroup-v1=old"), Worker(3, "v=9")]);

        Assert.Equal(
            ["config.maxPods of kubelet differs: '50' on w1; not set on w2, w3", "--v of kubelet differs: '2' on w1, w2; '9' on w3"],
            found.Select(one => one.Message));
    }

    private static AdoptedMachine Worker(int n, params string[] flags) => Described.Machine(
        $"w{n}",
        $"10.0.0.{n}",
        Described.Program("kubelet", [$"address=10.0.0.{n}", $"tls-cert-file=/w{n}.crt", $"pod-cidr=10.9.{n}.0/24", "cluster-dns=10.0.0.1", .. flags]));
}
