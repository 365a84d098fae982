using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class ClusterMetricsTests
{
    [Fact]
    public void Series_follow_nodes_members_and_rotations()
    {
        var registry = new MetricsRegistry();
        var metrics = new ClusterMetrics(registry);
        var status = new HostStatus
        {
            Health = new HostHealth { EtcdMembers = [new HostEtcdPeer()] },
            Keys = [new HostKey { Name = KeyName.Encryption, Next = "key2" }],
        };
        Host[] reported = [new() { Metadata = new ObjectMeta { Name = "c0" }, Status = status }];
        var hosts = HostFilter.Apply(reported, Described.Cluster("c0", "c1", "c2"));

        metrics.Show(hosts, [new Node { Metadata = new ObjectMeta { Name = "w0" } }], []);
        Assert.Equal(
            [
                """daytwo_host_etcd_members_described{name="c0"} 3""",
                """daytwo_node_ready{name="w0"} 0""",
                """daytwo_rotation_unfinished{name="key Encryption"} 1""",
            ],
            Series(registry));

        metrics.Show(hosts, [], [new CertRotation { Spec = new CertRotationSpec { Key = KeyName.Encryption } }]);
        Assert.Equal(["""daytwo_host_etcd_members_described{name="c0"} 3"""], Series(registry));
    }

    private static string[] Series(MetricsRegistry registry) =>
        [.. registry.ToText().Split('\n').Where(line => line.StartsWith("daytwo_", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
}
