using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>
/// Sees to it that all machines get the same programs. Each fetches its own, and checks it against a checksum from the same place, which
/// may have been changed between two machines, or be another for each. What the first machine got is noted, and demanded of the others.
/// </summary>
/// <remarks>Agents that do not report what they got are neither compared nor stopped.</remarks>
internal static class SameReleases
{
    /// <returns>What is known with the report of one more machine; the first that reported a file counts.</returns>
    public static IReadOnlyDictionary<string, string>? Note(IReadOnlyDictionary<string, string>? known, HostTask task)
    {
        if (task.Status.Digests is not { Count: > 0 } reported)
        {
            return known;
        }

        var all = new Dictionary<string, string>(known ?? new Dictionary<string, string>(), StringComparer.Ordinal);
        foreach (var (file, digest) in reported)
        {
            all.TryAdd(file, digest);
        }

        return all;
    }

    /// <summary>
    /// What a machine got that others did not; null when there is nothing. Machines refuse such files by themselves, unless several began
    /// before one had reported.
    /// </summary>
    public static string? Difference(IReadOnlyDictionary<string, string>? known, HostTask task) => (
        from file in task.Status.Digests ?? new Dictionary<string, string>()
        where known?.GetValueOrDefault(file.Key) is { } before && before != file.Value
        select $"{file.Key} has the SHA-256 {file.Value} here, and {known![file.Key]} on another machine. One of them is not what its publisher "
            + "released: compare both with the checksum there").FirstOrDefault();

    /// <summary>
    /// Lets a machine take only what the others got. An agent reports what it got when this is there, even if it is empty.
    /// </summary>
    public static MachineEffect Demand(MachineEffect effect, IReadOnlyDictionary<string, string>? known) =>
        effect is MachineEffect.Order order && FetchesPrograms(order.Spec)
            ? order with { Spec = order.Spec with { Digests = known ?? new Dictionary<string, string>() } }
            : effect;

    private static bool FetchesPrograms(HostTaskSpec task) =>
        task is { Upgrade: not null } or { Plugins: not null } or { TrySettings: not null } or { Trial.Step: TrialStep.Begin };
}
