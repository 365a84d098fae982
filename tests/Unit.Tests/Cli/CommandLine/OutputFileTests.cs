using System.Diagnostics;
using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class OutputFileTests
{
    [Theory]
    [InlineData("/dev/null", "--out: /dev/null is a device or a pipe; name a regular file")]
    [InlineData("/tmp/../dev/stdout", "--out: /tmp/../dev/stdout is a device or a pipe; name a regular file")]
    [InlineData("/proc/self/fd/1", "--out: /proc/self/fd/1 is a device or a pipe; name a regular file")]
    [InlineData("/tmp", "--out: /tmp is a folder; name a file in it")]
    [InlineData("/nowhere/file", "--out: the folder /nowhere does not exist; create it first")]
    [InlineData("", "--out is empty; name a file")]
    public void What_cannot_become_a_file_is_refused(string path, string message) =>
        Assert.Equal(message, Assert.Throws<CliException>(() => OutputFile.Checked("--out", path)).Message);

    [Fact]
    public async Task Named_pipe_is_no_regular_file()
    {
        using var folder = new ScratchFolder();
        var pipe = Path.Combine(folder.Path, "pipe");
        using var making = Process.Start("mkfifo", [pipe]);
        await making.WaitForExitAsync();

        Assert.True(OutputFile.IsDevice(pipe));
    }

    [Theory]
    [InlineData("backup get --store file:/nowhere --encryption-key INPUT")]
    [InlineData("backup get --store file:/nowhere --encryption-key LINK")]
    [InlineData("backup decrypt INPUT")]
    [InlineData("report --kubeconfig INPUT")]
    [InlineData("image --program INPUT")]
    [InlineData("report", "KUBECONFIG")]
    public async Task File_that_the_command_reads_is_not_replaced(string command, string? variable = null)
    {
        using var folder = new ScratchFolder();
        var (input, link) = (Path.Combine(folder.Path, "input"), Path.Combine(folder.Path, "link"));
        await File.WriteAllTextAsync(input, "the only copy");
        File.CreateSymbolicLink(link, "input");
        var words = command.Replace("INPUT", input, StringComparison.Ordinal).Replace("LINK", link, StringComparison.Ordinal).Split(' ');
        await using var error = new StringWriter();
        var around = DaytwoProgram.Surroundings(TextWriter.Null, error) with { Variable = name => name == variable ? input : null };

        Assert.Equal(2, await CommandRun.Invoke([.. words, "--out", input, "--overwrite"], around));
        Assert.Contains("is a file that Daytwo reads, and would be lost", error.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Each command would fail at its first step, so the refusal comes before all work.</summary>
    [Theory]
    [InlineData("backup get --store file:/nowhere --out")]
    [InlineData("backup decrypt /nowhere/data --out")]
    [InlineData("report --kubeconfig /nowhere/kubeconfig --out")]
    [InlineData("image --program /nowhere/daytwo --file")]
    [InlineData("rules compare -f /nowhere/rule.yaml --html")]
    [InlineData("cluster keys backup -f /nowhere/cluster.yaml --recovery-key /nowhere/recovery.pub --store")]
    public async Task File_with_content_is_refused_unless_it_may_be_overwritten(string command)
    {
        using var folder = new ScratchFolder();
        var file = Path.Combine(folder.Path, "precious.json");
        await File.WriteAllTextAsync(file, "the only copy");

        var refused = await DaytwoProgram.Run([.. command.Split(' '), file]);
        var allowed = await DaytwoProgram.Run([.. command.Split(' '), file, "--overwrite"]);

        Assert.Contains($"{file} exists; name another file, or add --overwrite", refused.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, refused.Code);
        Assert.Contains("/nowhere", allowed.Error, StringComparison.Ordinal);
        Assert.Equal("the only copy", await File.ReadAllTextAsync(file));
        await File.WriteAllTextAsync(file, "");
        Assert.Equal(allowed.Error, (await DaytwoProgram.Run([.. command.Split(' '), file])).Error);
    }

    [Fact]
    public void Shared_memory_holds_regular_files() => Assert.False(OutputFile.IsDevice("/dev/shm/snapshot.db"));

    [Theory]
    [InlineData("backup get --store file:/nowhere")]
    [InlineData("backup decrypt /nowhere/data")]
    [InlineData("report --kubeconfig /nowhere/kubeconfig")]
    [InlineData("image --program /nowhere/daytwo")]
    public async Task Commands_check_their_file_before_any_work(string command)
    {
        var (code, _, error) = await DaytwoProgram.Run([.. command.Split(' '), "--out", "/nowhere/file"]);

        Assert.Equal(1, code);
        Assert.Contains("the folder /nowhere does not exist; create it first", error, StringComparison.Ordinal);
    }
}
