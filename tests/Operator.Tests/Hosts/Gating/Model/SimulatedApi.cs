using System.Collections.Immutable;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>What etcd holds at one moment. A snapshot is such a value, and so is an informer's cache that is behind.</summary>
internal sealed record SimulatedApi
{
    public ImmutableSortedDictionary<string, Host> Hosts { get; init; } = ImmutableSortedDictionary<string, Host>.Empty;

    public ImmutableSortedDictionary<string, HostTask> Tasks { get; init; } = ImmutableSortedDictionary<string, HostTask>.Empty;

    public ImmutableSortedDictionary<string, CertRotation> Rotations { get; init; } = ImmutableSortedDictionary<string, CertRotation>.Empty;

    public NodeUpgrade? Upgrade { get; init; }

    public EtcdBackup? Backup { get; init; }

    public ImmutableSortedSet<string> Cordoned { get; init; } = [];

    /// <summary>The keys with which Secrets are encrypted.</summary>
    public ImmutableSortedSet<string> StoredWith { get; init; } = [SimulatedMachine.OldKey];

    /// <summary>Who has the control plane's Lease: a command, or an operation by its name.</summary>
    public string? LeaseHolder { get; init; }

    public IReadOnlyList<Operation> UnderWay(DateTimeOffset now) => new Operations
    {
        Upgrades = Upgrade is null ? [] : [Upgrade],
        Rotations = [.. Rotations.Values],
        Backups = Backup is null ? [] : [Backup],
        Hosts = [.. Hosts.Values],
        Tasks = [.. Tasks.Values],
        Lease = new LeaseSpec { HolderIdentity = LeaseHolder, RenewTime = now, LeaseDurationSeconds = 15 },
    }.UnderWay(now);

    public SimulatedApi With(Host host) => this with { Hosts = Hosts.SetItem(host.Metadata.Name, host) };

    public SimulatedApi With(HostTask task) => this with { Tasks = Tasks.SetItem(task.Metadata.Name, task) };

    public SimulatedApi With(CertRotation rotation) => this with { Rotations = Rotations.SetItem(rotation.Metadata.Name, rotation) };

    public SimulatedApi WithoutTask(string machine) => this with { Tasks = Tasks.Remove(machine) };
}
