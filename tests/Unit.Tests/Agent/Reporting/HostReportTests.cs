using Daytwo.Agent.Reporting;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Agent.Reporting;

public sealed class HostReportTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly HostProfile Profile = new(
        "prod", "c1", "id", [new HostComponent("etcd", "etcd.service", []), new HostComponent("kube-apiserver", "kube-apiserver.service", [])]);

    private static readonly HostFacts Facts = new()
    {
        HostName = "c1",
        MachineId = "id",
        OperatingSystem = "Debian",
        Kernel = "6.12",
        Architecture = "x64",
        Time = Now,
        Cgroups = 2,
        FreeBytes = (1L << 30) + 12345,
        Tools = [],
        Ports = [],
        Services = ["etcd.service", "kube-apiserver.service"],
        Resolver = "",
    };

    private static readonly HostDescription Found = new()
    {
        Programs = [new FoundProgram("kube-apiserver", "kube-apiserver.service", "1.36.3", new Dictionary<string, string>())],
        Certificates =
        [
            new FoundCertificate("/pki/a.pem", "CN=a", "CN=ca", Now.AddDays(300)), new FoundCertificate("/pki/b.pem", "CN=b", "CN=ca", Now.AddDays(20)),
        ],
        Etcd = new MemberFacts("1f", "Leader", 3_000_000, null),
    };

    [Fact]
    public void Controller_is_described_with_its_version_and_the_first_certificate_to_expire()
    {
        var status = Report(Facts, Found);

        Assert.Equal(
            (HostRole.Controller, "v1.36.3", Now.AddDays(20), 1L << 30),
            (status.Role!.Value, status.KubernetesVersion, status.CertificatesExpireAt!.Value, status.FreeDiskBytes!.Value));
        Assert.Equal(("1f", "Leader", 3L << 20), (status.Etcd!.MemberID, status.Etcd.Role, status.Etcd.DatabaseBytes!.Value));
        Assert.All(status.Conditions!, condition => Assert.Equal("True", condition.Status));
    }

    [Fact]
    public void Service_that_runs_and_does_not_work_is_a_fault_and_a_filling_disk_is_none()
    {
        var frozen = new HostFault { Program = "kube-apiserver", Unit = "kube-apiserver.service", Reason = HostFaultReasons.Frozen };
        var disk = new HostFault { Program = "etcd", Folder = "/var/lib/etcd", Reason = HostFaultReasons.DiskNearlyFull };

        Assert.Equal("Running", Ready(Facts, new Findings([disk], IsChanging: false)).Reason);
        Assert.Equal(
            "kube-apiserver is frozen: its process was stopped by a signal; 'journalctl --unit=kube-apiserver.service' on c1 shows more",
            Ready(Facts, new Findings([disk, frozen], IsChanging: false)).Message);
    }

    [Fact]
    public void Service_that_stops_while_the_machine_is_changed_is_no_fault_unless_there_was_one_before()
    {
        var stopped = Facts with { Services = ["etcd.service"] };
        var earlier = new HostFault { Program = "kube-apiserver", Reason = HostFaultReasons.Stopped };

        Assert.Equal("Changing", Ready(stopped, new Findings([], IsChanging: true)).Reason);
        Assert.Equal("Fault", Ready(stopped, new Findings([], IsChanging: false)).Reason);
        Assert.Equal("Fault", Ready(stopped, new Findings([earlier], IsChanging: true)).Reason);
    }

    [Fact]
    public void Fault_is_reported_with_where_to_look()
    {
        Assert.Equal("etcd.service is not running; 'journalctl --unit=etcd.service' on c1 shows why", Fault(Facts with { Services = ["kube-apiserver.service"] }, Found));
        Assert.Equal("etcd: it sees no leader", Fault(Facts, Found with { Etcd = Found.Etcd! with { Fault = "it sees no leader" } }));
        Assert.Equal("/pki/b.pem expired at 2026-05-21 12:00:00Z", Fault(Facts with { Time = Now.AddDays(21) }, Found));
    }

    [Fact]
    public void Network_of_pods_has_a_condition_where_it_is_looked_after()
    {
        var host = new Host { Metadata = new ObjectMeta { Generation = 1 } };

        var status = HostReport.Of(host, Profile, Facts, Found, 0, "0.1.0", PodNetworkState.Incomplete("a route"));

        var condition = status.Conditions!.Single(condition => condition.Type == ConditionTypes.PodNetwork);
        Assert.Equal(("False", "Incomplete"), (condition.Status, condition.Reason));
    }

    /// <summary>The API refuses a report with an odd one, and all else would be lost with it.</summary>
    [Theory]
    [InlineData("https://10.240.0.5:6443", "https://10.240.0.5:6443")]
    [InlineData("https://10.240.0.5:6443/a path", null)]
    [InlineData("", null)]
    public void Address_of_the_API_is_reported_when_it_is_one(string server, string? reported)
    {
        const string file = "/etc/kubernetes/kubelet.conf";
        var status = Report(Facts, Found with
        {
            Programs = [.. Found.Programs, new FoundProgram("kubelet", "kubelet.service", "1.36.3", new Dictionary<string, string> { ["kubeconfig"] = file })],
            Kubeconfigs = [new FoundKubeconfig(file, server, true)],
        });
        Assert.Equal((reported, 2), (status.ApiServer, status.Programs!.Count));
    }

    private static string Fault(HostFacts facts, HostDescription found)
    {
        var ready = Report(facts, found).Conditions!.Single(condition => condition.Type == ConditionTypes.Ready);
        Assert.Equal("False", ready.Status);
        return ready.Message;
    }

    private static HostStatus Report(HostFacts facts, HostDescription found) =>
        HostReport.Of(new Host { Metadata = new ObjectMeta { Generation = 1 } }, Profile, facts, found, 0, "0.1.0");

    private static Condition Ready(HostFacts facts, Findings findings) =>
        HostReport.Of(new Host(), Profile, facts, Found, 0, "1", findings: findings).Conditions!.Single(found => found.Type == "Ready");
}
