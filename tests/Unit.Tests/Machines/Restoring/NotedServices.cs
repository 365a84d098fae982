using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>The services of a test machine, which also tell a kill from a halt, and note when units are read again.</summary>
internal sealed class NotedServices(IServices inner) : IServices
{
    /// <summary>Such as <c>kill etcd</c>, in order.</summary>
    public List<string> Calls { get; } = [];

    public Action<string> OnCall { get; set; } = _ => { };

    /// <summary>Adds what a command line does not say, such as an image.</summary>
    public Dictionary<string, Func<ServiceStart, ServiceStart>> Details { get; } = [];

    /// <summary>Whether another machine takes the clients of a service that stops.</summary>
    public bool HasStandIn { get; set; }

    /// <summary>What was last started beside the services.</summary>
    public (ServiceStart Start, string Folder) Beside { get; private set; }

    public async Task<ServiceStart> ReadStart(string name, CancellationToken ct) =>
        Details.GetValueOrDefault(name, start => start)(await inner.ReadStart(name, ct));

    public Task ReadUnits(CancellationToken ct) => Note("read units", inner.ReadUnits(ct));

    public Task Restart(string name, CancellationToken ct) => Note("restart " + name, inner.Restart(name, ct));

    public Task Launch(string name, CancellationToken ct) => Note("launch " + name, inner.Launch(name, ct));

    public Task Halt(string name, CancellationToken ct) => Note("halt " + name, inner.Halt(name, ct));

    public Task Kill(string name, CancellationToken ct) => Note("kill " + name, inner.Kill(name, ct));

    Task IServices.RunBeside(string name, ServiceStart start, string folder, CancellationToken ct)
    {
        Beside = (start, folder);
        return Note("run " + name, Task.CompletedTask);
    }

    public Task<IAsyncDisposable?> StandInFor(string name, CancellationToken ct) =>
        Task.FromResult<IAsyncDisposable?>(HasStandIn ? new StandIn(this, name) : null);

    Task IServices.ForgetFailures(string name, CancellationToken ct) => Note("forget " + name, Task.CompletedTask);

    Task<ServiceFault?> IServices.Diagnose(string name, CancellationToken ct) => inner.Diagnose(name, ct);

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        inner.Read(names, ct);

    public Task<ServiceFault?> DiagnoseRunning(string name, CancellationToken ct) => inner.DiagnoseRunning(name, ct);

    public Task<string> EndOfLog(string name, CancellationToken ct) => inner.EndOfLog(name, ct);

    public Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct) => inner.LeftOutAtBoot(names, ct);

    public Task<string?> DependentOf(string name, CancellationToken ct) => inner.DependentOf(name, ct);

    public Task<string?> ObjectionToStop(string name, CancellationToken ct) => inner.ObjectionToStop(name, ct);

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => inner.ObjectionToFlags(program, ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) => throw new NotSupportedException();

    public Task Reload(string name, CancellationToken ct) => Note("reload " + name, Task.CompletedTask);

    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) =>
        throw new NotSupportedException();

    public Task Reboot(CancellationToken ct) => Note("reboot", Task.CompletedTask);

    public Task Stop(string name, CancellationToken ct) => throw new NotSupportedException();

    private Task Note(string call, Task done)
    {
        Calls.Add(call.Replace(".service", "", StringComparison.Ordinal));
        OnCall(Calls[^1]);
        return done;
    }

    private sealed class StandIn(NotedServices services, string name) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(services.Note("take back " + name, Task.CompletedTask));
    }
}
