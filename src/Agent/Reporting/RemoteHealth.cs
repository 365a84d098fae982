using Daytwo.Agent.Procedures.Health;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Reporting;

/// <summary>Asks a machine for what its agent would report, for those who cannot read that from the API.</summary>
public static class RemoteHealth
{
    /// <summary>The machine gives up first, and says why, unless a disk or the connection hangs.</summary>
    private static readonly TimeSpan Limit = CheckupReader.Limit + TimeSpan.FromSeconds(2);

    /// <exception cref="HostException">The machine refuses, or does not answer in time; then the session is of no further use.</exception>
    public static async Task<HostHealth> Ask(HostSession session, TimeProvider time, CancellationToken ct)
    {
        try
        {
            return HealthMemory.Once(await session.Ask(Verbs.CheckUp, Nothing.Value, ct).WaitAsync(Limit, time, ct));
        }
        catch (TimeoutException e)
        {
            throw new HostException(session.Host, $"no answer within {Limit.TotalSeconds:0} s: a disk or the connection hangs", e);
        }
    }
}
