using System.Diagnostics;

namespace Daytwo.Soak;

/// <summary>Something that the run tried did not work.</summary>
internal sealed class SoakException(string message) : Exception(message);

/// <summary>What a program left.</summary>
internal sealed record Ran(string Command, int Code, string Output, string Error)
{
    /// <summary>The code of a program that took too long, as timeout(1) has it.</summary>
    public const int TimedOut = 124;

    public string LastWords => string.Join(" / ", (Error.Trim() == "" ? Output : Error).Trim().Split('\n').TakeLast(3));

    /// <returns>Its output.</returns>
    public string Required() => Code == 0 ? Output : throw new SoakException($"{Command} exited with {Code}: {LastWords}");
}

/// <summary>Runs programs.</summary>
internal static class Shell
{
    public static async Task<Ran> Run(string program, string[] words, TimeSpan limit, CancellationToken ct, string input = "")
    {
        var start = new ProcessStartInfo(program, words)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var command = string.Join(' ', [Path.GetFileName(program), .. words.TakeWhile(word => !word.StartsWith('-'))]);
        using var process = Process.Start(start)!;
        using var patience = Clock.Limit(limit, ct);
        var output = process.StandardOutput.ReadToEndAsync(patience.Token);
        var error = process.StandardError.ReadToEndAsync(patience.Token);
        try
        {
            await Feed(process, input);
            await process.WaitForExitAsync(patience.Token);
            return new Ran(command, process.ExitCode, await output, await error);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            ct.ThrowIfCancellationRequested();
            return new Ran(command, Ran.TimedOut, "", $"it did not end within {limit.TotalSeconds:0} s");
        }
    }

    private static async Task Feed(Process process, string input)
    {
        try
        {
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // It has ended without reading, and its exit code says why.
        }
    }
}
