using System.CommandLine;

namespace Daytwo.Cli.CommandLine;

/// <summary>Sets what commands do.</summary>
internal static class CommandActions
{
    /// <summary>
    /// Sets what a command does. An interrupt cancels the work's token, and the work may clean up. Until its first wait it has nothing to
    /// clean up, but may be reading files, which cannot be cancelled: then the command ends at once. So read files before anything else.
    /// </summary>
    public static T Runs<T>(this T command, Func<ParseResult, CancellationToken, Task<int>> work) where T : Command
    {
        command.SetAction(async (parsed, ct) => await await Start(work, parsed, ct).WaitAsync(ct));
        return command;
    }

    /// <summary>
    /// Sets what a command does that only reads. It has nothing to clean up, so an interrupt ends
    /// it at once, even while it waits for a pipe.
    /// </summary>
    public static T Reads<T>(this T command, Func<ParseResult, CancellationToken, Task<int>> work) where T : Command
    {
        command.SetAction((parsed, ct) => Start(work, parsed, ct).Unwrap().WaitAsync(ct));
        return command;
    }

    private static Task<Task<int>> Start(Func<ParseResult, CancellationToken, Task<int>> work, ParseResult parsed, CancellationToken ct)
    {
        var invocation = (CommandInvocation)parsed.InvocationConfiguration;
        return Task.Factory.StartNew(() => work(parsed, ct), CancellationToken.None, invocation.Start, TaskScheduler.Default);
    }
}
