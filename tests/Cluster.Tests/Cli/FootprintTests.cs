using Daytwo.Bench.Measuring;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>
/// What the published program needs on any machine. Limits are a fifth above what was measured when they were set. When a change exceeds
/// one, look for the cause, or raise the limit and give the reason in the commit.
/// </summary>
public sealed class FootprintTests
{
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(10);

    private static readonly string NativeCode = Repository.Path("src", "Cli", "obj", "Release", "net11.0", "linux-x64", "native", "daytwo.o");

    [Fact]
    public void Program_has_at_most_82_MiB()
    {
        RequireNativeCode();
        Assert.InRange(new FileInfo(DaytwoProgram.Executable).Length / 1048576.0, 1, 82);
    }

    /// <summary>Resident memory counts pages of the program, too, which processes share; its own is what each of them adds.</summary>
    [Theory]
    [InlineData(68, 10, "operator", "--listen", "off")]
    [InlineData(63, 9, "webhooks", "--listen", "127.0.0.1:0", "--probes", "off")]
    public async Task Idle_process_needs_at_most(double resident, double own, params string[] words)
    {
        RequireNativeCode();
        await using var api = await EmbeddedApi.Start(TestContext.Current.CancellationToken);
        (await api.Feed((await DaytwoProgram.Run("crds")).Good(), "apply", "--server-side", "-f", "-")).Good();
        (await api.Run("create", "namespace", "daytwo-system")).Good();
        using var process = DaytwoProgram.Start(DaytwoProgram.Executable, api.Environment(), words);
        try
        {
            // With its Lease it has started everything. A busy machine takes longer until the memory of the start is given back.
            await Eventually.True(async () => (await api.Run("get", "leases", "-n", "daytwo-system", "-o", "name")).Output.Length > 0);
            await Task.Delay(Settle, TestContext.Current.CancellationToken);
            var needed = await Eventually.Last(
                () => Task.FromResult((Resident: LiveProcess.ResidentMiB(process.Id), Own: LiveProcess.OwnMiB(process.Id))),
                found => found.Resident <= resident && found.Own <= own);

            Assert.False(process.HasExited, $"it ended with {(process.HasExited ? process.ExitCode : 0)}");
            Assert.InRange(needed.Resident, 1, resident);
            Assert.InRange(needed.Own, 1, own);
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static void RequireNativeCode() => Assert.SkipUnless(
        Environment.GetEnvironmentVariable("DAYTWO_PROGRAM") is not null && File.Exists(NativeCode), "it needs a program published as native code");
}
