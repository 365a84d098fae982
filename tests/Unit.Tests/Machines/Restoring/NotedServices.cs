using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>The services of a test machine, which also tell a kill from a halt, and note when units are read again.</summary>
internal sealed class NotedServices(TestMachineServices inner) : IServices, IComponents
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

    public IComponent this[string name] => new NotedComponent(name, this, inner);

    public Task ReadUnits(CancellationToken ct) => Note("read units", inner.ReadUnits(ct));

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct)
    {
        Beside = (start, folder);
        return Note("run " + name, Task.CompletedTask);
    }

    public Task ForgetFailures(string name, CancellationToken ct) => Note("forget " + name, Task.CompletedTask);

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        inner.Read(names, ct);

    public Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct) => inner.LeftOutAtBoot(names, ct);

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => inner.ObjectionToFlags(program, ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) => throw new NotSupportedException();

    public Task Reload(string name, CancellationToken ct) => Note("reload " + name, Task.CompletedTask);

    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) =>
        throw new NotSupportedException();

    public Task Reboot(CancellationToken ct) => Note("reboot", Task.CompletedTask);

    public Task Disable(string name, CancellationToken ct) => throw new NotSupportedException();

    private Task Note(string call, Task done)
    {
        Calls.Add(call.Replace(".service", "", StringComparison.Ordinal));
        OnCall(Calls[^1]);
        return done;
    }

    private sealed class NotedComponent(string name, NotedServices noted, TestMachineServices inner) : TestComponent(name, inner)
    {
        public override async Task<ServiceStart> ReadStart(CancellationToken ct) =>
            noted.Details.GetValueOrDefault(Name, start => start)(await base.ReadStart(ct));

        public override Task<IAsyncDisposable?> StandIn(CancellationToken ct) =>
            Task.FromResult<IAsyncDisposable?>(noted.HasStandIn ? new Relay(noted, Name) : null);

        public override Task Start(CancellationToken ct) => noted.Note("launch " + Name, base.Start(ct));

        public override Task Stop(CancellationToken ct) => noted.Note("halt " + Name, base.Stop(ct));

        public override Task Kill(CancellationToken ct) => noted.Note("kill " + Name, base.Kill(ct));

        public override Task Restart(CancellationToken ct) => noted.Note("restart " + Name, base.Restart(ct));
    }

    private sealed class Relay(NotedServices services, string name) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(services.Note("take back " + name, Task.CompletedTask));
    }
}
