using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Unit.Tests.LocalCluster.Processes;

[Collection(ChangedEnvironment.Collection)]
public sealed class ChildProcessTests
{
    [Fact]
    public async Task Program_gets_its_own_settings_and_none_of_the_shell()
    {
        using var folder = new ScratchFolder();
        var log = Path.Combine(folder.Path, "log");
        using var environment = new ChangedEnvironment(("ETCD_WAL_DIR", "/srv/wal"));

        await using (var child = ChildProcess.Start("env", [], log, new Dictionary<string, string> { ["ETCD_NAME"] = "own" }))
        {
            await Eventually.True(() => child.HasExited);
        }

        var variables = await File.ReadAllLinesAsync(log);
        Assert.Equal(["ETCD_NAME=own"], variables.Where(line => line.StartsWith("ETCD_", StringComparison.Ordinal)));
        Assert.Contains("PATH=" + Environment.GetEnvironmentVariable("PATH"), variables);
    }

    /// <summary>The kernel ties a child to the thread that forked it, and threads of the pool come and go.</summary>
    [Fact]
    public async Task Program_outlives_the_thread_that_started_it()
    {
        using var folder = new ScratchFolder();
        var log = Path.Combine(folder.Path, "log");

        await using var child = await Task.Factory.StartNew(
            () => ChildProcess.Start("sh", ["-c", "sleep 0.5; echo alive"], log),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Eventually.True(() => child.HasExited);
        await child.Stop();

        Assert.Equal("alive", child.LogTail());
    }

    [Fact]
    public void Program_that_may_not_run_is_refused_with_the_remedy()
    {
        using var folder = new ScratchFolder();
        var program = Path.Combine(folder.Path, "etcd");
        File.WriteAllText(program, "#!/bin/sh\n");

        var refusal = Assert.Throws<LocalClusterException>(() => ChildProcess.Start(program, [], program + ".log"));

        Assert.Contains("noexec", refusal.Message, StringComparison.Ordinal);
    }
}
