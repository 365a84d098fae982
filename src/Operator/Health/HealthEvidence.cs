using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Health;

/// <summary>What was observed of a cluster's machines.</summary>
/// <param name="Hosts">As <see cref="Operator.Hosts.HostFilter"/> has left them.</param>
internal sealed record HealthEvidence(IReadOnlyList<Host> Hosts)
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

    /// <summary>Without an operator, what it has written is no evidence.</summary>
    public bool HasOperator { get; init; }

    public bool IsApiDown { get; init; }
}

/// <summary>The machines that an administrator has described.</summary>
/// <param name="Since">When the cluster was first described.</param>
internal sealed record ExpectedMachines(IReadOnlyList<string> Names, DateTimeOffset? Since);
