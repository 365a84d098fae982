using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.State;
using Daytwo.HandBuilt.Layout;

namespace Daytwo.Cluster.Tests.Generated;

/// <summary>What systemd would say of a machine's services. Their health is really asked for, and any change fails the test.</summary>
internal sealed class FolderServices(Server server, MachineFiles files) : IServices, IComponents
{
    public IComponent this[string name] => new FolderComponent(name, this, files);

    public static int ProcessOf(Server server, Service service) => 100 + server.Services.IndexOf(service);

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        Task.FromResult<IReadOnlyDictionary<string, ServiceState>>(names.ToDictionary(name => name, State));

    public Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct) =>
        Task.FromResult<string[]>([.. names.Where(name => Find(name) is null)]);

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => Task.FromResult<string?>(null);

    public Task ReadUnits(CancellationToken ct) => Refuse("its units");

    public Task Reload(string name, CancellationToken ct) => Refuse(name);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) => Refuse(string.Join(", ", names));

    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) => Refuse(name);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) => Refuse(name);

    public Task ForgetFailures(string name, CancellationToken ct) => Task.CompletedTask;

    public Task Disable(string name, CancellationToken ct) => Refuse(name);

    public Task Reboot(CancellationToken ct) => Refuse("everything");

    private Task Refuse(string what) => throw new InvalidOperationException($"{server.Name} was told to change {what}");

    private Service? Find(string unit) => server.Services.Find(service => service.Unit == unit);

    private ServiceState State(string unit) => Find(unit) is { } service
        ? new ServiceState(true, true) { MainProcess = ProcessOf(server, service), IsRoots = service.User == "root" }
        : new ServiceState(false, false) { MainProcess = 0 };

    private sealed class FolderComponent(string name, FolderServices folder, MachineFiles files)
        : TestComponent(name, new TestMachineServices(files))
    {
        private readonly MachineFiles _files = files;

        public override Task<ServiceState> ReadState(CancellationToken ct) => Task.FromResult(folder.State(Name));

        public override Task<ServiceStart> ReadStart(CancellationToken ct)
        {
            if (folder.Find(Name) is not { } service)
            {
                return Task.FromResult(new ServiceStart([], ""));
            }

            // systemctl shows the command before its variables are replaced.
            var words = service.Words;
            var command = service.Variables.ContainsKey("DAEMON_ARGS") ? words[0] + " $DAEMON_ARGS" : string.Join(' ', words);
            var user = service.User == "root" ? "" : service.User;
            var shown = $"ExecStart={{ path={words[0]} ; argv[]={command} ; ignore_errors=no ; pid=0 }}\nUser={user}\nGroup={user}\n";
            if (service.Variables.Count > 0)
            {
                shown += $"EnvironmentFiles=/etc/default/{service.Program} (ignore_errors=yes)\n";
            }

            return Task.FromResult(UnitProperties.ParseStart(shown, _files));
        }

        public override async Task<ServiceFault?> Diagnose(CancellationToken ct) =>
            folder.Find(Name) is null ? ServiceFault.Ended : await AuthenticatedHealth.Fault(Name, _files, TimeProvider.System, ct);

        public override Task Start(CancellationToken ct) => folder.Refuse(Name);

        public override Task Stop(CancellationToken ct) => folder.Refuse(Name);

        public override Task Kill(CancellationToken ct) => folder.Refuse(Name);

        public override Task Restart(CancellationToken ct) => folder.Refuse(Name);
    }
}
