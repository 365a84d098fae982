using Daytwo.LocalCluster.Processes;

namespace Daytwo.LocalCluster.Tests.Processes;

public sealed class ChildProcessTests
{
    [Fact]
    public async Task Program_gets_its_own_settings_and_none_of_the_shell()
    {
        using var folder = new ScratchFolder();
        var log = Path.Combine(folder.Path, "log");
        Environment.SetEnvironmentVariable("ETCD_WAL_DIR", "/srv/wal");

        await using (var child = ChildProcess.Start("env", [], log, new Dictionary<string, string> { ["ETCD_NAME"] = "own" }))
        {
            await Eventually.True(() => child.HasExited);
        }

        var variables = await File.ReadAllLinesAsync(log);
        Assert.Equal(["ETCD_NAME=own"], variables.Where(line => line.StartsWith("ETCD_", StringComparison.Ordinal)));
        Assert.Contains("PATH=" + Environment.GetEnvironmentVariable("PATH"), variables);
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
