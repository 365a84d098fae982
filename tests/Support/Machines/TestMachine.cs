using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Containers;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Tests.Support.Machines;

/// <summary>A machine in a folder, with services that always start. Its agent runs in this process.</summary>
internal sealed class TestMachine : IDisposable
{
    private static readonly string[] Tools =
        ["/usr/sbin/haproxy", "/usr/sbin/runc", "/usr/lib/cni/bridge", "/usr/sbin/nft", "/usr/sbin/iptables", "/usr/sbin/ip"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-machine-");

    public TestMachine(string name = "c0", TimeProvider? time = null)
    {
        Name = name;
        Files = new MachineFiles(_folder.FullName) { MeasureDisk = MeasureDisk };
        Services = new TestMachineServices(Files);
        Machine = new Machine(Files, Services, Services, Containers, time ?? TimeProvider.System);
        Directory.CreateDirectory(Files.Locate("/proc"));
        Write("/etc/hostname", name + "\n");
        Write("/etc/machine-id", $"id of {name}\n");
        Array.ForEach(Tools, tool => Write(tool, ""));
    }

    public string Name { get; }

    public MachineFiles Files { get; }

    /// <summary>Its root file system, whatever room this computer has.</summary>
    public DiskSpace Disk { get; set; } = new(FreeBytes: 50L << 30, SizeBytes: 100L << 30, Inodes: null);

    public TestMachineServices Services { get; }

    public TestContainers Containers { get; } = new();

    public Machine Machine { get; }

    /// <summary>A file that was there before Daytwo came.</summary>
    public void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Files.Locate(path))!);
        File.WriteAllText(Files.Locate(path), text);
    }

    /// <summary>Lets a process of root run in a service.</summary>
    public void Run(int id, string unit, params string[] words) => Run(id, "/system.slice/" + unit, 0, words);

    /// <summary>Lets a process run.</summary>
    /// <param name="group">The cgroup that it is in.</param>
    public void Run(int id, string group, int user, params string[] words)
    {
        Write($"/proc/{id}/cmdline", string.Join('\0', words) + "\0");
        Write($"/proc/{id}/cgroup", $"0::{group}\n");
        Write($"/proc/{id}/status", $"Name:\tx\nUid:\t{user}\t{user}\t{user}\t{user}\nGid:\t{user}\t{user}\t{user}\t{user}\nGroups:\t\n");
    }

    /// <summary>Lets the machine be one that someone else set up, and where Daytwo put its agent.</summary>
    public async Task Adopt(string cluster)
    {
        await using var session = await Connect();
        var profile = new HostProfile(cluster, Name, $"id of {Name}", []) { Adopted = true };
        var state = new HostState(Name) { Files = [new WantedFile(HostProfile.Path, profile.ToJson())] };
        await session.Ask(Verbs.Apply, new ApplyOrder(state, []), CancellationToken.None);
    }

    /// <summary>The paths of all files below a folder, with their modes, or where they point to.</summary>
    public string[] Tree(string folder) => !Directory.Exists(Files.Locate(folder)) ? [] :
    [
        .. Directory.EnumerateFiles(Files.Locate(folder), "*", SearchOption.AllDirectories)
            .Select(file => file[Files.Locate("").Length..])
                .Select(path => $"{path} {Files.LinkTarget(path) ?? File.GetUnixFileMode(Files.Locate(path)).ToString()}")
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>A connection as ssh would make it.</summary>
    public Task<HostSession> Connect() => HostSession.Here(Name, Machine, CancellationToken.None);

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>A disk that a test has mounted below the machine's folder has its real room.</summary>
    private DiskSpace MeasureDisk(string path)
    {
        var real = DiskSpace.Of(path);
        return real.SizeBytes == DiskSpace.Of(_folder.FullName).SizeBytes ? Disk : real;
    }
}

/// <summary>Units and components that start when asked to, and remember it. Tests script their health and objections here.</summary>
internal sealed class TestMachineServices(MachineFiles files) : IServices, IComponents
{
    private readonly HashSet<string> _enabled = [];
    private readonly HashSet<string> _active = [];

    public MachineFiles Files => files;

