using Daytwo.Downloads;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.LocalCluster.Servers;

/// <summary>A real kube-controller-manager or kube-scheduler beside an <see cref="ApiServer"/>: one of each, without election.</summary>
public sealed class ControlLoop : LocalServer
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly FoundProgram _program;
    private readonly string[] _arguments;
    private readonly int _port;
    private readonly string _directory;
    private readonly TimeProvider _time;

    private ControlLoop(FoundProgram program, string[] arguments, int port, string directory, TimeProvider time) =>
        (_program, _arguments, _port, _directory, _time) = (program, arguments, port, directory, time);

    /// <summary>
    /// kube-controller-manager with all its controllers; it makes namespaces' service accounts and collects what has lost its owner.
    /// </summary>
    public static Task<ControlLoop> StartControllerManager(
        FoundProgram program, ApiServer api, string directory, TimeProvider time, CancellationToken ct) =>
        Start(
            program,
            [
                $"--service-account-private-key-file={Path.Combine(directory, "service-account.key")}",
                "--use-service-account-credentials=true",
            ],
            api,
            directory,
            time,
            ct);

    public static Task<ControlLoop> StartScheduler(
        FoundProgram program, ApiServer api, string directory, TimeProvider time, CancellationToken ct) =>
        Start(program, [], api, directory, time, ct);

    /// <inheritdoc/>
    public override async Task Restart(CancellationToken ct)
    {
        Process = ChildProcess.Start(_program.Path, _arguments, Path.Combine(_directory, _program.Name + ".log"));
        using var http = LocalHttp.ClientOfAnyServer();
        await Readiness.Await(
            Process,
            async t => (await http.GetAsync(new Uri($"https://127.0.0.1:{_port}/healthz"), t)).IsSuccessStatusCode,
            Timeout,
            _time,
            ct
        );
    }

    private static async Task<ControlLoop> Start(
        FoundProgram program, string[] own, ApiServer api, string directory, TimeProvider time, CancellationToken ct)
    {
        var port = FreePort.Take();
        string[] arguments =
        [
            $"--kubeconfig={api.Kubeconfig}",
            "--bind-address=127.0.0.1",
            $"--secure-port={port}",
            "--leader-elect=false",
            // The usual twenty requests a second are for clusters whose apiserver has others to serve.
            "--kube-api-qps=500",
            "--kube-api-burst=1000",
            .. own,
        ];
        var loop = new ControlLoop(program, arguments, port, directory, time);
        try
        {
            await loop.Restart(ct);
            return loop;
        }
        catch
        {
            await loop.DisposeAsync();
            throw;
        }
    }
}
