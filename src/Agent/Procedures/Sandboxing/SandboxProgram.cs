using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>An etcd or an apiserver that a job has started.</summary>
internal sealed partial class SandboxProgram : IDisposable
{
    private const int MaxCauseLength = 600;

    private readonly Process _process;
    private volatile bool _isStopped;
    private volatile string? _panic;
    private volatile string? _lastEntry;
    private volatile string? _lastLine;

    /// <param name="killed">Called when another than <see cref="Stop"/> has killed it.</param>
    /// <exception cref="HostException">It cannot be started.</exception>
    public SandboxProgram(
        string file, IEnumerable<string> arguments, string folder, (string Name, string Value)[] variables, TextWriter log, Action killed)
    {
        var start = new ProcessStartInfo(file, arguments)
        {
            WorkingDirectory = folder,
            // It must get neither the job's order nor the file for its answer.
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Array.ForEach(variables, variable => start.Environment[variable.Name] = variable.Value);
        _process = new Process { StartInfo = start, EnableRaisingEvents = true };
        _process.OutputDataReceived += (_, line) => Note(line.Data, log);
        _process.ErrorDataReceived += (_, line) => Note(line.Data, log);
        _process.Exited += (_, _) =>
        {
            if (!_isStopped && _process.ExitCode == Command.KilledCode)
            {
                killed();
            }
        };
        try
        {
            _process.Start();
        }
        catch (Win32Exception e)
        {
            throw new HostException($"{Path.GetFileName(file)} does not start in the sandbox; it must be a binary, and no script: {e.Message}", e);
        }

        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <returns>The line of its log that most likely says why it has exited; null while it runs.</returns>
    public async Task<string?> Cause(CancellationToken ct)
    {
        if (!_process.HasExited)
        {
            return null;
        }

        // That also waits for the end of its log.
        await _process.WaitForExitAsync(ct);
        return _panic ?? _lastEntry ?? _lastLine ?? "without a message";
    }

    public Task Stop(CancellationToken ct)
    {
        Kill();
        return _process.WaitForExitAsync(ct);
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }

    private void Kill()
    {
        _isStopped = true;
        _process.Kill();
    }

    private void Note(string? line, TextWriter log)
    {
        if (string.IsNullOrWhiteSpace(line))
        {
            return;
        }

        log.WriteLine(line);
        _lastLine = line = line[..Math.Min(line.Length, MaxCauseLength)];
        if (line.StartsWith("panic: ", StringComparison.Ordinal))
        {
            _panic ??= line;
        }
        else if (EntryStart().IsMatch(line))
        {
            _lastEntry = line;
        }
    }

    /// <summary>How an entry of klog or zap begins, or a fatal error. Other lines continue one, with a stack or a quoted text.</summary>
    [GeneratedRegex(@"^([IWEF][0-9]{4} |\{|Error: |fatal error: |flag provided)")]
    private static partial Regex EntryStart();
}