    public IComponent this[string name] => new TestComponent(name, this);

    /// <summary>Every start and restart, in order.</summary>
    public List<string> Started { get; } = [];

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        Task.FromResult<IReadOnlyDictionary<string, ServiceState>>(
            names.ToDictionary(name => name, name => new ServiceState(_enabled.Contains(name), _active.Contains(name))
            {
                MainProcess = MainProcesses.TryGetValue(name, out var main) ? main : null,
                Restarts = Crashes.GetValueOrDefault(name),
                IsRoots = User.Length == 0,
            }));

    /// <summary>How often systemd has started each service again.</summary>
    public Dictionary<string, int> Crashes { get; } = [];

    /// <summary>The main processes that systemd knows; of other services it says nothing.</summary>
    public Dictionary<string, int> MainProcesses { get; } = [];

    /// <summary>The words that start each service.</summary>
    public Dictionary<string, string> Starts { get; } = [];

    /// <summary>Whom the services run as; empty for root.</summary>
    public string User { get; set; } = "";

    public Task ReadUnits(CancellationToken ct) => Task.CompletedTask;

    public Task Reload(string name, CancellationToken ct) => Task.CompletedTask;

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        _enabled.UnionWith(names);
        return Task.CompletedTask;
    }

    public Task Restart(string name, CancellationToken ct)
    {
        _active.Add(name);
        Started.Add(name);
        OnRestart();
        ct.ThrowIfCancellationRequested();
        return Task.CompletedTask;
    }

    public Task Launch(string name, CancellationToken ct)
    {
        _active.Add(name);
        Started.Add("at last " + name);
        return Task.CompletedTask;
    }

    /// <summary>Called when a service was started.</summary>
    public Action OnRestart { get; set; } = () => { };

    /// <summary>Says what is wrong with a service; null when nothing is.</summary>
    public Func<string, string?> Faults { get; set; } = _ => null;

    /// <summary>Says why a service must not stop; null when it may.</summary>
    public Func<string, string?> Objections { get; set; } = _ => null;

    /// <summary>Says why a program does not take its flags; null when it does.</summary>
    public Func<WantedProgram, string?> FlagObjections { get; set; } = _ => null;

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => Task.FromResult(FlagObjections(program));

    /// <summary>The same for a fault that is more than a message. It is asked first.</summary>
    public Func<string, ServiceFault?> Answers { get; set; } = _ => null;

    public Task ForgetFailures(string name, CancellationToken ct) => Task.CompletedTask;

    public Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct) =>
        Task.FromResult<string[]>([.. names.Where(name => !_enabled.Contains(name))]);

    public Task Halt(string name, CancellationToken ct)
    {
        _active.Remove(name);
        Started.Add("without " + name);
        return Task.CompletedTask;
    }

    /// <summary>Really runs a program, to its end; null to only note its service as started.</summary>
    public Func<IReadOnlyList<string>, Task>? Runs { get; set; }

    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) =>
        Runs?.Invoke(words) ?? Restart(name, ct);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) => throw new NotSupportedException();

    /// <summary>Says which service must not run while another one restarts.</summary>
    public Func<string, string?> Dependents { get; set; } = _ => null;

    public Task Reboot(CancellationToken ct)
    {
        Started.Add("the machine");
        OnRestart();
        return Task.CompletedTask;
    }

    public Task Disable(string name, CancellationToken ct)
    {
        _active.Remove(name);
        _enabled.Remove(name);
        return Task.CompletedTask;
    }
}

/// <summary>Containers that only remember what was asked for.</summary>
internal sealed class TestContainers : IContainers
{
    /// <summary>How often all were removed.</summary>
    public int Removals { get; private set; }

    public Task<string> Import(Stream archive, CancellationToken ct) => Task.FromResult("");

    public Task<bool> Has(StoredImage image, CancellationToken ct) => Task.FromResult(false);

    public Task Remove(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task Pin(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task<string> Deprecations(CancellationToken ct) => Task.FromResult("");

    public Task PullIfMissing(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task RemoveAll(CancellationToken ct)
    {
        Removals++;
        return Task.CompletedTask;
    }
}
