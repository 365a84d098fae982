using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>
/// When a restore test or a rehearsal is repeated that a restart of the agent or its machine has interrupted. The run may have caused that
/// restart, so the tries have a limit.
/// </summary>
internal static class InterruptedRuns
{
    public const int MaxTries = 3;

    public static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    /// <param name="before">How many runs in a row were interrupted before this one.</param>
    /// <returns>Null when the task was not interrupted.</returns>
    public static int? Count(HostTask task, int? before) =>
        task.Status.Conditions?.Any(condition => condition.Reason == HostTaskReasons.Interrupted) == true ? (before ?? 0) + 1 : null;

    public static bool AllowRetry(int? count) => count < MaxTries;
}
