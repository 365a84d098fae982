using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Building;

/// <summary>What the machines of a spec have, and what each of them lacks.</summary>
/// <param name="KeyHolder">Null when the controllers are new.</param>
/// <param name="Found">What runs on the machines of an adopted cluster; null for others.</param>
/// <param name="Versions">What new machines get.</param>
internal sealed record BuildSurvey(
    KeyHolder? KeyHolder,
    IReadOnlyDictionary<string, HostDescription>? Found,
    IReadOnlyList<PodRoute> Routes,
    IReadOnlyList<HostPlan> Plans,
    RunningVersions Versions)
{
    public string? Irreversible => Plans.Select(plan => FixedSettings.Objection(plan)).FirstOrDefault(found => found is not null);

    /// <summary>Whether new controllers get stored keys. Their API then starts only with the restored data.</summary>
    public bool AwaitsRestore { get; init; }

    /// <summary>Of all machines at once: workers would get the name server of a Service range that apiservers then refuse.</summary>
    public void RequireReversible()
    {
        if (Irreversible is { } refusal)
        {
            throw new BootstrapException($"{refusal}. Nothing was changed");
        }
    }
}
