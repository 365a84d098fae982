using Daytwo.Status;
using Daytwo.Status.Dashboard.Redacting;
using Daytwo.Status.Dashboard.Rendering;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>Nothing that backups need expires or ages unseen. It is 2026-12-23T09:00:00Z.</summary>
public sealed class BackupKeyConcernsTests
{
    private const string Current = "keyCopy: {sealed: x, contents: new, recoveryKey: r, recoveryKeySetAt: 2026-12-01T00:00:00Z";
    private const string Rotated = "keys: [{name: Encryption, active: key2, activeSince: 2026-12-20T00:00:00Z}]";

    [Theory]
    [InlineData("keys: {contents: new}", Current + "}")]
    [InlineData("keys: {contents: new, problem: the store is down}", Current + "}")]
    [InlineData("keys: {contents: old}", Current + ", stored: true}")]
    [InlineData("keys: {}", Rotated)]
    [InlineData("keys: {problem: denied}", Rotated)]
    [InlineData("certificate: {secret: etcd-client, expiresAt: 2027-01-07T00:00:00Z}", Rotated)]
    public void All_is_well(string backup, string host)
    {
        var report = Judge(backup, host);

        Assert.Equal((true, null), (report.Good, report.Notices));
    }

    [Theory]
    [InlineData("keys: {contents: old}", Current + "}", "is older than a key or CA")]
    [InlineData("keys: {}", Current + "}", "is older than a key or CA")]
    [InlineData("keys: {problem: denied}", Current + ", stored: true}", "is not beside its snapshots: ")]
    [InlineData("keys: {}", "keyCopy: {problem: disk full}", "it cannot seal the cluster's keys: ")]
    [InlineData("certificate: {secret: etcd-client, expiresAt: 2027-01-05T00:00:00Z}", Rotated, "expires at 2027-01-05 00:00:00Z, and backups fail")]
    [InlineData("certificate: {secret: mine, expiresAt: 2026-12-05T00:00:00Z}", Rotated, "expired at 2026-12-05 00:00:00Z")]
    public void It_needs_a_person_also_on_the_page_without_names(string backup, string host, string problem)
    {
        var input = SampleCluster.Read(Objects(backup, host));

        Assert.All(
            [input, Redaction.Of(input)],
            page => Assert.Contains(
                problem, Assert.Single(StatusReport.Of(page.Objects, page.Now).Concerns).Problem, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2026-12-19T00:00:00Z", false)]
    [InlineData("2026-12-21T00:00:00Z", true)]
    public void Copy_from_an_earlier_release_is_judged_by_its_date(string sealedAt, bool isGood)
    {
        var report = Judge($"keys: {{sealedAt: {sealedAt}}}", Rotated);

        Assert.Equal(isGood, report.Good);
        Assert.StartsWith("daytwo cluster keys backup", Assert.Single(isGood ? report.Notices! : report.Concerns).Command, StringComparison.Ordinal);
    }

    [Fact]
    public void New_identity_is_to_be_written_down()
    {
        var report = Judge("keys: {contents: new}", Current + ", newIdentity: 'sha256:12'}");

        Assert.True(report.Good);
        Assert.Contains("Write down the new one, sha256:12.", Assert.Single(report.Notices!).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Page_shows_the_new_identity_and_that_all_is_well()
    {
        var input = SampleCluster.Read(Objects("keys: {contents: new}, snapshots: {count: 1}", Current + ", newIdentity: 'sha256:12'}"));
        var report = StatusReport.Of(input.Objects, input.Now) with { Operator = new OperatorState(OperatorPresence.Running) };

        var summary = SummarySection.Of(new ClusterView(input) { Report = report }).ToString();

        Assert.Contains("All is well", summary, StringComparison.Ordinal);
        Assert.Contains("Write down the new one, sha256:12.", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2026-12-01T00:00:00Z", false)]
    [InlineData("2026-12-23T08:59:00Z", true)]
    public void Machine_that_has_missed_the_recovery_key_is_named_once_it_had_time_to_report(string setAt, bool isGood)
    {
        var objects = Objects("keys: {contents: new}", Current.Replace("2026-12-01T00:00:00Z", setAt, StringComparison.Ordinal) + "}")
            + "\n---\n" + Host("c1", Rotated);

        var report = StatusReport.Of(SampleCluster.Read(objects).Objects, SampleCluster.Now);

        Assert.Equal(isGood ? [] : ["The recovery key that was set last is not known to c1. Set it again:"], report.Concerns.Select(one => one.Problem));
    }

    [Theory]
    [InlineData(13, false)]
    [InlineData(15, true)]
    public void Own_client_certificate_is_a_concern_two_weeks_ahead(int daysLeft, bool isGood)
    {
        var own = new CertificateRow("-", "your kubeconfig", "CN=admin", null, null, SampleCluster.Now.AddDays(daysLeft), null, null);
        var objects = SampleCluster.Read(Objects("keys: {}", Rotated)).Objects with { OwnCertificate = own };

        Assert.Equal(isGood, StatusReport.Of(objects, SampleCluster.Now).Good);
    }

    private static StatusReport Judge(string backup, string host) =>
        StatusReport.Of(SampleCluster.Read(Objects(backup, host)).Objects, SampleCluster.Now);

    private static string Objects(string backup, string host) =>
        $"{{kind: EtcdBackup, metadata: {{name: b}}, spec: {{schedule: '@daily'}}, status: {{conditions: [{{type: Ready, status: 'True'}}], {backup}}}}}"
        + "\n---\n" + Host("c0", host);

    private static string Host(string name, string status) =>
        $"{{kind: Host, metadata: {{name: {name}}}, status: {{role: Controller, reportedAt: 2026-12-23T08:59:30Z, {status}}}}}";
}
