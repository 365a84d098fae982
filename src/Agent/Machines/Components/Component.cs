using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Components;

/// <summary>What all kinds share: health, and the care for etcd's quorum and for the API's clients.</summary>
internal abstract class Component(string name, MachineFiles files, TimeProvider time) : IComponent
{
    public string Name => name;

    public abstract IEnumerable<string> Files { get; }

    public abstract UnitCommand NextCommand { get; }

    public abstract string? StartedBy { get; }

    public abstract bool TakesDropIns { get; }

    /// <summary>Such as <c>etcd</c>.</summary>
    protected abstract string Program { get; }

    protected MachineFiles Disk => files;

    protected TimeProvider Time => time;

    private IReadOnlyDictionary<string, string>? Flags => ClusterProcesses.FlagsOf(Program, files);

    private bool IsApiServer => Program == ComponentPrograms.ApiServer;

    public abstract IReadOnlyList<string> OpenFiles(int process);

    public abstract Task<string> ReadRelease(CancellationToken ct);

    public abstract Task<ServiceState> ReadState(CancellationToken ct);

    public abstract Task<ServiceStart> ReadStart(CancellationToken ct);

    public abstract Task<string> ReadLog(CancellationToken ct);

    public async Task<ServiceFault?> Diagnose(CancellationToken ct) =>
        (await ReadState(ct)).Active ? await DiagnoseRunning(ct) : ServiceFault.Ended;

    public Task<ServiceFault?> DiagnoseRunning(CancellationToken ct) => AuthenticatedHealth.Fault(name, files, time, ct);

    public async Task<string?> ObjectionToStop(CancellationToken ct) =>
        Program == ComponentPrograms.Etcd ? await EtcdQuorum.ObjectionToStop(name, ReadState, files, time, ct) : null;

    /// <summary>An apiserver without its etcd keeps its clients waiting. If there are others, it ends first.</summary>
    public async Task<string?> Dependent(CancellationToken ct)
    {
        if (ProfileFile.Read(files)?.ApiServerBeside(name) is not { } server)
        {
            return null;
        }

        // One that does not run ended for this restart, which was interrupted.
        if (!(await new MachineComponents(files, time)[server].ReadState(ct)).Active)
        {
            return server;
        }

        return await Diagnose(ct) is null && await LocalMember.Use(files, time, member => member.HasPeers(ct)) ? server : null;
    }

    public async Task<IAsyncDisposable?> StandIn(CancellationToken ct) =>
        IsApiServer && (await ReadState(ct)).Active ? await ApiRelay.Start(files, time, ct) : null;

    public abstract Task Start(CancellationToken ct);

    public Task Stop(CancellationToken ct) => Drain(() => StopProcess(ct), ct);

    public async Task Kill(CancellationToken ct)
    {
        if ((await ReadState(ct)).Active)
        {
            await KillProcess(ct);
        }

        await Stop(ct);
    }

    /// <summary>An apiserver that has a stand-in was stopped before.</summary>
    public async Task Restart(CancellationToken ct)
    {
        if (IsApiServer && !ApiShutdown.IsDelayed(Flags))
        {
            await ApiShutdown.Hurry(() => RestartProcess(ct), () => MainProcess(ct), time, ct);
            return;
        }

        await Drain(() => RestartProcess(ct), ct);
        if (Program == ComponentPrograms.Containerd && ProfileFile.IsAdopted(files))
        {
            // It has no health check, and without Type=notify it counts as started before it has read its configuration.
            await Task.Delay(TimeSpan.FromSeconds(2), time, ct);
        }
    }

    /// <summary>Returns when it has stopped, however long the program takes for that.</summary>
    protected abstract Task StopProcess(CancellationToken ct);

    /// <summary>Ends its processes at once. It may start again, unless <see cref="StopProcess"/> follows.</summary>
    protected abstract Task KillProcess(CancellationToken ct);

    /// <inheritdoc cref="IComponent.Restart"/>
    protected abstract Task RestartProcess(CancellationToken ct);

    private Task Drain(Func<Task> stop, CancellationToken ct) =>
        IsApiServer ? ApiShutdown.Drain(stop, () => MainProcess(ct), Flags, files, time, ct) : stop();

    private async Task<int?> MainProcess(CancellationToken ct) => (await ReadState(ct)).MainProcess;
}
