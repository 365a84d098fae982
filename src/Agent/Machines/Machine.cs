using System.Runtime.Versioning;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Containers;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Machines.Probing;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Members;

namespace Daytwo.Agent.Machines;

/// <summary>The machine that operations read and change.</summary>
public sealed record Machine
{
    internal Machine(MachineFiles files, IServices services, IComponents components, IContainers containers, TimeProvider time) =>
        (Files, Services, Components, Containers, Time) = (files, services, components, containers, time);

    public MachineFiles Files { get; init; }

    public IContainers Containers { get; init; }

    public TimeProvider Time { get; init; }

    internal IServices Services { get; init; }

    internal IComponents Components { get; init; }

    /// <summary>Tries the port of another member of etcd. A machine that is only a folder has no network that could fail.</summary>
    internal Func<Uri, CancellationToken, Task<PeerContact>> ContactPeer { get; init; } = (_, _) => Task.FromResult(PeerContact.Made);

    /// <summary>False for a machine that is only a folder: the addresses in its files lead nowhere.</summary>
    internal bool HasNetwork { get; init; }

    /// <summary>Null where the system has another package manager, and on a machine that is only a folder.</summary>
    internal Apt? Packages { get; init; }

    /// <summary>The file of Daytwo that runs the jobs of a sandbox; null on a machine that is only a folder.</summary>
    internal string? OwnProgram { get; init; }

    /// <summary>Finds a variable in the agent's environment.</summary>
    internal Func<string, string?> Variable { get; init; } = _ => null;

    internal IProbes Probes => HasNetwork ? new NetworkProbes(Time) : new NoNetwork();

    /// <summary>The machine that this process runs on.</summary>
    [SupportedOSPlatform("linux")]
    public static Machine This(TimeProvider time)
    {
        var files = new MachineFiles();
        var services = new Systemd(files);
        return new Machine(files, services, new MachineComponents(files, time), new Containerd(), time)
        {
            ContactPeer = (peer, ct) => PeerProbe.Try(peer, time, ct),
            HasNetwork = true,
            OwnProgram = Environment.ProcessPath,
            Variable = Environment.GetEnvironmentVariable,
            Packages = Apt.IsOn(files) ? new Apt(files, services, time) : null,
        };
    }

    /// <inheritdoc cref="ClusterProcesses.Read"/>
    internal Task<ClusterProcesses> ReadProcesses(CancellationToken ct) => ClusterProcesses.Read(Files, Components.Read, ct);
}
