using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Health;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>Finds a scheduler that has never reached the API. It calls itself healthy, and schedules nothing.</summary>
internal static class SchedulerSync
{
    public const string Program = "kube-scheduler";

    /// <summary>One that started while the API was down waits up to half a minute between its tries.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(35);

    /// <returns>Null unless it says that it has not read the cluster.</returns>
    public static async Task<PartFault?> Check(
        string unit, IReadOnlyDictionary<string, string> flags, MachineFiles files, CancellationToken ct)
    {
        if (HealthAddress.Of(Program, flags, files.Read) is not { } health)
        {
            return null;
        }

        return await LocalHealth.Check(new Uri(health, "readyz"), ct) is { } answer
            ? Of(unit, answer, flags.TryGetValue("config", out var path) ? files.Read(path) : null)
            : null;
    }

    /// <param name="answer">Why <c>/readyz</c> has failed. Other reasons are left to the check of its health.</param>
    /// <param name="configuration">The text of its <c>--config</c>, which can tell it to read nothing until it leads.</param>
    public static PartFault? Of(string unit, ServiceFault answer, string? configuration)
    {
        if (!answer.FailedChecks.Contains("sched-handler-sync")
            || configuration?.Contains("delayCacheUntilActive", StringComparison.Ordinal) == true)
        {
            return null;
        }

        const string Detail = "it cannot read the cluster, so it schedules nothing; check its kubeconfig and its rights";
        return new PartFault(Program, unit, Trouble.Unhealthy, Detail) { Patience = Patience };
    }
}
