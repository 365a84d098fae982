using System.Diagnostics;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary><c>daytwo embedded</c> as a process, and the real kubectl for it.</summary>
internal sealed class EmbeddedApi : IAsyncDisposable
{
    private readonly ScratchFolder _folder = new();
    private readonly Process _process;

    private EmbeddedApi(string kubectl, string[] words)
    {
        Kubectl = kubectl;
        Kubeconfig = Path.Combine(_folder.Path, "kubeconfig");
        _process = DaytwoProgram.Start(
            DaytwoProgram.Executable, new Dictionary<string, string>(), ["embedded", "--kubeconfig", Kubeconfig, .. words]);
    }

    /// <summary>The path of the real kubectl.</summary>
    public string Kubectl { get; }

    public string Kubeconfig { get; }

    public string Folder => _folder.Path;

    /// <summary>Starts it and waits until it says that it serves.</summary>
    public static async Task<EmbeddedApi> Start(CancellationToken ct, params string[] words)
    {
        var api = new EmbeddedApi(Programs.Require("kubectl").Path, words);
        var line = await api._process.StandardError.ReadLineAsync(ct);
        Assert.StartsWith("serving on https://127.0.0.1:", line, StringComparison.Ordinal);
        return api;
    }

    public Task<ProcessResult> Run(params string[] words) => Feed(null, words);

    /// <summary>Runs kubectl with something to read.</summary>
    public Task<ProcessResult> Feed(string? input, params string[] words) => DaytwoProgram.Run(Kubectl, Environment(), input, words);

    public Dictionary<string, string> Environment() => new()
    {
        ["KUBECONFIG"] = Kubeconfig,
        ["HOME"] = _folder.Path,
        ["PATH"] = _folder.Path + ":" + System.Environment.GetEnvironmentVariable("PATH"),
    };

    /// <summary>Ends it as a service manager does, and returns its exit code.</summary>
    public async Task<int> Stop()
    {
        Signals.Terminate(_process.Id);
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
        }

        _process.Dispose();
        _folder.Dispose();
    }
}
