using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoreObstacleTests;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestoreDrillTests
{
    [Theory]
    [InlineData(Both, 1026, "1", null), InlineData(Both, 1025, "1", Sandbox.Home), InlineData(Both, 1026, "0", "max_net_namespaces")]
    [InlineData("etcd", 0, "0", null), InlineData(Api, 0, "1", null)]
    public async Task Machine_with_an_API_needs_a_sandbox_with_room(string programs, long freeMebibytes, string namespaces, string? named)
    {
        await using var machine = new RestoringMachine(programs);
        machine.Write(Database, new byte[1 << 20]);
        machine.Test.Disk = machine.Test.Disk with { FreeBytes = freeMebibytes << 20 };
        machine.Test.Write("/proc/sys/user/max_net_namespaces", namespaces);

        AssertNames(named, await new RestoreDrill(machine.Machine).Obstacles(default));
    }

    [Theory]
    [InlineData("3.6.16", "", null), InlineData("3.4.37", "", "3.4.37"), InlineData("3.6.16", "--client-ca-file=/lost", "/lost")]
    public async Task What_stops_a_restore_stops_its_test_also_with_etcd_elsewhere(string release, string flag, string? named)
    {
        await using var machine = new RestoringMachine(Api);
        var etcd = await machine.ServeEtcd();
        etcd.Version = release;
        machine.SetUp("kube-apiserver", $"--etcd-servers={etcd.Url} {flag}");

        AssertNames(named, await new RestoreDrill(machine.Machine).Obstacles(default));
    }

    [Theory]
    [InlineData(5000, 5000), InlineData(0, long.MaxValue)]
    public async Task Drill_imitates_the_etcd_that_the_apiserver_runs_with_and_assumes_no_quota(long told, long quota)
    {
        await using var machine = new RestoringMachine(Api);
        var etcd = await machine.ServeEtcd();
        (etcd.QuotaBytes, etcd.Database) = (told, new byte[77]);
        machine.SetUp("kube-apiserver", "--etcd-servers=" + etcd.Url);
        machine.Test.Services.Starts["kube-apiserver.service"] = "kube-apiserver";

        var model = await DrillModel.Read(machine.Machine, default);

        Assert.Equal((false, "3.6.16", 77), (model.IsLocal, model.Version, model.DatabaseBytes));
        Assert.Equal(quota, MemberSpace.Quota(model.Setup.Flags));
    }

    [Fact]
    public async Task Apiserver_that_does_not_run_names_its_etcd_in_its_unit()
    {
        await using var machine = new RestoringMachine(Api);
        var etcd = await machine.ServeEtcd();
        machine.SetUp("kube-apiserver", "--etcd-servers=" + etcd.Url);
        machine.End("kube-apiserver");

        Assert.Equal(etcd.Version, (await DrillModel.Read(machine.Machine, default)).Version);
    }

    [Fact]
    public async Task Member_in_an_image_says_its_release_itself()
    {
        await using var machine = new RestoringMachine();
        await machine.ServeEtcd();
        machine.SetImage("etcd", "3.5.0");

        var model = await DrillModel.Read(machine.Machine, default);

        Assert.Equal((true, "3.6.16"), (model.IsLocal, model.Version));
    }

    [Theory]
    [InlineData("/opt/etcd", 'f', "old etcd"), InlineData(null, 'f', "fetched"), InlineData(null, null, null), InlineData(null, 'a', null)]
    public async Task Job_gets_etcdutl_and_the_members_own_etcd_or_else_the_fetched_one(string? own, char? fetched, string? expected)
    {
        await using var machine = new RestoringMachine();
        machine.Test.Write(ProgramStore.PathOf(Order.Restorer), "etcdutl");
        machine.Test.Write(ProgramStore.PathOf(new string('f', 64)), "fetched");
        var programs = new EtcdPrograms(Order.Restorer, fetched is { } digit ? new string(digit, 64) : null);

        var failure = Record.Exception(() => programs.CopyTo(new JobFolder(machine.Files.Locate("/job")), machine.Files, own));

        Assert.Equal(expected is null ? typeof(HostException) : null, failure?.GetType());
        Assert.Equal(expected, machine.Files.Read("/job/root" + EtcdPrograms.Etcd));
        Assert.Equal(expected is not null, machine.Files.Exists("/job/root" + ProgramStore.PathOf(Order.Restorer)));
    }

    [Fact]
    public void Drill_fails_only_with_problems_and_names_them_all()
    {
        DrillJob.Refuse([]);

        Assert.Matches("fault 1.*fault 2", Assert.Throws<HostException>(() => DrillJob.Refuse(["fault 1", "fault 2"])).Message);
    }

    [Fact]
    public void Certificate_of_a_drill_is_its_own_authority_for_root_on_loopback()
    {
        var now = new DateTimeOffset(2026, 12, 22, 0, 0, 0, TimeSpan.Zero);
        var (pem, key) = DrillCertificate.Create(now);

        using var certificate = X509Certificate2.CreateFromPem(pem, key);

        Assert.Equal(("CN=root", true), (certificate.Subject, certificate.MatchesHostname("127.0.0.1")));
        Assert.True(certificate.Extensions.OfType<X509BasicConstraintsExtension>().Single().CertificateAuthority);
        Assert.InRange(now, certificate.NotBefore.AddHours(2), certificate.NotAfter.AddHours(-2));
    }
}
