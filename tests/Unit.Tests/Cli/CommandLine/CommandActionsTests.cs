using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class CommandActionsTests
{
    /// <summary>
    /// Nothing can cancel the reading of a pipe that nobody writes to, be it before the command's first wait or after it.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Interrupt_ends_a_command_that_reads_a_pipe(bool first)
    {
        using var written = new ManualResetEventSlim();
        using var interrupt = new CancellationTokenSource();
        var reading = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var root = first
            ? new RootCommand().Runs((_, _) => Task.FromResult(Read()))
            : new RootCommand().Reads(async (_, _) =>
            {
                await Task.Yield();
                return Read();
            });
        var command = root.Parse([])
            .InvokeAsync(
                new CommandInvocation(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null)), interrupt.Token);
        await reading.Task;
        await interrupt.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => command);
        written.Set();

        int Read()
        {
            reading.SetResult();
            written.Wait(CancellationToken.None);
            return 0;
        }
    }
}
