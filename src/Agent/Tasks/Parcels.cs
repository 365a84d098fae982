using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;

namespace Daytwo.Agent.Tasks;

/// <summary>Keys that one machine has sealed for another, as a task brings them.</summary>
internal static class Parcels
{
    /// <exception cref="HostException">It is damaged, which no further try would mend.</exception>
    public static SealedKeys Read(string field, string text)
    {
        try
        {
            return SealedKeys.FromBase64(text);
        }
        catch (FormatException e)
        {
            throw new HostException($"{field} is not what the task of another machine reported in status.sealed", e);
        }
    }
}
