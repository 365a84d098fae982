using Daytwo.AgentApi.Probing;

namespace Daytwo.Agent.Machines.Probing;

/// <summary>Asks running servers whom they let in. Flags only suggest it: defaults differ, and several settings work together.</summary>
internal interface IProbes
{
    /// <summary>Sends a GET without credentials.</summary>
    Task<ProbeAnswer> Get(HttpProbe probe, CancellationToken ct);

    /// <summary>Reads names of keys, and no value.</summary>
    Task<ProbeAnswer> ReadEtcd(EtcdProbe probe, CancellationToken ct);
}

/// <summary>Of a machine that is only a folder.</summary>
internal sealed class NoNetwork : IProbes
{
    public Task<ProbeAnswer> Get(HttpProbe probe, CancellationToken ct) => Task.FromResult(ProbeAnswer.NotAsked);

    public Task<ProbeAnswer> ReadEtcd(EtcdProbe probe, CancellationToken ct) => Task.FromResult(ProbeAnswer.NotAsked);
}
