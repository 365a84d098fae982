using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class HostMetricsTests
{
    private readonly MetricsRegistry _registry = new();
    private readonly HostMetrics _metrics;

    public HostMetricsTests() => _metrics = new HostMetrics(_registry, TimeProvider.System);

    private IEnumerable<string> Lines =>
        _registry.ToText().Split('\n').Where(line => line.StartsWith("daytwo_host_", StringComparison.Ordinal)).Select(line => line[12..]);

    [Fact]
    public void Conditions_are_1_or_0_and_absent_while_unknown()
    {
        _metrics.Show(Machine(new HostStatus
        {
            Conditions = [Condition("Ready", "False"), Condition("Reporting", "True"), Condition("PodNetwork", "Unknown")],
            CertificatesExpireAt = DateTimeOffset.UnixEpoch.AddDays(1),
            FreeDiskBytes = 1024,
        }));

        Assert.Equal(
            [
                "certificate_expiration_timestamp_seconds{name=\"w1\"} 86400",
                "free_disk_bytes{name=\"w1\"} 1024",
                "info{name=\"w1\",role=\"\",kubernetes_version=\"\",agent_version=\"\"} 1",
                "ready{name=\"w1\"} 0",
                "reporting{name=\"w1\"} 1",
                "restore_unchecked{name=\"w1\"} 0",
            ],
            Lines);
    }

    [Fact]
    public void Another_release_takes_the_place_of_the_old_one_and_a_machine_that_is_gone_leaves_nothing()
    {
        _metrics.Show(Machine(new HostStatus { Role = HostRole.Worker, KubernetesVersion = "v1.35.4" }));
        _metrics.Show(Machine(new HostStatus { Role = HostRole.Worker, KubernetesVersion = "v1.36.3", RestoreEpoch = 7 }));

        Assert.Equal(
            [
                "info{name=\"w1\",role=\"Worker\",kubernetes_version=\"v1.36.3\",agent_version=\"\"} 1",
                "restore_unchecked{name=\"w1\"} 1",
            ],
            Lines);
        _metrics.Forget("w1");
        Assert.Equal("", _registry.ToText());
    }

    [Fact]
    public void Faults_are_shown_while_they_last_unless_they_are_planned_or_the_machine_is_silent()
    {
        var frozen = new HostFault { Program = "kubelet", Reason = "Frozen" };
        var health = new HostHealth
        {
            Faults = [frozen, new HostFault { Program = "etcd", Reason = "Stopped", Planned = true }],
            EtcdMembers = [new HostEtcdPeer(), new HostEtcdPeer(), new HostEtcdPeer { Learner = true }],
        };

        Assert.Equal(["etcd_members{name=\"w1\"} 2", Fault("Frozen")], Shown(new HostStatus { Health = health }));
        var later = new HostHealth { Faults = [frozen with { Reason = "Stopped" }] };
        Assert.Equal([Fault("Stopped")], Shown(new HostStatus { Health = later }));
        Assert.Empty(Shown(new HostStatus { Health = health, Conditions = [Condition("Ready", "Unknown")] }));
        Assert.NotEmpty(Shown(new HostStatus { Health = health }));
        _metrics.Forget("w1");
        Assert.Equal("", _registry.ToText());

        static string Fault(string reason) => $"fault{{name=\"w1\",program=\"kubelet\",reason=\"{reason}\"}} 1";

        string[] Shown(HostStatus status)
        {
            _metrics.Show(Machine(status));
            return [.. Lines.Where(line => line.Split('{')[0] is "fault" or "etcd_members")];
        }
    }

    private static Host Machine(HostStatus status) => new() { Metadata = new ObjectMeta { Name = "w1" }, Status = status };

    private static Condition Condition(string type, string status) => new() { Type = type, Status = status, Reason = "Why", Message = "because" };
}
