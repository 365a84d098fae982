using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Removal;

/// <summary>Asks a machine to forget a cluster.</summary>
/// <param name="Cluster">The cluster's name, so that nobody takes apart another one.</param>
/// <param name="State">What the machine was set up to have.</param>
public sealed record RemovalOrder(string Cluster, HostState State)
{
    /// <summary>The other machines go on: nothing stops here that they cannot do without.</summary>
    public bool Others { get; init; }

    /// <summary>Why a machine that was set up like this refuses the order; null when it takes it.</summary>
    public string? Objection(HostProfile profile)
    {
        if ((profile.Cluster, profile.Name) != (Cluster, State.Host))
        {
            return $"this machine is {profile.Name} of the cluster '{profile.Cluster}', not {State.Host} of '{Cluster}'";
        }

        if (profile.Adopted && State.Services.Any(service => service.Name != OwnNames.AgentUnit))
        {
            return "someone else set up this machine: only Daytwo's agent can be removed from it; add 'adopted: true' to the spec";
        }

        return null;
    }
}
