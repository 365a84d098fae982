using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.Etcd;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>In place of systemd: etcd and what runs beside the cluster are real processes. Other services only take notes.</summary>
internal sealed class EtcdServices(TestMachine machine, EtcdClient client) : IServices, IComponents, IAsyncDisposable
{
    public const string Etcd = "etcd.service";

    private readonly TestMachineServices _others = machine.Services;
    private readonly Dictionary<string, ChildProcess> _running = [];

    /// <summary>In milliseconds. Several members need more on a busy host.</summary>
    public string ElectionTimeout { get; init; } = "200";

    /// <summary>The jobs that were started in a sandbox, in order.</summary>
    public List<string> Jobs { get; } = [];

    /// <summary>Gets the name and the folder of a job that is about to start.</summary>
    public Action<string, JobFolder> BeforeJob { get; set; } = (_, _) => { };

    public IComponent this[string name] => new RunningComponent(name, this);

    /// <summary>Gives a machine all that its sandbox needs. Only the limits of systemd are missing.</summary>
    public static async Task<Machine> WithSandbox(Machine machine)
    {
        var refusal = await Command.Complaint("unshare", ["--net", "--mount", "--pid", "--fork", "--mount-proc", "true"], default);
        Assert.SkipWhen(refusal is not null, "needs root and namespaces");
        await File.WriteAllTextAsync(machine.Files.Locate("/proc/meminfo"), "MemAvailable:    4000000 kB\n");
        return machine with { OwnProgram = DaytwoProgram.Executable };
    }

    public async Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        (await _others.Read(names, ct)).ToDictionary(
            state => state.Key, state => _running.ContainsKey(state.Key) ? state.Value with { Active = Runs(state.Key) } : state.Value);

    /// <summary>As with <c>Type=notify</c>, it returns when etcd is ready.</summary>
    public async Task Restart(string name, CancellationToken ct)
    {
        await _others.Restart(name, ct);
        if (name != Etcd)
        {
            return;
        }

        var start = await _others[name].ReadStart(ct);
        var arguments = start.Words.Skip(1).Select(word => word.Replace("=/", "=" + machine.Files.Locate("/"), StringComparison.Ordinal));
        await Start(name, start with { Words = [start.Words[0], .. arguments] }, machine.Files.Locate("/"));
        await Eventually.True(async () => await Diagnose(name, ct) is null or { HasEnded: true });
        if (!Runs(name))
        {
            throw new HostException($"{name} does not start. The end of its log:\n{_running[name].LogTail(40)}");
        }
    }

    public async Task<ServiceFault?> Diagnose(string name, CancellationToken ct)
    {
        if (name != Etcd)
        {
            return await _others[name].Diagnose(ct);
        }

        try
        {
            await client.Revision("health", ct);
            return null;
        }
        catch (EtcdException e)
        {
            return Runs(name) ? new ServiceFault(e.Message) : ServiceFault.Ended;
        }
    }

    public async Task Halt(string name, CancellationToken ct)
    {
        await _others.Halt(name, ct);
        if (_running.TryGetValue(name, out var process))
        {
            await (name == Etcd ? process.Stop() : process.Kill());
        }
    }

    public async Task Kill(string name, CancellationToken ct)
    {
        await _others[name].Kill(ct);
        if (_running.TryGetValue(name, out var process))
        {
            await process.Kill();
        }
    }

    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) =>
        RunBeside(name, new ServiceStart(words, ""), "/", ct);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) => Start(name, start, folder);

    public Task ReadUnits(CancellationToken ct) => _others.ReadUnits(ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) => _others.Enable(names, ct);

    public Task Reload(string name, CancellationToken ct) => _others.Reload(name, ct);

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => _others.ObjectionToFlags(program, ct);

    public Task ForgetFailures(string name, CancellationToken ct) => _others.ForgetFailures(name, ct);

    public Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct) => _others.LeftOutAtBoot(names, ct);

    public Task Reboot(CancellationToken ct) => _others.Reboot(ct);

    public Task Disable(string name, CancellationToken ct) => Halt(name, ct);

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _running.Values)
        {
            await process.Kill();
            await process.DisposeAsync();
        }
    }

    private bool Runs(string name) => _running.GetValueOrDefault(name) is { HasExited: false };

    private async Task Start(string name, ServiceStart start, string folder)
    {
        if (_running.Remove(name, out var earlier))
        {
            await earlier.DisposeAsync();
        }

        if (start.Words is [_, "agent", "sandbox", var place])
        {
            Jobs.Add(Path.GetFileName(place));
            BeforeJob(Jobs[^1], new JobFolder(place));
            // In place of a cgroup: all processes end with the shell.
            string[] together = ["--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", "\"$@\"; exit", "sh"];
            _running[name] = ChildProcess.Start("unshare", [.. together, .. start.Words], machine.Files.Locate($"/{name}.log"));
            return;
        }

        // The kernel forgets the signal for the parent's death when the user changes.
        string[] user = start.User.Length == 0
            ? []
            : ["setpriv", "--reuid", start.User, "--regid", "65534", "--clear-groups", "--pdeathsig", "KILL"];
        _running[name] = ChildProcess.Start(
            "env",
            [.. user, "env", "-C", folder, machine.Files.Locate(start.Words[0]), .. start.Words.Skip(1), "--log-level=warn"],
            machine.Files.Locate($"/{name}.log"),
            new Dictionary<string, string> { ["ETCD_HEARTBEAT_INTERVAL"] = "20", ["ETCD_ELECTION_TIMEOUT"] = ElectionTimeout });
    }

    private sealed class RunningComponent(string name, EtcdServices services) : TestComponent(name, services._others)
    {
        public override async Task<ServiceState> ReadState(CancellationToken ct) => (await services.Read([Name], ct))[Name];

        public override Task<string> ReadLog(CancellationToken ct) =>
            Task.FromResult(LogExcerpt.Of(services._others.Files.Read($"/{Name}.log") ?? ""));

        public override Task<ServiceFault?> Diagnose(CancellationToken ct) => services.Diagnose(Name, ct);

        public override Task Start(CancellationToken ct) => services.Restart(Name, ct);

        public override Task Stop(CancellationToken ct) => services.Halt(Name, ct);

        public override Task Kill(CancellationToken ct) => services.Kill(Name, ct);

        public override Task Restart(CancellationToken ct) => services.Restart(Name, ct);
    }
}
