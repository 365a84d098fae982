using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class StartTrialTests : IDisposable
{
    private readonly HandBuiltMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(true, "no image|/gone|/empty.sh|RefuseManualStart"), InlineData(false, "no image|/gone|/empty.sh")]
    public async Task Each_obstacle_of_a_unit_is_named_once(bool refusesRestarts, string expected)
    {
        _machine.SetUp("kubelet");
        _machine.Files.Write("/empty.sh", "", MachineFiles.Executable);
        _machine.Services.Details["kubelet.service"] = start => start with
        {
            Obstacles = ["no image"],
            NeededPaths = ["/opt", "/gone"],
            Programs = ["/opt/bin/kubelet", "/empty.sh", "/empty.sh"],
            RefusesRestarts = refusesRestarts,
        };

        Findings.Name(expected, await Obstacles("kubelet"));
    }

    [Theory]
    [InlineData(false, "/both.crt"), InlineData(true, "/both.crt|ETCD_NAME")]
    public async Task Edited_unit_must_start_as_systemd_has_it_and_as_its_files_have_it(bool isEdited, string expected)
    {
        _machine.SetUp("etcd --cert-file=/both.crt --name=a", settings: "Environment=ETCD_NAME=b");
        _machine.Services.Details["etcd.service"] = start => start with { IsEdited = isEdited };

        Findings.Name(expected, await Obstacles("etcd"));
    }

    [Theory]
    [InlineData("--kubeconfig=/gone.conf", "", "/gone.conf")]
    [InlineData("--kubeconfig=/gone.conf --bootstrap-kubeconfig=/first.conf", "", "")]
    [InlineData("--config=/file", "tlsCertFile: /gone.crt", "/gone.crt")]
    [InlineData("--config=/file", "tlsPrivateKeyFile: /gone.key", "/gone.key")]
    [InlineData("--config=/file", "authentication: {x509: {clientCAFile: /gone.ca}}", "/gone.ca")]
    [InlineData("--config=/file --tls-cert-file=/flag.crt", "tlsCertFile: /gone.crt", "/flag.crt")]
    [InlineData("--config=/file", "a: [", "/file")]
    [InlineData("--kubeconfig=/file", "a: [", "/file")]
    [InlineData("--kubeconfig=/file", "[a, b]", "/file")]
    [InlineData("--kubeconfig=/file", "clusters: [{cluster: {certificate-authority: /gone.ca}}]", "/gone.ca")]
    [InlineData("--kubeconfig=/file", "users: [{user: {client-certificate: /gone.crt, client-key: /file}}]", "/gone.crt")]
    [InlineData("--kubeconfig=/file", "users: [{user: {client-certificate: /file, client-key: /file}}]", "")]
    public async Task File_that_a_start_needs_is_named_once(string flags, string file, string expected)
    {
        _machine.SetUp("kubelet " + flags);
        _machine.Write("/file", file);

        Findings.Name(expected, await Obstacles("kubelet"));
    }

    [Theory]
    [InlineData("kubelet", "/opt/bin/kubelet --old", "kubelet --old --version", "--old")]
    [InlineData("kubelet", "/opt/bin/wrapper --old", "", "")]
    [InlineData("kubelet", "kubelet --old", "", "")]
    [InlineData("kubelet", "", "", "")]
    [InlineData("daytwo", "/opt/bin/daytwo --config=/gone", "", "")]
    [InlineData("containerd", "/opt/bin/containerd --config /a.toml", "containerd --config /a.toml config dump", "/a.toml")]
    [InlineData("containerd", "containerd", "", "")]
    [InlineData("containerd", "/opt/plain/containerd", "", "")]
    [InlineData("haproxy", "/opt/bin/haproxy", "haproxy -c -f /a.cfg", "haproxy -c")]
    public async Task Only_the_program_itself_is_run_on_trial(string program, string start, string ran, string expected)
    {
        _machine.SetUp(program + " -f /a.cfg");
        _machine.Install("/opt/bin/wrapper");
        _machine.Write("/opt/plain/containerd");
        _machine.Test.Services.Starts[program + ".service"] = start;
        _machine.Programs.Answer = _ => (1, "", "unknown flag: --old\npassword");

        var found = await Obstacles(program);
        _machine.Programs.Answer = _ => (0, "", "");

        Assert.Equal(ran, string.Concat(_machine.Programs.Ran));
        Findings.Name(expected, found);
        Assert.DoesNotContain("password", string.Concat(found), StringComparison.Ordinal);
        Assert.Empty(await Obstacles(program));
    }

    [Theory]
    [InlineData("kubelet"), InlineData("containerd")]
    public async Task Root_runs_no_program_that_others_can_change(string program)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root has to be careful");
        _machine.SetUp(program);
        File.SetUnixFileMode(_machine.Files.Locate("/opt/bin/" + program), MachineFiles.Executable | UnixFileMode.OtherWrite);

        Assert.Empty(await Obstacles(program));
        Assert.Empty(_machine.Programs.Ran);
    }

    [Theory]
    [InlineData("etcd --log-outputs=stderr,logs/a.log,/opt/a.log,/gone/a.log", "/gone")]
    [InlineData("kubelet --log-outputs=/gone/a.log", "")]
    public async Task Etcd_needs_the_folders_of_its_logs(string command, string expected)
    {
        _machine.SetUp(command);

        Findings.Name(expected, await Obstacles(command.Split(' ')[0]));
    }

    [Theory]
    [InlineData(false, "etcd.service", "/old/member/snap"), InlineData(true, "etcd.service", ""), InlineData(false, "etcd.pod", "")]
    public async Task Other_data_folder_matters_neither_to_a_restore_nor_to_a_pod(bool isForRestore, string unit, string expected)
    {
        if (unit == "etcd.pod")
        {
            _machine.SetUpEtcdPod();
        }
        else
        {
            _machine.SetUp("etcd --data-dir=/new");
        }

        _machine.Test.Services.MainProcesses[unit] = 10;
        _machine.Files.Link("/proc/10/fd/3", "/old/member/snap/db");
        var trial = new StartTrial(_machine.Machine, "etcd", unit) { IsForRestore = isForRestore };

        Findings.Name(expected, await trial.Obstacles(default));
    }

    [Theory]
    [InlineData("usage\nError: unknown flag: --a \nmore", "Error: unknown flag: --a")]
    [InlineData("flag provided but not defined: -a", "flag provided but not defined: -a")]
    [InlineData("E0101 12:00:00 77 run.go:72] \"command failed\" err=unrecognized feature gate: A", "unrecognized feature gate: A")]
    [InlineData("takes no arguments", null)]
    public async Task Only_a_complaint_about_an_unknown_flag_counts(string said, string? expected)
    {
        _machine.SetUp("kubelet --present");
        _machine.Programs.Answer = _ => (1, "", said);

        Assert.Equal(expected, await StartFlags.Unknown(_machine.Machine, "kubelet", ["--a"], default));
        Assert.Null(await StartFlags.Unknown(_machine.Machine, "kube-proxy", ["--a"], default));
        _machine.Files.Delete(Daytwo.AgentApi.Facts.HostProfile.Path);
        Assert.Null(await StartFlags.Unknown(_machine.Machine, "kubelet", ["--a"], default));
        Assert.Equal(["kubelet --a --version"], _machine.Programs.Ran);
    }

    [Fact]
    public async Task Accepted_flags_are_tried_again_only_on_another_binary()
    {
        _machine.SetUp("kubelet --a");
        await Obstacles("kubelet");
        await Obstacles("kubelet");
        File.SetLastWriteTimeUtc(_machine.Files.Locate("/opt/bin/kubelet"), DateTime.UnixEpoch);
        _machine.Programs.Answer = _ => throw new HostException("damaged");

        Assert.Empty(await Obstacles("kubelet"));
        Assert.Equal(2, _machine.Programs.Ran.Count);
    }

    private Task<List<string>> Obstacles(string program) =>
        new StartTrial(_machine.Machine, program, program + ".service").Obstacles(default);
}
