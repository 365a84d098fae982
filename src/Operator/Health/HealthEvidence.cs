using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Health;

/// <summary>What was observed of a cluster.</summary>
/// <param name="Hosts">As <see cref="Daytwo.Operator.Hosts.HostFilter"/> has left them.</param>
public sealed record HealthEvidence(IReadOnlyList<Host> Hosts)
{
    /// <summary>Null when they may not be read.</summary>
    public IReadOnlyList<Lease>? Heartbeats { get; init; }

    public IReadOnlyList<HostTask> Tasks { get; init; } = [];

    public IReadOnlyList<NodeClaim> Claims { get; init; } = [];

    public IReadOnlyList<NodeUpgrade> Upgrades { get; init; } = [];

    public IReadOnlyList<AskedMachine> Asked { get; init; } = [];

    /// <summary>Null where no agents are installed, or the description is unknown.</summary>
    public ExpectedMachines? Expected { get; init; }

    public LeaseSpec? ControlPlaneLease { get; init; }

    /// <summary>Null when they may not be read.</summary>
    public IReadOnlyList<Node>? Nodes { get; init; }

    public OperatorEvidence Operator { get; init; } = new(null, null);

    public bool IsApiDown { get; init; }

    /// <summary>Whether Daytwo has not built the cluster.</summary>
    public bool IsAdopted { get; init; }
}

/// <summary>The machines that an administrator has described.</summary>
/// <param name="Since">When the cluster was first described.</param>
public sealed record ExpectedMachines(IReadOnlyList<string> Names, DateTimeOffset? Since);
