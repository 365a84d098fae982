using System.Collections.Concurrent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Support;

/// <summary>Six machines in folders, and a spec for them.</summary>
internal sealed class TestCluster : IProgramSource, IDisposable
{
    private readonly Dictionary<string, TestMachine> _machines;
    private readonly DirectoryInfo _programs = Directory.CreateTempSubdirectory("daytwo-programs-");

    public TestCluster() => _machines = Spec.Machines.ToDictionary(machine => machine.Name, machine => new TestMachine(machine.Name));

    public ClusterSpec Spec { get; init; } = SpecReader.Read(SpecSample.Text, "the sample");

    /// <summary>Machines that do not answer.</summary>
    public HashSet<string> Unreachable { get; } = [];

    public TestMachine this[string name] => _machines[name];

    /// <param name="killedBefore">The change before which everything ends, as when the administrator's machine dies.</param>
    public Task<BuiltCluster> Apply(int killedBefore = int.MaxValue, ClusterSpec? spec = null)
    {
        var at = 0;
        return Builder(spec, Kill).Apply(Options, CancellationToken.None);

        void Kill(string machine, string what)
        {
            if (Interlocked.Increment(ref at) > killedBefore)
            {
                throw new KilledException();
            }
        }
    }

    /// <summary>How often the right to stop parts of the control plane was taken.</summary>
    public int Turns { get; private set; }

    /// <summary>Sets up new machines with the keys of a cluster whose machines were lost.</summary>
    public Task<BuiltCluster> Apply(RecoveredKeys keys) =>
        Builder(null, (_, _) => { }, keys).Apply(Options, CancellationToken.None);

    public async Task<IReadOnlyList<HostPlan>> Plan(RecoveredKeys keys) =>
        (await Builder(null, (_, _) => { }, keys).PlanCluster(CancellationToken.None)).Plans;

    public Task<KeyBackup> CopyKeys(string recoveryKey) =>
        new KeyCopy(Spec, Open, TimeProvider.System).Take(recoveryKey, CancellationToken.None);

    public Task<IReadOnlyList<string>> Destroy(ClusterSpec? spec = null) =>
        new ClusterRemoval(spec ?? Spec, Open, TimeProvider.System, (_, _) => { }).Run(CancellationToken.None);

    public async Task<IReadOnlyList<HostPlan>> Plan(ClusterSpec? spec = null) =>
        (await Builder(spec, (_, _) => { }).PlanCluster(CancellationToken.None)).Plans;

    /// <summary>The programs that were asked for, with their versions.</summary>
    public ConcurrentBag<string> Found { get; } = [];

    public async Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        Found.Add($"{name} {version}");
        var path = Path.Combine(_programs.FullName, $"{name}-{version}");
        var content = System.Text.Encoding.UTF8.GetBytes($"{name} {version}");
        if (!File.Exists(path))
        {
            await File.WriteAllBytesAsync(path, content, ct);
        }

        return new ProgramFile(name, path, Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(content)));
    }

    public void Dispose()
    {
        foreach (var machine in _machines.Values)
        {
            machine.Dispose();
        }

        _programs.Delete(recursive: true);
    }

    private ApplyOptions Options => new() { NeedsAdministrator = _ => true, TakeTurn = TakeTurn };

    private Task<IAsyncDisposable?> TakeTurn(Administrator? administrator, CancellationToken ct)
    {
        Turns++;
        return Task.FromResult<IAsyncDisposable?>(null);
    }

    private ClusterBuilder Builder(ClusterSpec? spec, Action<string, string> progress, RecoveredKeys? keys = null) =>
        new(spec ?? Spec, Open, this, TimeProvider.System, progress) { Keys = keys };

    public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => Unreachable.Contains(machine.Name)
        ? throw SshErrors.ConnectionLost(machine.Name, $"ssh: connect to host {machine.Address} port 22: No route to host")
        : _machines[machine.Name].Connect();
}

internal sealed class KilledException : Exception;
