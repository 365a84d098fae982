using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Components;

/// <summary>A component that kubelet runs from a manifest. It stops when its manifest is moved away.</summary>
/// <remarks>
/// A kubelet that has not reached the API since its start may ignore that a manifest has gone or come back, and one whose container keeps
/// crashing waits up to five minutes. A restart of kubelet cures both, and no pod notices it.
/// </remarks>
internal sealed class StaticPod(string name, MachineFiles files, TimeProvider time) : Component(name, files, time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>kubelet gives a program 30 seconds to end.</summary>
    private static readonly TimeSpan EndLimit = TimeSpan.FromSeconds(45);

    /// <summary>A kubelet that acts on a manifest has done so by then.</summary>
    private static readonly TimeSpan ReactionLimit = TimeSpan.FromSeconds(15);

    /// <summary>It may have to pull the image.</summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(3);

    public override IEnumerable<string> Files => Manifest is { } manifest ? [manifest.Path] : [];

    public override UnitCommand NextCommand => Manifest?.Command ?? new UnitCommand([], new Dictionary<string, string>(), "");

    public override string StartedBy => "kubelet";

    public override bool TakesDropIns => false;

    protected override string Program => Path.GetFileNameWithoutExtension(Name);

    private ManifestFolder? Folder => ClusterProcesses.Manifests(Disk);

    private PodManifest? Manifest => Folder?.Of(Program);

    private ServiceProcess? Process => ClusterProcesses.InStaticPod(Program, Disk);

    private UnitComponent Kubelet => new(ClusterProcesses.ServiceOf(StartedBy, Disk)?.Unit ?? "kubelet.service", Disk, Time);

    public override IReadOnlyList<string> OpenFiles(int process) => [];

    public override Task<string> ReadRelease(CancellationToken ct) => Task.FromResult(ProgramVersion.OfImage(Manifest?.Image ?? ""));

    public override Task<ServiceState> ReadState(CancellationToken ct)
    {
        var (folder, process) = (Folder, Process);
        var manifest = folder?.Of(Program);
        var isAwaited = process is null && manifest is not null && !folder!.IsStopped(manifest);
        var log = Path.GetFileNameWithoutExtension(folder?.NewestLog(Program)?.Name);
        var restarts = int.TryParse(log, CultureInfo.InvariantCulture, out var count) ? count : 0;
        return Task.FromResult(new ServiceState(Enabled: manifest is not null, Active: process is not null)
        {
            MainProcess = process?.Id ?? 0,
            IsStarting = isAwaited,
            AwaitsRestart = isAwaited && restarts > 0,
            Restarts = restarts,
        });
    }

    public override async Task<ServiceStart> ReadStart(CancellationToken ct)
    {
        var (folder, command) = (Folder, NextCommand);
        List<string> obstacles = [.. folder?.Of(Program) is { } manifest ? ManifestFaults.Of(manifest, folder) : [NoManifest(folder)]];
        if (!(await Kubelet.ReadState(ct)).Active)
        {
            obstacles.Add($"kubelet does not run, so it would not start {Program}: '{ComponentCommands.Of(Kubelet.Name).Log}' shows why");
        }

        return new ServiceStart(command.Words, "") { Variables = command.Variables, Image = command.Image, Obstacles = obstacles };
    }

    /// <summary>The runtime begins each line with a time, the stream and a tag.</summary>
    public override Task<string> ReadLog(CancellationToken ct)
    {
        var lines = Folder?.NewestLog(Program) is { } log ? ProcessTable.Text(log.FullName).Split('\n') : [];
        var said = lines.TakeLast(LogExcerpt.SearchedLines).Select(line => line.Split(' ', 4)[^1]);
        return Task.FromResult(LogExcerpt.Of(string.Join('\n', said)));
    }

    public override Task Start(CancellationToken ct)
    {
        var folder = Folder;
        Move(folder?.Of(Program) ?? throw new HostException(NoManifest(folder)), folder).Back();
        return Task.CompletedTask;
    }

    protected override async Task StopProcess(CancellationToken ct)
    {
        var running = Process?.Id;
        string[] pods = [.. (Folder?.Uids(Program) ?? []).Append(running is { } id ? PodOf(id) : null).OfType<string>()];
        MoveAway();
        if ((await Kubelet.ReadState(ct)).Active)
        {
            await new Poll(Time, PollInterval, EndLimit).Until(() => running is null || Process?.Id != running, ct);

            // Only the end of the sandbox shows that kubelet will not start the container once more.
            if (!await new Poll(Time, PollInterval, ReactionLimit).Until(() => !HasProcessIn(pods), ct))
            {
                await Kubelet.Restart(ct);
            }
        }

        if (!await new Poll(Time, PollInterval, ReactionLimit).Until(() => !KillIfRunning(), ct))
        {
            throw new HostException($"{Program} still runs, although its manifest is away and it was killed: reboot the machine");
        }
    }

    protected override Task KillProcess(CancellationToken ct)
    {
        MoveAway();
        KillIfRunning();
        return Task.CompletedTask;
    }

    protected override async Task RestartProcess(CancellationToken ct)
    {
        await StopProcess(ct);
        var before = LogStamp();
        await Start(ct);
        if ((await Kubelet.ReadState(ct)).Active && await new Poll(Time, PollInterval, ReactionLimit).Until(HasStarted, ct))
        {
            return;
        }

        await Kubelet.Restart(ct);
        if (!await new Poll(Time, PollInterval, StartLimit).Until(HasStarted, ct))
        {
            throw new HostException($"kubelet does not start {Program}. The end of kubelet's log:\n{await Kubelet.ReadLog(ct)}");
        }

        // A program that ends at once leaves only its log.
        bool HasStarted() => Process is not null || (LogStamp() is { } stamp && stamp != before);
    }

    private string NoManifest(ManifestFolder? folder) =>
        $"{folder?.Path ?? "kubelet's staticPodPath"} has no valid manifest for {Program}: put it back, or correct its YAML";

    private ManifestMove Move(PodManifest manifest, ManifestFolder folder) =>
        new(Program, Path.Join(folder.Path, Path.GetFileName(manifest.Path)), Disk);

    /// <exception cref="HostException">The pod would run on.</exception>
    private void MoveAway()
    {
        var folder = Folder;
        if (folder?.Of(Program) is { } manifest)
        {
            Move(ManifestFaults.OfCopies(manifest, folder) is { } fault ? throw new HostException(fault) : manifest, folder).Away();
        }
        else if (Process is not null)
        {
            throw new HostException(NoManifest(folder));
        }
    }

    /// <returns>Whether there was one.</returns>
    private bool KillIfRunning()
    {
        if (Process is not { } process)
        {
            return false;
        }

        Kernel.Current.Kill(process.Id);
        return true;
    }

    private (string Path, DateTime Written)? LogStamp() =>
        Folder?.NewestLog(Program) is { } log ? (log.FullName, log.LastWriteTimeUtc) : null;

    private bool HasProcessIn(string[] pods) => ProcessTable.Read(Disk.Locate("")).Any(process => pods.Contains(PodOf(process.Id)));

    private string? PodOf(int process) =>
        ControlGroup.PodOf(ProcessTable.Text(Disk.Locate($"/proc/{process}/cgroup")), ProcessTable.Text(Disk.Locate("/proc/1/cgroup")));
}
