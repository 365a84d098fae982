using System.Globalization;
using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.Hosts;

/// <summary>The worker a0 reports values that the API accepts and no agent writes. The certificate of c0 is due.</summary>
public sealed class OddReportTests
{
    private const string Usual = "2026-01-01T00:00:00Z";

    private static readonly DateTimeOffset Now = new(2026, 3, 30, 0, 0, 0, TimeSpan.Zero);
    private static readonly CertRotation Rotation = new() { Metadata = new ObjectMeta { Name = "all", Generation = 1 } };

    /// <summary>kube-apiserver takes each of these as a date-time.</summary>
    private static readonly string[] Dates =
    [
        Usual, "9999-12-31T23:59:59Z", "9999-12-31T23:59:59-12:00", "0001-01-01T00:00:00Z", "0000-01-01T00:00:00Z",
        "2026-01-01t00:00:00z", "2026-01-01T00:00:00+99:99",
    ];

    private static readonly string[] Names = ["CN=a0", "", "no name", "CN=\\\"", "O=a+CN=b", "1.2.3=#zz"];

    [Fact]
    public void No_date_or_name_of_a_worker_keeps_the_control_plane_from_its_renewal()
    {
        var random = new Random(46);
        var metrics = new HostMetrics(new MetricsRegistry(), TimeProvider.System);
        for (var round = 0; round < 500; round++)
        {
            var worker = Read("a0", () => random.GetItems(Dates, 1)[0], () => random.GetItems(Names, 1)[0]);

            metrics.Show(worker);
            HostDecisions.Decide(new WatchedHost(worker), Now);
            var lease = $$"""{"spec": {"renewTime": "{{random.GetItems(Dates, 1)[0]}}"} }""";
            var beat = JsonSerializer.Deserialize(lease, KubernetesJson.Default.Lease)!.Spec.RenewTime;
            var beating = worker with { Status = worker.Status with { Health = new HostHealth() } };
            HostDecisions.Decide(new WatchedHost(beating, beat) { BeatSeenAt = Now }, Now);
            _ = worker.Health(Now).Trouble;

            Assert.Equal("c0", Assert.IsType<MachineEffect.Order>(Decide(Rotation, worker).Effect).Host.Metadata.Name);
        }
    }

    [Theory]
    [InlineData("2026-01-01t10:00:00z", "2026-01-01T10:00:00Z")]
    [InlineData("2026-01-01t10:00:00.5+02:00", "2026-01-01T08:00:00.5Z")]
    [InlineData("2026-01-01T10:00:00+99:99", Usual)]
    [InlineData("9999-12-31T23:59:59-12:00", "9999-12-31T00:00:00Z")]
    [InlineData("0000-02-29T00:00:00Z", "0001-01-01T00:00:00Z")]
    public void Time_that_only_the_API_accepts_is_read_as_closely_as_possible(string reported, string read) => Assert.Equal(
        DateTimeOffset.Parse(read, CultureInfo.InvariantCulture), Read("a0", () => reported, () => "").Status.CertificatesExpireAt);

    [Fact]
    public void Text_that_is_no_date_is_refused_by_the_name_of_its_field()
    {
        var refusal = Assert.Throws<JsonException>(() => Read("a0", () => Usual, () => "", expiresAt: "tomorrow"));

        Assert.Contains("expiresAt", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HostTaskState.Failed, "2999-01-01T00:00:00Z")]
    [InlineData(HostTaskState.Succeeded, "2999-01-01T00:00:00Z")]
    [InlineData(HostTaskState.Failed, "9999-12-31T23:59:59Z")]
    public void Task_that_says_it_ended_in_the_future_delays_the_next_one_by_minutes(HostTaskState state, string completedAt)
    {
        var worker = Read("a0", () => Usual, () => "CN=a0");
        var json = $$"""{"metadata": {"name": "a0"}, "status": {"state": "{{state}}", "completedAt": "{{completedAt}}"} }""";
        var noted = Decide(Rotation, worker, JsonSerializer.Deserialize(json, CrdsJson.Default.HostTask)).Status;

        var waiting = Decide(Rotation with { Status = noted }, worker);

        Assert.InRange(waiting.WakeAt!.Value, Now, Now.AddMinutes(20));
    }

    /// <summary>The API would refuse the whole status of the rotation, and with it every further step.</summary>
    [Fact]
    public void Message_of_a_task_fits_into_the_condition_that_quotes_it()
    {
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "a0" },
            Status = new HostTaskStatus { State = HostTaskState.Failed, Message = new string('x', 32_768) },
        };

        var status = Decide(Rotation, Read("a0", () => "2026-03-29T00:00:00Z", () => "CN=a0", "2027-01-01T00:00:00Z"), task).Status;

        Assert.InRange(status.Conditions!.Single(condition => condition.Type == "Ready").Message.Length, 1000, 32_768);
    }

    /// <summary>The API would refuse a longer order each time, and the machines behind this one would never get theirs.</summary>
    [Fact]
    public void Order_names_no_more_certificates_than_a_task_may()
    {
        var worker = Read("a0", () => Usual, () => "CN=a0", "2026-04-01T00:00:00Z");
        var many = Enumerable.Range(0, 60).Select(number => worker.Status.Certificates![0] with { Path = $"/{number}.pem" }).ToArray();
        worker = worker with { Status = worker.Status with { ReportedAt = Now, Certificates = many } };

        var effect = Decide(Rotation with { Spec = new CertRotationSpec { Hosts = ["a0"] } }, worker).Effect;

        Assert.Equal(50, Assert.IsType<MachineEffect.Order>(effect).Spec.Renew!.Certificates.Count);
    }

    private static Decision<CertRotationStatus, MachineEffect> Decide(CertRotation rotation, Host worker, HostTask? task = null)
    {
        var controller = Read("c0", () => Usual, () => "CN=c0", "2026-04-01T00:00:00Z");
        controller = controller with { Status = controller.Status with { ReportedAt = Now } };
        var hosts = HostFilter.Apply([worker, controller], Described.Cluster("c0")).All;
        return RotationDecisions.Decide(new RotationSeen(rotation, hosts, task, false), Now);
    }

    private static Host Read(string host, Func<string> date, Func<string> name, string? expiresAt = null) => JsonSerializer.Deserialize(
        $$"""
        {
          "metadata": {"name": "{{host}}"},
          "status": {
            "conditions": [{"type": "Reporting", "status": "True", "lastTransitionTime": "{{date()}}"}],
            "reportedAt": "{{date()}}", "takenBackAt": "{{date()}}", "certificatesExpireAt": "{{date()}}",
            "keys": [{"name": "Encryption", "activeSince": "{{date()}}"}],
            "certificates": [{
              "path": "/a.pem", "renewable": true, "subject": "{{name()}}", "issuer": "{{name()}}", "serialNumber": "{{name()}}",
              "validFrom": "{{date()}}", "expiresAt": "{{expiresAt ?? date()}}"
            }]
          }
        }
        """,
        CrdsJson.Default.Host)!;
}
