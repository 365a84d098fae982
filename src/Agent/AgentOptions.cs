using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent;

/// <summary>How an agent works.</summary>
public sealed record AgentOptions
{
    /// <summary>The version that it reports.</summary>
    public required string Version { get; init; }

    /// <summary>How often it looks at the machine and reports.</summary>
    public TimeSpan ReportInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How often it looks whether its certificate must be renewed.</summary>
    public TimeSpan RenewalInterval { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Whether it reports the jobs that could not run. Their checks need the real programs of a cluster.</summary>
    public bool ChecksJobs { get; init; }

    /// <summary>Finds the critical gaps of an adopted machine, by the rules of <c>cluster adopt</c>.</summary>
    public Func<HostFacts, HostDescription, string[]> FindGaps { get; init; } = (_, _) => [];
}
