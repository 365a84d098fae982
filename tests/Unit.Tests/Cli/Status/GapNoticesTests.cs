using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class GapNoticesTests
{
    [Fact]
    public void Gap_of_several_machines_is_one_notice_and_no_concern()
    {
        var seen = new ClusterObjects { Hosts = new([With("w1", "kubelet is open"), With("w0", "kubelet is open"), With("w2")]) };

        var report = StatusReport.Of(seen, new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero));

        var notice = Assert.Single(report.Notices!);
        Assert.Equal(("w0", "has a critical gap (also on 1 other machine): kubelet is open"), (notice.Name, notice.Problem));
        Assert.DoesNotContain(report.Concerns, concern => concern.Problem.Contains("kubelet is open", StringComparison.Ordinal));
        Assert.Contains("critical gaps", report.Reservation, StringComparison.Ordinal);
    }

    private static Host With(string name, params string[] gaps) =>
        new() { Metadata = new ObjectMeta { Name = name }, Status = new HostStatus { Gaps = gaps } };
}
