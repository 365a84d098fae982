using Daytwo.Kubernetes.Kinds;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class UnwatchedMachinesTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-1, "daytwo certs rescue")]
    [InlineData(35, "daytwo cluster adopt")]
    public void Certificate_of_the_API_is_a_concern_near_its_end(int seconds, string remedy)
    {
        var report = ReportWith(Now.AddSeconds(seconds));

        Assert.False(report.Good);
        Assert.StartsWith(remedy, Assert.Single(report.Concerns, concern => concern.Name == "api-certificate").Command, StringComparison.Ordinal);
    }

    [Fact]
    public void Certificate_with_time_left_is_no_concern() =>
        Assert.DoesNotContain(ReportWith(Now.AddDays(200)).Concerns, concern => concern.Name == "api-certificate");

    [Fact]
    public void Cluster_whose_machines_nobody_has_looked_at_is_not_called_well()
    {
        var seen = new ClusterObjects { Nodes = new([new Node { Metadata = new() { Name = "w0" } }]) };

        var report = StatusReport.Of(seen, Now) with { Operator = new OperatorState(OperatorPresence.Running) };

        Assert.NotNull(report.Reservation);
        Assert.Null((report with { LacksAgents = false }).Reservation);
    }

    private static StatusReport ReportWith(DateTimeOffset end) => StatusReport.Of(
        new ClusterObjects { ApiCertificate = new("-", "shown by the API", "CN=kube-apiserver", "CN=ca", "1", end, Served: true, Used: true) }, Now);
}
