using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Daytwo.LocalCluster.Processes;

/// <summary>One started program: its output goes to a log file, and it ends by its own process id.</summary>
/// <remarks>
/// Guarantee: disposing ends the program (SIGTERM, then SIGKILL after the grace), and the kernel kills it when this
/// process dies in any other way.
/// </remarks>
public sealed partial class ChildProcess : IAsyncDisposable
{
    private const int MayExecute = 1;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    private readonly Process _process;
    private readonly Task _copying;

    private ChildProcess(string name, string logFile, Process process)
    {
        Name = name;
        LogFile = logFile;
        _process = process;
        _copying = CopyOutput();
    }

    public string Name { get; }

    public string LogFile { get; }

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    internal int ExitCode => _process.ExitCode;

    /// <summary>Starts a program. No shell takes part; arguments reach it as they are.</summary>
    /// <param name="environment">Its settings. It inherits only what describes the computer, such as <c>PATH</c>.</param>
    /// <exception cref="LocalClusterException">The program cannot be started.</exception>
    public static ChildProcess Start(
        string program, IEnumerable<string> arguments, string logFile, IReadOnlyDictionary<string, string>? environment = null)
    {
        if (Path.IsPathRooted(program) && File.Exists(program) && Access(program, MayExecute) != 0)
        {
            throw new LocalClusterException(
                $"cannot start {program}: it is not executable, or its disk is mounted with noexec. "
                + "Keep programs on another disk with XDG_CACHE_HOME or DAYTWO_ASSETS");
        }

        var name = Path.GetFileName(program);
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
            KillOnParentExit = true,
        };
        foreach (var variable in start.Environment.Keys.Where(variable => !ChildEnvironment.IsInherited(variable)).ToArray())
        {
            start.Environment.Remove(variable);
        }

        foreach (var (key, value) in environment ?? new Dictionary<string, string>())
        {
            start.Environment[key] = value;
        }

        try
        {
            var process = Process.Start(start)!;
            process.StandardInput.Close();
            return new ChildProcess(name, logFile, process);
        }
        catch (Win32Exception e)
        {
            throw new LocalClusterException($"cannot start {program}: {e.Message}", e);
        }
    }

    /// <summary>Sends SIGKILL and waits until the program is gone.</summary>
    public async Task Kill()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        await _process.WaitForExitAsync();
        await _copying;
    }

    /// <summary>Asks the program to end (SIGTERM), and kills it when it does not within ten seconds.</summary>
    public async Task Stop()
    {
        if (!_process.HasExited)
        {
            Signals.Terminate(_process.Id);
            try
            {
                await _process.WaitForExitAsync().WaitAsync(Grace);
            }
            catch (TimeoutException)
            {
                _process.Kill();
            }
        }

        await _process.WaitForExitAsync();
        await _copying;
    }

    /// <summary>The end of what the program printed, for an error message.</summary>
    public string LogTail(int lines = 15)
    {
        using var stream = new FileStream(LogFile, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var reader = new StreamReader(stream);
        return string.Join('\n', reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(lines));
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        _process.Dispose();
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);

    private async Task CopyOutput()
    {
        await using var log = new FileStream(
            LogFile, FileMode.Append, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, 1, FileOptions.Asynchronous);
        using var gate = new SemaphoreSlim(1, 1);
        await Task.WhenAll(Copy(_process.StandardOutput.BaseStream), Copy(_process.StandardError.BaseStream));

        async Task Copy(Stream from)
        {
            var buffer = new byte[8192];
            int read;
            while ((read = await from.ReadAsync(buffer)) > 0)
            {
                await gate.WaitAsync();
                await log.WriteAsync(buffer.AsMemory(0, read));
                gate.Release();
            }
        }
    }
}
