using System.ComponentModel;
using System.Diagnostics;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Credentials.Exec;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Commands;

/// <summary>Runs a program to its end. No shell takes part; arguments reach it as they are.</summary>
public static class Command
{
    /// <summary>The exit code after SIGKILL.</summary>
    internal const int KilledCode = 137;

    /// <summary>ETXTBSY: a process has the program's file open for writing.</summary>
    private const int TextFileBusy = 26;

    /// <summary>
    /// A program that was just written can be busy although its file is closed here: a process that another thread has started meanwhile
    /// holds a copy of the descriptor until it runs its own program.
    /// </summary>
    private static readonly Poll WhileBusy = new(TimeProvider.System, TimeSpan.FromMilliseconds(20)) { MostTries = 100 };

    /// <param name="input">What it reads on standard input; nothing when null.</param>
    /// <returns>What it printed on standard output.</returns>
    /// <exception cref="HostException">It cannot be started, or fails; the message has the end of its standard error.</exception>
    public static async Task<string> Run(string program, IEnumerable<string> arguments, CancellationToken ct, Stream? input = null)
    {
        var (code, output, error) = await Kernel.Current.Run(program, arguments, input, ct);
        return code == 0
            ? output
            : throw new HostException($"{Path.GetFileName(program)} failed ({code}): {LastLines(error, output)}") { WasKilled = code == KilledCode };
    }

    /// <summary>Runs a program that is expected to fail.</summary>
    /// <returns>All that it printed on standard error; null when it did not fail.</returns>
    /// <exception cref="HostException">It cannot be started.</exception>
    public static async Task<string?> Complaint(string program, IEnumerable<string> arguments, CancellationToken ct)
    {
        var (code, _, error) = await Kernel.Current.Run(program, arguments, null, ct);
        return code == 0 ? null : error;
    }

    /// <summary>Runs a process of this machine. Only <see cref="Kernel"/> calls it.</summary>
    internal static async Task<(int Code, string Output, string Error)> Finish(
        string program, IEnumerable<string> arguments, Stream? input, CancellationToken ct)
    {
        using var process = await WhileBusy.Retry(() => Task.FromResult(Start(program, arguments)), IsBusy, ct);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(ct);
            var error = process.StandardError.ReadToEndAsync(ct);
            await Feed(process, input, ct);
            await process.WaitForExitAsync(ct);
            return (process.ExitCode, await output, await error);
        }
        catch (Exception e) when (e is OperationCanceledException or EndOfStreamException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    /// <summary>Starts a program whose input and output the caller takes over.</summary>
    /// <param name="remedy">Added to the message when it cannot be started.</param>
    public static Process Start(string program, IEnumerable<string> arguments, string remedy = "")
    {
        var found = SearchPath.Find(program) ?? throw new HostException($"cannot start {program}: it is not in PATH{remedy}");
        var start = new ProcessStartInfo(found, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new HostException($"cannot start {program}: {e.Message}{remedy}", e);
        }
    }

    /// <exception cref="EndOfStreamException">The input broke off. The program must not take the part for the whole.</exception>
    private static async Task Feed(Process process, Stream? input, CancellationToken ct)
    {
        try
        {
            if (input is not null)
            {
                await input.CopyToAsync(process.StandardInput.BaseStream, ct);
            }

            process.StandardInput.Close();
        }
        catch (IOException e) when (e is not EndOfStreamException)
        {
            // It ended before it had read everything; its exit code and messages say why.
        }
    }

    private static bool IsBusy(Exception fault) => fault.InnerException is Win32Exception { NativeErrorCode: TextFileBusy };

    /// <summary>The end of what a failed program has said, on one line.</summary>
    internal static string LastLines(string error, string output)
    {
        var said = error.Trim().Length > 0 ? error : output;
        return string.Join("; ", said.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).TakeLast(4));
    }
}
