using Daytwo.Status;

namespace Daytwo.Cli.Tests.Status;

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

    private static StatusReport ReportWith(DateTimeOffset end) => StatusReport.Of(
        new ClusterObjects { ApiCertificate = new("-", "shown by the API", "CN=kube-apiserver", "CN=ca", "1", end, Served: true, Used: true) }, Now);
}
