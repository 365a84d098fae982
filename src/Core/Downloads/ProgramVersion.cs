using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Daytwo.Downloads;

/// <summary>The version a program says it has.</summary>
public static partial class ProgramVersion
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LimitAfterExit = TimeSpan.FromSeconds(5);

    /// <summary>Asks the program, usually with <c>--version</c>; null when it says none.</summary>
    public static Task<Version?> Of(FoundProgram program, CancellationToken ct) => Task.Run(() => Ask(program), ct).WaitAsync(ct);

    /// <inheritdoc cref="Of"/>
    internal static Version? Ask(FoundProgram program) => Ask(program.Path, program.Name switch
    {
        "etcdctl" or "etcdutl" or "kubeadm" => ["version"],
        "kubectl" => ["version", "--client"],
        "containerd-shim-runc-v2" => ["-v"],
        _ => ["--version"],
    });

    /// <returns>The first version in the answer; null when there is none, or the program fails, hangs or cannot be started.</returns>
    internal static Version? Ask(string program, string[] question)
    {
        try
        {
            using var process = Process.Start(new ProcessStartInfo(program, question)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            process.StandardInput.Close();
            Task<string>[] streams = [ReadAll(process.StandardOutput), ReadAll(process.StandardError)];
            if (!process.WaitForExit(Limit))
            {
                process.Kill(entireProcessTree: true);
                return null;
            }

            // A wrapper may have left a child that keeps a pipe open.
            _ = Task.WaitAll(streams, LimitAfterExit);
            var answer = string.Concat(streams.Where(stream => stream.IsCompletedSuccessfully).Select(stream => stream.Result));

            // Some programs begin with their own path, which may hold a number.
            var numbers = Numbers().Match(answer.Replace(program, "", StringComparison.Ordinal)).Value;
            return process.ExitCode == 0 && Version.TryParse(numbers, out var version) ? version : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    /// <summary>On a thread of its own, since callers block threads of the pool.</summary>
    private static Task<string> ReadAll(StreamReader stream) =>
        Task.Factory.StartNew(stream.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    [GeneratedRegex(@"[0-9]+\.[0-9]+(\.[0-9]+)?")]
    private static partial Regex Numbers();
}
