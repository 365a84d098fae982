using System.Diagnostics;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Ctrl-C and SIGTERM while a command waits for input that does not come. Nothing but the program is needed.</summary>
public sealed class InputInterruptTests : IDisposable
{
    private const string Rule = """
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: small}
        spec:
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
          validations: [{expression: "true", message: m}]
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("daytwo-").FullName;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("INT", "rules", "audit", "-f", "RULE", "--objects", "PIPE")]
    [InlineData("TERM", "rules", "explain", "-f", "PIPE")]
    [InlineData("INT", "rules", "test", "PIPE")]
    [InlineData("TERM", "rules", "compare-log", "PIPE")]
    [InlineData("INT", "backup", "list", "--to", "file:/nowhere", "--encryption-key", "PIPE")]
    public async Task Command_that_waits_for_a_pipe_ends_at_the_first_signal(string signal, params string[] words)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/env") && File.Exists("/usr/bin/mkfifo"), "needs env and mkfifo");
        var (rule, pipe) = (Path.Combine(_folder, "rule.yaml"), Path.Combine(_folder, "pipe"));
        await File.WriteAllTextAsync(rule, Rule, Ct);
        using (var made = Process.Start("/usr/bin/mkfifo", [pipe]))
        {
            await made.WaitForExitAsync(Ct);
        }

        using var process = Start([.. words.Select(word => word switch { "PIPE" => pipe, "RULE" => rule, _ => word })]);

        // Opening it waits for the reader.
        await using var writer = await Task.Run(() => new FileStream(pipe, FileMode.Open, FileAccess.Write), Ct);
        await Ends(process, signal);
    }

    [Fact]
    public async Task Command_that_waits_for_standard_input_ends_at_the_first_signal()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/env"), "needs env");
        using var process = Start("cel");
        await process.StandardInput.WriteLineAsync("""{"id":"1","expr":"1 + 1"}""");
        await process.StandardInput.FlushAsync(Ct);
        Assert.NotNull(await process.StandardOutput.ReadLineAsync(Ct));
        await Ends(process, "INT");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>A test started in the background ignores SIGINT, and so would its children.</summary>
    private static Process Start(params string[] words) =>
        DaytwoProgram.Start("/usr/bin/env", new Dictionary<string, string>(), ["--default-signal=INT", DaytwoProgram.Executable, .. words]);

    private static async Task Ends(Process process, string signal)
    {
        Action<int> send = signal == "INT" ? Signals.Interrupt : Signals.Terminate;
        send(process.Id);
        await process.WaitForExitAsync(Ct);
        Assert.Equal((130, "daytwo: interrupted\n"), (process.ExitCode, await process.StandardError.ReadToEndAsync(Ct)));
    }
}
