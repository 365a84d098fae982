using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Tests.Support.Machines;

/// <summary>A component whose files are really read. How it is, and what its start and stop do, is scripted in its services.</summary>
internal class TestComponent(string name, TestMachineServices services) : IComponent
{
    private readonly IComponent _onDisk = new MachineComponents(services.Files, TimeProvider.System)[name];

    public string Name => name;

    public IEnumerable<string> Files => _onDisk.Files;

    public UnitCommand NextCommand => _onDisk.NextCommand;

    public string? StartedBy => _onDisk.StartedBy;

    public bool TakesDropIns => _onDisk.TakesDropIns;

    public IReadOnlyList<string> OpenFiles(int process) => _onDisk.OpenFiles(process);

    public Task<string> ReadRelease(CancellationToken ct) => _onDisk.ReadRelease(ct);

    public virtual async Task<ServiceState> ReadState(CancellationToken ct) => (await services.Read([name], ct))[name];

    public virtual Task<ServiceStart> ReadStart(CancellationToken ct) => Task.FromResult(
        new ServiceStart(services.Starts.GetValueOrDefault(name, "").Split(' ', StringSplitOptions.RemoveEmptyEntries), services.User));

    public virtual Task<string> ReadLog(CancellationToken ct) => Task.FromResult("");

    public virtual Task<ServiceFault?> Diagnose(CancellationToken ct) => Task.FromResult(
        services.Answers(name) ?? services.Faults(name) switch
        {
            null => null,
            ServiceFault.Exited => ServiceFault.Ended,
            var message => new ServiceFault(message),
        });

    public Task<ServiceFault?> DiagnoseRunning(CancellationToken ct) => Diagnose(ct);

    public Task<string?> ObjectionToStop(CancellationToken ct) => Task.FromResult(services.Objections(name));

    public Task<string?> Dependent(CancellationToken ct) => Task.FromResult(services.Dependents(name));

    public virtual Task<IAsyncDisposable?> StandIn(CancellationToken ct) => Task.FromResult<IAsyncDisposable?>(null);

    public virtual Task Start(CancellationToken ct) => services.Launch(name, ct);

    public virtual Task Stop(CancellationToken ct) => services.Halt(name, ct);

    public virtual Task Kill(CancellationToken ct) => services.Halt(name, ct);

    public virtual Task Restart(CancellationToken ct) => services.Restart(name, ct);
}
