using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Tests;

/// <summary>Restore tests and rehearsals beside the only apiserver, under the real systemd.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class SandboxTests
{
    private const string Services = "systemctl show -p InvocationID etcd kube-apiserver daytwo-agent";

    private int _drills;

    [Fact]
    public async Task Agent_opens_no_snapshot_and_a_job_that_runs_out_of_memory_harms_nothing()
    {
        var strace = Programs.Require("strace").Path;
        await using var lab = new TestLab("try", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.36.3");
        await LabStore.Start(lab, "{}");
        Assert.Matches("^[0-9a-f]{64}$", await lab.Until("etcdbackup/lab", "{.status.lastSuccess.sha256}", digest => digest != ""));
        (await lab.Kubectl("wait", "host/c0", "--for=condition=Ready", "--timeout=3m")).Good();
        await AssertAgentOnlyReadsAnswers(lab, strace);

        await lab.Ssh("c0", "mount -t tmpfs -o size=2g,mode=700 scratch /var/lib/daytwo/sandbox");
        Assert.StartsWith("Succeeded", await Drill(lab), StringComparison.Ordinal);
        await lab.Ssh("c0", "umount /var/lib/daytwo/sandbox");

        // With cgroup v1, only the agent holds the limit before this command, and the kernel afterwards: see docs/reference/lab.md.
        foreach (var command in new[] { "true", "systemctl daemon-reexec" })
        {
            await lab.Ssh("c0", command);
            await AssertHarmless(lab, mebibytes: 4, () => Drill(lab));
            // Enough for the download and for etcd, but not for an apiserver.
            await AssertHarmless(lab, mebibytes: 80, () => Rehearse(lab));
        }
    }

    private static async Task AssertHarmless(TestLab lab, int mebibytes, Func<Task<string>> run)
    {
        const string DropIns = "/run/systemd/system/daytwo-agent.service.d";
        await lab.Ssh(
            "c0",
            $"mkdir -p {DropIns} && cat > {DropIns}/small.conf && systemctl daemon-reload && systemctl restart daytwo-agent",
            $"[Service]\nEnvironment=DAYTWO_SANDBOX_MEMORY_MIB={mebibytes}\n");
        var before = await lab.Ssh("c0", Services);
        await using var load = new ClientLoad(lab.File("kubeconfig"));

        var outcome = await run();

        TestContext.Current.TestOutputHelper!.WriteLine(outcome);
        Assert.Matches($"(?s)^Failed .* the memory limit of {mebibytes} MiB", outcome);
        (await load.End()).AssertNothingFailed();
        Assert.Equal(before, await lab.Ssh("c0", Services));
        Assert.Equal("", await lab.Ssh("c0", "pgrep -u 61100; ls -A /var/lib/daytwo/sandbox"));
    }

    private static async Task<string> Rehearse(TestLab lab)
    {
        var ran = await lab.Daytwo("upgrade", "rehearse", "v1.37.1");
        return $"{(ran.Code == 0 ? "Succeeded" : "Failed")} {ran.Output}{ran.Error}";
    }

    /// <summary>The id of c0's agent on this host.</summary>
    private static async Task<int> AgentOf(TestLab lab)
    {
        var machine = (await lab.Ssh("c0", "readlink /proc/1/ns/pid")).Trim();
        return ProcessTable.Read()
            .Single(process => process.Words is [_, "agent", ['-', ..]] && new FileInfo($"/proc/{process.Id}/ns/pid").LinkTarget == machine)
            .Id;
    }

    private async Task AssertAgentOnlyReadsAnswers(TestLab lab, string strace)
    {
        var agent = (await AgentOf(lab)).ToString(CultureInfo.InvariantCulture);
        // Threads are followed. Programs such as rm are let go when they start.
        string[] options = ["-f", "--detach-on=execve", "-e", "trace=/^open,connect,setns", "-o", lab.File("calls"), "-p", agent];
        await using (var tracing = ChildProcess.Start(strace, options, lab.File("strace.log")))
        {
            await Eventually.True(() => tracing.LogTail(5).Contains("attached", StringComparison.Ordinal));
            Assert.Matches("^Succeeded .*can be decrypted", await Drill(lab));
            Assert.Matches("(?s)^Succeeded .*findings: 0", await Rehearse(lab));
        }

        var calls = await File.ReadAllLinesAsync(lab.File("calls"));
        var read = calls.Where(call => call.Contains("/var/lib/daytwo/sandbox", StringComparison.Ordinal) && !call.Contains("O_CREAT", StringComparison.Ordinal));
        Assert.Equal(["download", "drill", "download", "rehearsal"], read.Select(call => call.Split("/daytwo-jobs/", 2)[^1].Split("/answer.json")[0]));
        // The store, and the copy's etcd and apiserver.
        Assert.All(["snapshot.db", "htons(7070)", "htons(42379)", "htons(46443)", "setns("], never =>
            Assert.DoesNotContain(calls, call => call.Contains(never, StringComparison.Ordinal)));
        Assert.Contains(calls, call => call.Contains("connect(", StringComparison.Ordinal));
    }

    /// <summary>A schedule that has passed since the last test makes the next one due.</summary>
    private async Task<string> Drill(TestLab lab)
    {
        const string Result = "{.status.lastDrill.observedGeneration} {.status.lastDrill.result} {.status.lastDrill.message}";
        var schedule = _drills++ == 0 ? "0 4 1 1 *" : "* * * * *";
        (await lab.Kubectl("patch", "etcdbackup", "lab", "--type=merge", "-p", $"spec: {{drill: {{schedule: '{schedule}'}}}}")).Good();
        var generation = (await lab.Kubectl("get", "etcdbackup/lab", "-o", "jsonpath={.metadata.generation}")).Good();
        var ended = await lab.Until("etcdbackup/lab", Result, text => text.Split(' ') is [var seen, not "", ..] && seen == generation);
        (await lab.Kubectl("patch", "etcdbackup", "lab", "--type=merge", "-p", "spec: {drill: null}")).Good();
        return ended.Split(' ', 2)[1];
    }
}
