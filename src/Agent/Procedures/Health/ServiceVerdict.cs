using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Health;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>Names what is wrong with a service.</summary>
internal static class ServiceVerdict
{
    /// <summary>A unit that has failed after this many restarts has met its start limit, which is five by default.</summary>
    private const int GivenUpAfter = 3;

    /// <summary>A process that systemd restarted this recently, and that does not work, is taken to crash again.</summary>
    private static readonly TimeSpan Young = TimeSpan.FromSeconds(30);

    /// <param name="age">Of its main process; null when it has none.</param>
    /// <param name="answer">What its health endpoint objects; null when it is content, or was not asked.</param>
    /// <returns>Null when it works.</returns>
    public static Trouble? Of(ServiceState state, bool isFrozen, TimeSpan? age, ServiceFault? answer)
    {
        if (state.IsMasked)
        {
            return Trouble.Masked;
        }

        if (isFrozen)
        {
            return Trouble.Frozen;
        }

        // A program that is set up to keep its health to itself has at least answered.
        if (state.Active && answer is null or { IsRefusal: true } or { Status: 404 })
        {
            return null;
        }

        if (IsGivenUp(state) || (state.Restarts > 0 && (state.AwaitsRestart || age < Young)))
        {
            return Trouble.Crashing;
        }

        if (!state.Active)
        {
            return state.IsStarting || state.AwaitsRestart ? Trouble.Starting : Trouble.Stopped;
        }

        return answer!.IsStarting ? Trouble.Starting : Trouble.Unhealthy;
    }

    public static bool IsGivenUp(ServiceState state) => state is { HasFailed: true, Restarts: >= GivenUpAfter };
}
