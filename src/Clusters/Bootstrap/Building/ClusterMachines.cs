using System.Runtime.InteropServices;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Building;

/// <summary>Connections to machines of a cluster, and what these are.</summary>
public sealed class ClusterMachines : IAsyncDisposable
{
    private readonly Dictionary<string, Reached> _machines;
    private readonly Dictionary<string, HostFacts> _facts;

    private ClusterMachines(IEnumerable<Reached> machines, IReadOnlyList<OffWorker> off)
    {
        _machines = machines.ToDictionary(machine => machine.Session.Host);
        _facts = _machines.ToDictionary(machine => machine.Key, machine => machine.Value.Facts);
        Skews = _machines.ToDictionary(machine => machine.Key, machine => machine.Value.Skew);
        Off = off;
    }

    public IReadOnlyDictionary<string, HostFacts> Facts => _facts;

    /// <summary>How far each machine's clock was ahead of ours when it answered.</summary>
    public IReadOnlyDictionary<string, TimeSpan> Skews { get; }

    /// <summary>The workers that have neither a connection nor facts.</summary>
    public IReadOnlyList<OffWorker> Off { get; }

    /// <summary>The machine of <see cref="AssumeWiped"/>; null when there is none.</summary>
    public string? Wiped { get; private set; }

    public HostSession this[string machine] => _machines[machine].Session;

    /// <exception cref="BootstrapException">Some cannot be reached; the message names all of them.</exception>
    public static Task<ClusterMachines> Connect(
        IEnumerable<MachineSpec> wanted,
        Func<MachineSpec, CancellationToken, Task<HostSession>> open,
        TimeProvider time,
        CancellationToken ct) =>
        Connect(wanted, _ => false, open, time, ct);

    /// <summary>Connects to all machines of a cluster but the workers that are <see cref="Off"/>.</summary>
    /// <exception cref="BootstrapException">Others cannot be reached; the message names all that cannot.</exception>
    public static Task<ClusterMachines> ConnectCluster(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, CancellationToken ct) =>
        Connect(spec.Machines, machine => OffWorker.MayBeOff(spec, machine), open, time, ct);

    /// <param name="mayBeOff">Whether a machine that does not answer at all goes into <see cref="Off"/>.</param>
    public static async Task<ClusterMachines> Connect(
        IEnumerable<MachineSpec> wanted,
        Func<MachineSpec, bool> mayBeOff,
        Func<MachineSpec, CancellationToken, Task<HostSession>> open,
        TimeProvider time,
        CancellationToken ct)
    {
        var attempts = await Task.WhenAll(wanted.Select(machine => Reach(machine, open, time, ct)));
        var failed = attempts.Where(attempt => attempt.Fault is not null).ToArray();
        var off = failed.Where(attempt => attempt.IsSilent && mayBeOff(attempt.Wanted)).ToArray();
        var machines = new ClusterMachines(
            attempts.Select(attempt => attempt.Machine).OfType<Reached>(),
            [.. off.Select(attempt => new OffWorker(attempt.Wanted.Name, attempt.Fault!))]);
        if (failed.Length == off.Length)
        {
            return machines;
        }

        await machines.DisposeAsync();
        throw new BootstrapException(string.Join('\n', failed.Select(attempt => attempt.Fault)));
    }

    /// <summary>Those of these machines that have a connection.</summary>
    public IReadOnlyList<MachineSpec> Answering(IEnumerable<MachineSpec> machines) =>
        [.. machines.Where(machine => _machines.ContainsKey(machine.Name))];

    /// <summary>Changes the facts of a machine into those that it will have once its cluster is removed from it.</summary>
    public void AssumeWiped(string machine)
    {
        if (_facts[machine] is not { Profile: { } profile } facts)
        {
            return;
        }

        var left = facts.Services.Except(profile.Components.Select(component => component.Unit)).ToArray();
        // Facts do not say which program has a port. While services of the cluster run, it is taken to be theirs.
        var ports = left.Length < facts.Services.Count ? [] : facts.Ports;
        _facts[machine] = facts with { Profile = null, Services = left, Ports = ports };
        Wiped = machine;
    }

    /// <exception cref="BootstrapException">Daytwo does not run on it.</exception>
    public Architecture ArchitectureOf(string machine) => Architectures.Parse(Facts[machine].Architecture)
        ?? throw new BootstrapException($"{machine} is {Facts[machine].Architecture}; only x64 and arm64 are supported");

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_machines.Values.Select(machine => machine.Session.DisposeAsync().AsTask()));

    private static async Task<Attempt> Reach(
        MachineSpec machine, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, CancellationToken ct)
    {
        HostSession? session = null;
        try
        {
            session = await open(machine, ct);
            var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
            return new Attempt(machine, new Reached(session, facts, facts.Time - time.GetUtcNow()), null, IsSilent: false);
        }
        catch (HostException e)
        {
            if (session is not null)
            {
                await session.DisposeAsync();
            }

            return new Attempt(machine, null, e.Message, IsSilent: session is null && e.Reason == HostFailure.NoAnswer);
        }
    }

    private sealed record Attempt(MachineSpec Wanted, Reached? Machine, string? Fault, bool IsSilent);

    private sealed record Reached(HostSession Session, HostFacts Facts, TimeSpan Skew);
}
