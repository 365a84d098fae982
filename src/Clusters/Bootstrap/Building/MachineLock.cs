using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Building;

/// <summary>The lock by which one connection at a time changes a machine.</summary>
internal static class MachineLock
{
    /// <summary>Takes it with an order that changes nothing, so that a later step does not find the machine busy.</summary>
    /// <remarks>The connection keeps it until it ends.</remarks>
    /// <exception cref="HostException">The machine is busy.</exception>
    public static Task<SigningRequest[]> Take(HostSession machine, CancellationToken ct) =>
        machine.Ask(Verbs.RequestCertificates, new HostState(machine.Host), ct);
}
