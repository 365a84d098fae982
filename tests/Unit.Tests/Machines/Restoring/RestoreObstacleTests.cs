using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestoreObstacleTests
{
    [Theory]
    [InlineData(Both, 258, null), InlineData(Both, 257, Data), InlineData("etcd", 257, Data), InlineData(Api, 0, null)]
    [InlineData("kubelet", 0, null)]
    public async Task Only_a_member_needs_room_for_two_copies_of_its_data(string programs, long freeMebibytes, string? named)
    {
        await using var machine = new RestoringMachine(programs);
        machine.Write(Database, new byte[1 << 20]);
        machine.Test.Disk = machine.Test.Disk with { FreeBytes = freeMebibytes << 20 };

        AssertNames(named, await new RestoreChecks(machine.Machine).Obstacles(default));
    }

    [Theory]
    [InlineData(128, null), InlineData(127, @"/wal\b.*\b127\b.*\b128\b")]
    public async Task Log_in_a_folder_of_its_own_needs_room_for_a_second_one(long freeMebibytes, string? named)
    {
        await using var machine = new RestoringMachine();
        machine.SetUp("etcd", "--wal-dir=/wal");
        machine.Test.Disk = machine.Test.Disk with { FreeBytes = freeMebibytes << 20 };

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData(Both, 32, "", null), InlineData(Both, 5, "", "--encryption-provider-config"), InlineData("etcd", 5, "", null)]
    [InlineData(Both, 5, "--client-ca-file=/lost", "/lost")]
    public async Task Keys_of_an_apiserver_must_be_valid_once_nothing_else_is_wrong(string programs, int length, string flag, string? named)
    {
        await using var machine = new RestoringMachine(programs);
        machine.Test.Write(KeyFile, KeysWith("key1", length));
        if (programs == Both)
        {
            machine.SetUp("kube-apiserver", $"--encryption-provider-config={KeyFile} {flag}");
        }

        AssertNames(named, await new RestoreChecks(machine.Machine).Obstacles(default));
    }

    [Theory]
    [InlineData("kube-scheduler", "", null, "kube-scheduler.service"), InlineData("kube-scheduler", "", "fault 17", "fault 17")]
    [InlineData("kube-scheduler", "/lost/kube-scheduler", null, "/lost/kube-scheduler")]
    [InlineData("kube-scheduler", "wrapper --kubeconfig=/lost", null, "/lost")]
    [InlineData("etcd", "wrapper --data-dir=/data --key-file=/lost", null, "/lost")]
    [InlineData("etcd", "etcd --data-dir=/data", "fault 17", "fault 17"), InlineData("etcd", "etcd", null, "--data-dir")]
    [InlineData("etcd", "/opt/etcd-wrapper --data-dir=/data", null, "/opt/etcd-wrapper")]
    public async Task Unit_that_would_not_start_is_an_obstacle(string program, string command, string? fault, string named)
    {
        await using var machine = new RestoringMachine();
        machine.Test.Services.Starts[program + ".service"] = command;
        machine.Services.Details[program + ".service"] = start => start with { Obstacles = fault is null ? [] : [fault] };

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Fact]
    public async Task Program_that_has_moved_to_another_unit_is_named_there()
    {
        await using var machine = new RestoringMachine();
        machine.End("kube-scheduler");
        machine.Test.Services.Starts.Remove("kube-scheduler.service");
        await machine.Test.Services.Disable("kube-scheduler.service", default);
        machine.Test.Run(99, "moved.service", "/opt/kube-scheduler");

        AssertNames("moved.service", (await Readiness(machine)).Obstacles);
    }

    [Fact]
    public async Task Etcd_that_would_start_with_other_data_than_it_serves_can_be_restored()
    {
        await using var machine = new RestoringMachine();
        machine.Test.Services.MainProcesses["etcd.service"] = 10;
        machine.Files.Link("/proc/10/fd/3", "/former/member/snap/db");

        Assert.Empty((await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData("3.5.0", null), InlineData("3.4.37", "3.4.37")]
    public async Task Etcd_must_be_able_to_raise_revisions(string release, string? named)
    {
        await using var machine = new RestoringMachine();
        machine.SetImage("etcd", release);

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData("etcd", "--peer-cert-file=/pki/a.crt --peer-key-file=/pki/a.key", 1, "/pki/a.crt")]
    [InlineData("kube-apiserver", "--etcd-certfile=/pki/a.crt --etcd-keyfile=/pki/a.key", 1, "/pki/a.crt")]
    [InlineData("kube-apiserver", "--etcd-certfile=/pki/a.crt --etcd-keyfile=/pki/a.key", 0, null)]
    public async Task Certificates_for_etcd_are_good_up_to_their_last_second(string program, string flags, int secondsOver, string? named)
    {
        await using var machine = new RestoringMachine();
        var (certificate, key) = DrillCertificate.Create(machine.Machine.Time.GetUtcNow().AddDays(-1).AddSeconds(-secondsOver));
        machine.Test.Write("/pki/a.crt", certificate);
        machine.Test.Write("/pki/a.key", key);
        machine.SetUp(program, flags);

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData(0, "", null), InlineData(StandInEtcd.Unavailable, "", null), InlineData(StandInEtcd.Denied, "", "--trusted-ca-file")]
    [InlineData(StandInEtcd.Denied, "own", null), InlineData(StandInEtcd.Denied, "ended", null)]
    [InlineData(StandInEtcd.Denied, "offline", null), InlineData(StandInEtcd.Denied, "explained", "/lost")]
    public async Task Adopted_etcd_that_runs_need_not_work_but_must_let_the_machine_in(int status, string state, string? named)
    {
        await using var machine = new RestoringMachine();
        (await machine.ServeEtcd()).Status = status;
        machine.SetAdopted(state != "own");
        machine.Machine = machine.Machine with { HasNetwork = state != "offline" };
        machine.SetUp("kube-scheduler", state == "explained" ? "--kubeconfig=/lost" : "");
        machine.End(state == "ended" ? "etcd" : "kube-scheduler");

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Fact]
    public async Task Adopted_etcd_whose_authority_cannot_be_read_does_not_let_the_machine_in()
    {
        await using var machine = new RestoringMachine();
        var address = (await machine.ServeEtcd()).Url.Replace("http:", "https:", StringComparison.Ordinal);
        machine.Test.Write("/pki/ca.crt", "no certificate");
        var profile = ProfileFile.Read(machine.Files)! with { Etcd = new EtcdAccess(address, "/pki/ca.crt", "", "") };
        machine.Test.Write(HostProfile.Path, profile.ToJson());

        AssertNames("--trusted-ca-file", (await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData(401, true, "fault 17"), InlineData(403, true, null), InlineData(401, false, null)]
    public async Task Apiserver_that_runs_is_an_obstacle_only_if_it_does_not_know_the_machine(int status, bool runs, string? named)
    {
        await using var machine = new RestoringMachine();
        machine.Test.Services.Answers = unit => unit == "kube-apiserver.service" ? new ServiceFault("fault 17") { Status = status } : null;
        machine.End(runs ? "etcd" : "kube-apiserver");

        AssertNames(named, (await Readiness(machine)).Obstacles);
    }

    [Theory]
    [InlineData("Running", 1, "1.36.3"), InlineData("Running", 2, "1.36.3"), InlineData("Committed", 1, "1.37.1")]
    [InlineData("Undone", 0, "1.37.1")]
    public async Task Machine_on_trial_counts_as_the_release_before(string state, int programs, string release)
    {
        await using var machine = new RestoringMachine();
        machine.SetImage("kube-apiserver", "v1.37.1");
        TriedProgram[] tried = [.. Api.Split(' ').Take(programs).Select(name => new TriedProgram(name, name + ".service", "", "", ""))];
        new TrialFiles(machine.Files).Write(new TrialRecord("1", "v1.36.3", "v1.37.1", Enum.Parse<TrialState>(state), tried));

        Assert.Equal(release, (await Readiness(machine)).KubernetesVersion);
    }

    [Theory]
    [InlineData(Both, true, 2L << 30), InlineData(Api, true, long.MaxValue), InlineData("etcd", false, 2L << 30)]
    public async Task Apiserver_brings_its_keys_and_a_member_its_quota(string programs, bool hasApi, long quota)
    {
        await using var machine = new RestoringMachine(programs);
        machine.Test.Write(KeyFile, KeysWith("key1"));
        machine.SetUp(hasApi ? "kube-apiserver" : "etcd", "--encryption-provider-config=" + KeyFile);

        var found = await new RestoreChecks(machine.Machine).Requirements(default);

        Assert.Equal((hasApi, hasApi, quota), (found.HasApi, found.Keys is not null, found.QuotaBytes));
        Assert.Equal(hasApi, (await Readiness(machine)).HasApi);
    }

    [Fact]
    public async Task Worker_that_is_asked_to_restore_lacks_every_program()
    {
        await using var machine = new RestoringMachine("kubelet");

        var obstacles = string.Join(' ', (await Readiness(machine)).Obstacles);

        Assert.All(Both.Split(' '), program => Assert.Contains(program + ".service", obstacles, StringComparison.Ordinal));
    }

    /// <param name="pattern">What the only obstacle names; null when there is none.</param>
    internal static void AssertNames(string? pattern, IReadOnlyList<string> obstacles)
    {
        Assert.True(obstacles.Count == (pattern is null ? 0 : 1), string.Join('\n', obstacles));
        Assert.All(obstacles, obstacle => Assert.Matches(pattern!, obstacle));
    }

    private static Task<RestoreReadiness> Readiness(RestoringMachine machine) => new RestoreChecks(machine.Machine).OfMachine(default);
}
