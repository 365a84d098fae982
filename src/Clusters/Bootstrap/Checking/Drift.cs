using Daytwo.AgentApi.Protocol;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Checking;

/// <summary>Settings that are not what their owner may think. They are only reported: another tool may own the files.</summary>
public static class Drift
{
    /// <summary>They say which machine it is, or how it once joined.</summary>
    private static readonly string[] Individual =
    [
        "name", "hostname-override", "node-ip", "provider-id", "pod-cidr", "node-labels", "register-with-taints", "initial-cluster",
        "initial-cluster-state", "config.podCIDR", "config.providerID", "config.hostnameOverride",
    ];

    public static async Task<IReadOnlyList<Blocker>> Read(ClusterSurvey survey, CancellationToken ct) =>
    [
        .. await ClusterSurvey.Ask(survey.Machines, machine => survey[machine].Ask(CheckVerbs.EditedFiles, Nothing.Value, ct)),
        .. Differences(survey.Controllers),
        .. Differences([.. survey.Members.Except(survey.Controllers)]),
        .. Differences([.. survey.Workers.Except(survey.Controllers)]),
    ];

    /// <summary>Flags that differ by more than the names and addresses of the machines.</summary>
    public static IEnumerable<Blocker> Differences(IReadOnlyList<AdoptedMachine> ofOneRole)
    {
        var running = ofOneRole.SelectMany(machine => machine.Description.Programs, (machine, program) => (machine, program));
        foreach (var same in running.Where(one => one.program.Name != "haproxy").GroupBy(one => one.program.Name))
        {
            foreach (var flag in same.SelectMany(one => one.program.Flags.Keys).Distinct().Where(IsShared).Order(StringComparer.Ordinal))
            {
                var values = same.Select(one => (one.machine, Value: one.program.Flags.GetValueOrDefault(flag))).ToArray();
                if (values.DistinctBy(one => one.Value).Count() > 1
                    && values.DistinctBy(one => Neutral(one.Value, one.machine)).Count() > 1)
                {
                    var shown = values.GroupBy(one => one.Value is null ? "not set" : $"'{one.Value}'", one => one.machine.Spec.Name)
                        .Select(group => $"{group.Key} on {string.Join(", ", group)}");
                    var dashes = flag.Contains('.', StringComparison.Ordinal) ? "" : "--";
                    yield return new Blocker($"{dashes}{flag} of {same.Key} differs: {string.Join("; ", shown)}");
                }
            }
        }
    }

    /// <summary>The warnings of containerd are reported among its flags, and are no settings.</summary>
    private static bool IsShared(string flag) =>
        !Individual.Contains(flag) && !flag.StartsWith(ContainerdReleases.DeprecationFlag, StringComparison.Ordinal);

    private static string? Neutral(string? value, AdoptedMachine machine)
    {
        string[] own = [machine.Spec.Name, machine.Spec.Address, machine.Facts.HostName, .. machine.Facts.Addresses.Except(["127.0.0.1"])];
        return own.Where(word => word.Length > 0).OrderByDescending(word => word.Length)
            .Aggregate(value, (text, word) => text?.Replace(word, "*", StringComparison.Ordinal));
    }
}
