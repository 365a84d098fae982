using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Status;

/// <summary>What a cluster that works may lack in security fixes.</summary>
public static class PatchNotices
{
    private static readonly TimeSpan Warning = TimeSpan.FromDays(90);

    /// <summary>From the Kubernetes project's data/releases/schedule.yaml, oldest first.</summary>
    private static readonly (Version Minor, DateOnly Day)[] EndsOfLife =
    [
        (new(1, 34), new(2026, 10, 27)), (new(1, 35), new(2027, 2, 28)), (new(1, 36), new(2027, 6, 28)), (new(1, 37), new(2027, 10, 28)),
    ];

    public static IEnumerable<Concern> Of(ClusterObjects seen, IReadOnlyList<MachineHealth> machines, DateTimeOffset now)
    {
        if (Names(machines, status => status.RebootRequired == true && status.UnfinishedPackages is null) is [var first, ..] waiting)
        {
            yield return Notice("RebootRequired", $"Waiting for a reboot: {UpgradeBlockers.List(waiting)}", $"daytwo reboot {first}");
        }

        if (Names(machines, status => status.UpdatesItself) is [_, ..] unattended)
        {
            yield return Notice(
                "UpdatesItself",
                $"Updating themselves, without a drain or a canary: {UpgradeBlockers.List(unattended)}. With apt, a NodeUpgrade can take over",
                "kubectl explain nodeupgrade.spec.system");
        }

        // An older upgrade says nothing about what machines have now.
        if (seen.NodeUpgrades.Items.Where(one => one.Spec.System is not null).MaxBy(one => one.Status.CompletedAt ?? now) is { } upgrade)
        {
            foreach (var note in Notes(upgrade))
            {
                yield return Concern.Described(nameof(NodeUpgrade), upgrade.Metadata.Name, note) with { Reason = "NotUpdated" };
            }
        }

        if (EndOfLife(seen.Hosts.Items, now) is { } end)
        {
            yield return Notice("EndOfLife", end, "daytwo upgrade plan");
        }
    }

    /// <summary>A line for each thing that machines of the last run have left as it was.</summary>
    public static IEnumerable<string> Notes(NodeUpgrade upgrade) => (upgrade.Status.Run?.Machines ?? [])
        .Where(machine => machine.Note is not null)
        .GroupBy(machine => machine.Note, machine => machine.Name)
        .Select(same => $"{UpgradeBlockers.List(same)}: {same.Key}");

    /// <summary>Of the oldest release that a machine runs; null while that is far away, or unknown to this release of Daytwo.</summary>
    private static string? EndOfLife(IEnumerable<Host> hosts, DateTimeOffset now)
    {
        if (hosts.Min(host => RunScope.Parse(host.Status.KubernetesVersion)) is not { } oldest)
        {
            return null;
        }

        var minor = new Version(oldest.Major, oldest.Minor);
        var (known, day) = EndsOfLife.FirstOrDefault(release => release.Minor >= minor);
        if (known is null || day > DateOnly.FromDateTime((now + Warning).UtcDateTime))
        {
            return null;
        }

        var verb = day < DateOnly.FromDateTime(now.UtcDateTime) ? "reached" : "reaches";
        return $"Kubernetes v{minor} {verb} its end of life {(known == minor ? "on" : "before")} {day:O}, and gets no security fixes after that";
    }

    private static string[] Names(IReadOnlyList<MachineHealth> machines, Func<HostStatus, bool?> says) =>
        [.. machines.Where(one => one is { Hearing: Hearing.Heard, Host: { } host } && says(host.Status) == true).Select(one => one.Name)];

    private static Concern Notice(string reason, string problem, string command) =>
        new(Concern.Cluster, "patches", problem, command) { Reason = reason };
}
