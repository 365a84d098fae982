using Daytwo.Cli.CommandLine;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Cli.Support;

/// <summary>Runs command lines in this process, as Program does.</summary>
internal static class DaytwoProgram
{
    public static Surroundings Surroundings(TextWriter output, TextWriter error) =>
        new(output, error, new PatientClock(), TerminalOutput: false, TerminalError: false, _ => null);

    /// <summary>The command begins on the thread pool, because this clock would not wait for a thread of its own.</summary>
    public static Surroundings Surroundings(TextWriter output, TextWriter error, IdleClock clock) =>
        Surroundings(output, error) with { Time = clock, CommandStart = TaskCreationOptions.None };

    public static Task<Ran> Run(params string[] words) => Run(Stream.Null, words);

    /// <param name="input">Standard input.</param>
    public static async Task<Ran> Run(Stream input, params string[] words)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var code = await CommandRun.Invoke(words, Surroundings(output, error) with { Input = input });
        return new Ran(code, output.ToString(), error.ToString());
    }

    /// <summary>The date stands still and polls never give up, but their pauses end, which on a FakeTimeProvider they would not.</summary>
    private sealed class PatientClock : TimeProvider
    {
        public override long GetTimestamp() => 0;

        public override DateTimeOffset GetUtcNow() => new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);
    }
}
