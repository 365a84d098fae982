using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Ssh;

namespace Daytwo.Unit.Tests.Machines.Ssh;

/// <summary>The script that a machine's shell runs, with its store in a folder of the test.</summary>
public sealed class ProgramUploadTests : IDisposable
{
    private const string Program = "#!/bin/sh\necho \"$@\"\n";

    private static readonly string Digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(Program)));

    private readonly DirectoryInfo _store = Directory.CreateTempSubdirectory("daytwo-upload-");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Two_commands_can_send_the_program_at_the_same_time()
    {
        using var first = await Connect();
        using var second = await Connect();

        Assert.Equal("agent exec\n", await Send(first, Program));
        Assert.Equal("agent exec\n", await Send(second, Program));
        Assert.Equal([Digest], _store.GetFiles().Select(file => file.Name));
    }

    [Fact]
    public async Task Program_that_arrives_in_part_is_neither_started_nor_kept()
    {
        using var shell = await Connect();

        Assert.Equal("", await Send(shell, Program[..^3]));
        Assert.Empty(_store.GetFiles());
    }

    public void Dispose() => _store.Delete(recursive: true);

    private static async Task<string> Send(Process shell, string content)
    {
        await shell.StandardInput.WriteAsync(content.AsMemory(), Ct);
        shell.StandardInput.Close();
        var output = await shell.StandardOutput.ReadToEndAsync(Ct);
        await shell.WaitForExitAsync(Ct);
        return output;
    }

    /// <returns>A shell that has asked for the program.</returns>
    private async Task<Process> Connect()
    {
        var script = SshConnection.Script.Replace(ProgramStore.Folder, _store.FullName + "/", StringComparison.Ordinal);
        string[] offer = [Digest, $"{Program.Length}"];
        var shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", script, "daytwo", .. offer, .. offer])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        Assert.StartsWith(AgentReplies.Question, await shell.StandardOutput.ReadLineAsync(Ct), StringComparison.Ordinal);
        return shell;
    }
}
