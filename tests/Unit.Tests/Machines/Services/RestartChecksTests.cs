using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class RestartChecksTests
{
    private const string Unit = "api.service";

    [Theory]
    [InlineData("/bin/kube-apiserver --tls-cert-file=/gone.crt", null, "/gone.crt, which is missing")]
    [InlineData("/bin/kube-apiserver --config=/settings.yaml", null, "/gone.kubeconfig, which is missing")]
    [InlineData("/bin/kube-apiserver --kubeconfig=/other-context", null, "its current-context is 'prod'")]
    [InlineData("/bin/kube-apiserver --kubeconfig=/lost-key", null, "it names /gone.key, which is missing")]
    [InlineData("/gone/kube-apiserver", null, "/gone/kube-apiserver, which is missing")]
    [InlineData("/bin/kube-apiserver", 401, "/readyz answers 401")]
    public async Task Restart_that_cannot_succeed_is_predicted_and_stops_nothing(string start, int? status, string cause)
    {
        using var machine = await Running(start);
        machine.Services.Answers = _ => status is { } refused ? LocalHealth.Describe("/readyz", refused, "") : null;
        await using var session = await machine.Connect();

        var predicted = await session.Ask(CheckVerbs.CheckJob, Jobs.Restart, default);
        var refusal = await Assert.ThrowsAsync<HostException>(() => session.Ask(Verbs.Restart, Unit, default));

        Assert.Contains(cause, Assert.Single(predicted), StringComparison.Ordinal);
        Assert.Contains(cause, refusal.Message, StringComparison.Ordinal);
        Assert.Empty(machine.Services.Started);
    }

    [Fact]
    public async Task Unhealthy_service_is_restarted()
    {
        using var machine = await Running("/bin/kube-apiserver");
        machine.Services.Faults = _ => machine.Services.Started.Count == 0 ? "/readyz answers 500" : null;
        await using var session = await machine.Connect();

        await session.Ask(Verbs.Restart, Unit, default);

        Assert.Equal([Unit], machine.Services.Started);
    }

    [Theory]
    [InlineData("WorkingDirectory=/opt/kube\nEnvironmentFiles=/etc/a (ignore_errors=no)\n", "/opt/kube /etc/a")]
    [InlineData("ExecStartPre={ path=/a.sh ; argv[]=/a.sh ; ignore_errors=no ; pid=0 }\nExecStartPre={ path=/b ; argv[]=/b ; ignore_errors=yes ; pid=0 }", "/a.sh")]
    [InlineData("WorkingDirectory=!/opt/kube\nEnvironmentFiles=/etc/a (ignore_errors=yes)\nEnvironmentFiles=/etc/*.env (ignore_errors=no)\n", "")]
    public void Unit_needs_only_the_paths_that_are_not_optional(string shown, string needed)
    {
        using var machine = new TestMachine();

        Assert.Equal(needed, string.Join(' ', UnitProperties.ParseStart(shown, machine.Files).NeededPaths));
    }

    [Theory]
    [InlineData("--data-dir=/a", "ETCD_DATA_DIR"), InlineData("--name=a", ""), InlineData("--data-dir=/a --config-file=/b", "")]
    public void Etcd_takes_no_setting_from_both_a_flag_and_a_variable(string flags, string conflicts)
    {
        var variables = new Dictionary<string, string> { ["ETCD_DATA_DIR"] = "/a" };
        var start = new ServiceStart(["etcd", .. flags.Split(' ')], "") { Variables = variables };

        Assert.Equal(conflicts, string.Concat(EtcdSettings.Conflicts(start)));
    }

    [Theory]
    [InlineData("/bin/kube-apiserver --feature-gates=Gone=true", "runs with (--feature-gates, --config)")]
    [InlineData("sh -e /start.sh", "/start.sh was changed after")]
    public async Task Settings_that_were_edited_since_the_start_are_doubted_and_a_restart_tries_them(string start, string edited)
    {
        using var machine = await Running(start);
        machine.Write("/start.sh", "exec /bin/kube-apiserver");
        machine.Run(7, Unit, "/bin/kube-apiserver", "--config=/settings.yaml");
        machine.Write("/proc/stat", "btime 1000\n");
        machine.Write("/proc/7/stat", "7 (kube-apiserver) " + string.Join(' ', Enumerable.Repeat(0, 30)));
        await using var session = await machine.Connect();

        var doubts = await session.Ask(CheckVerbs.CheckJob, Jobs.Restart, default);
        await session.Ask(Verbs.Restart, Unit, default);

        Assert.Collection(
            doubts,
            doubt => Assert.Contains(edited, doubt, StringComparison.Ordinal),
            doubt => Assert.StartsWith("/settings.yaml was changed after", doubt, StringComparison.Ordinal));
        Assert.Equal([Unit], machine.Services.Started);
    }

    [Theory]
    [InlineData("#! /bin/sh -e\n", true, null)]
    [InlineData("#!/bin/sh\n", false, "/start is not executable: run 'chmod +x /start'")]
    [InlineData("#!/bin/sh\r\n", true, "/start has the line endings of Windows: run 'dos2unix /start'")]
    [InlineData("#!/bin/python\n", true, "/start needs /bin/python, which is missing: install it")]
    [InlineData("", true, "/start is empty: install it again")]
    public void Script_that_the_kernel_would_not_run_is_found(string text, bool isExecutable, string? fault)
    {
        using var machine = new TestMachine();
        machine.Write("/bin/sh", "");
        machine.Files.Write("/start", text, isExecutable ? MachineFiles.Executable : MachineFiles.Private);
        const string Shown = """
            ExecStartPre={ path=/optional ; argv[]=/optional ; ignore_errors=yes ; pid=0 }
            ExecStart={ path=/start ; argv[]=/start ; ignore_errors=no ; pid=0 }
            """;

        var program = Assert.Single(UnitProperties.ParseStart(Shown, machine.Files).Programs);

        Assert.Equal(fault, UnitProgram.Fault(program, machine.Files));
    }

    [Theory]
    [InlineData("--data-dir=/etcd/ --wal-dir=", null)]
    [InlineData("--data-dir=/link", null)]
    [InlineData("--data-dir=/new", "etcd has its data in /etcd/member/snap, and would start with /new/member/snap instead")]
    [InlineData("--data-dir=/etcd --wal-dir=/log", "etcd has its data in /etcd/member/wal, and would start with /log instead")]
    [InlineData("--data-dir=/etcd", "etcd would not start", 4711)]
    public async Task Etcd_that_would_not_get_its_data_back_is_not_restarted(string flags, string? obstacle, int user = 0)
    {
        using var machine = await Running("/bin/etcd " + flags);
        machine.Write("/bin/etcd", "");
        machine.Run(7, "/system.slice/" + Unit, user, "/bin/etcd");
        machine.Services.MainProcesses[Unit] = 7;
        Directory.CreateDirectory(machine.Files.Locate("/proc/7/fd"));
        Directory.CreateSymbolicLink(machine.Files.Locate("/link"), "etcd");
        string[] open = ["/etcd/member/snap/db", "/etcd/member/wal/0.wal"];
        foreach (var (number, file) in open.Index())
        {
            machine.Files.Write(file, "", MachineFiles.Private);
            File.CreateSymbolicLink(machine.Files.Locate($"/proc/7/fd/{number}"), file);
        }

        var found = await new RestartChecks(machine.Machine).OfStarts([Unit], default);

        Assert.Equal(obstacle, found.SingleOrDefault()?.Split(':')[0]);
    }

    private static async Task<TestMachine> Running(string start)
    {
        var machine = new TestMachine();
        machine.Write("/bin/kube-apiserver", "");
        machine.Write("/settings.yaml", "clientConnection: {kubeconfig: /gone.kubeconfig}");
        machine.Write("/other-context", "{current-context: prod, contexts: [{name: a, context: {user: a}}]}");
        machine.Write("/lost-key", "{current-context: a, contexts: [{name: a, context: {user: a}}], users: [{name: a, user: {client-key: gone.key}}]}");
        machine.Run(7, Unit, "/bin/kube-apiserver");
        machine.Services.Starts[Unit] = start;
        await machine.Services.Restart(Unit, default);
        machine.Services.Started.Clear();
        return machine;
    }
}
