using Daytwo.AgentApi.Description;
using Daytwo.Blockers;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Finds in the machines' reports the settings with which a later release does not start.</summary>
/// <remarks>For the plan, for etcd and for older agents. Otherwise <see cref="SettingsGate"/> asks the programs, of any release.</remarks>
internal static class RemovedSettings
{
    /// <summary>In place of a program: all programs of Kubernetes share their feature gates.</summary>
    private const string Gate = "gate";

    /// <summary>kubeadm has given it to kubelet, and takes it away in the upgrade that removes it.</summary>
    private const string DroppedByKubeadm = "pod-infra-container-image";

    private static readonly Version FirstWithoutCgroupV1 = new(1, 35);

    private static readonly Removal[] OfEtcd =
    [
        new(new(3, 5), "etcd", "debug"),
        new(new(3, 5), "etcd", "log-output"),
        new(new(3, 5), "etcd", "log-package-levels"),
        new(new(3, 5), "etcd", "experimental-backend-bbolt-freelist-type"),
        new(new(3, 6), "etcd", "enable-v2"),
        new(new(3, 6), "etcd", "experimental-enable-v2v3"),
        new(new(3, 6), "etcd", "proxy*"),
        new(new(3, 7), "etcd", "experimental-*"),
    ];

    private static readonly Lazy<Removal[]> Known = new(() => [.. OfKubernetes(), .. OfEtcd]);

    public static IEnumerable<Blocker> Blockers(UpgradePlan plan) =>
        from part in plan.ControlPlane.Concat(plan.WorkerParts)
        from program in part.Host.Status.Programs ?? []
        where program.Name == part.Program
        from finding in Removed(part, program).Concat(OldCgroups(part, program))
        group part.Host.Metadata.Name by (part.Program, finding) into same
        select new Blocker($"{same.Key.Program} on {UpgradeBlockers.List(same)} {same.Key.finding.Text}, or the service will not start")
            .Named(same.Key.finding.Name);

    private static IEnumerable<(string Name, string Text)> Removed(Outdated part, HostProgram program)
    {
        var flags = program.Flags ?? new Dictionary<string, string>();
        var gates = $"{flags.GetValueOrDefault("feature-gates")},{flags.GetValueOrDefault("config.featureGates")}"
            .Replace(" ", "", StringComparison.Ordinal).Split(',');
        var onTheWay = Known.Value.Where(removal => IsOnTheWay(removal.Since, part)).ToLookup(removal => removal.Program);
        var ofGates =
            from gate in gates.Order(StringComparer.Ordinal)
            let name = gate.Split('=')[0]
            from removal in onTheWay[Gate]
            let isLocked = removal.Setting.Equals(gate, StringComparison.OrdinalIgnoreCase)
            where isLocked || removal.Setting == name
            let text = isLocked ? $"sets the feature gate {gate}, which v{removal.Since} refuses" : $"uses the feature gate {name}, which v{removal.Since} removed"
            select ($"FeatureGate/{program.Name}/{name}", text + ": drop it first");
        var ofFlags =
            from flag in flags.Keys.Order(StringComparer.Ordinal)
            from removal in onTheWay[program.Name]
            where removal.CoversFlag(flag) && (flag != DroppedByKubeadm || part.Host.Program(FoundProgram.Kubeadm) is null)
            select ($"Flag/{program.Name}/{flag}", $"uses --{flag}, which v{removal.Since} removed: drop it first");
        return ofGates.Concat(ofFlags);
    }

    private static IEnumerable<(string Name, string Text)> OldCgroups(Outdated part, HostProgram program)
    {
        var fails = program.Flags?.GetValueOrDefault("fail-cgroupv1") ?? program.Flags?.GetValueOrDefault("config.failCgroupV1");
        if (program.Name == "kubelet" && part.Host.Status.CgroupVersion == 1 && fails != "false" && IsOnTheWay(FirstWithoutCgroupV1, part))
        {
            yield return (
                "Cgroups/v1",
                $"runs with cgroup v1, which v{FirstWithoutCgroupV1} refuses: boot with cgroup v2, or set failCgroupV1: false in its configuration file");
        }
    }

    private static bool IsOnTheWay(Version release, Outdated part) =>
        new Version(part.Running.Major, part.Running.Minor) < release && release <= new Version(part.Target.Major, part.Target.Minor);

    private static IEnumerable<Removal> OfKubernetes()
    {
        using var reader = new StreamReader(typeof(RemovedSettings).Assembly.GetManifestResourceStream("removed-settings.txt")!);
        while (reader.ReadLine() is { } line)
        {
            if (line.Split(' ') is [not "#" and var release, var program, var setting])
            {
                yield return new Removal(Version.Parse(release), program, setting);
            }
        }
    }

    /// <param name="Setting">A flag, in which * ends a prefix; a gate; or a gate with the value that is refused.</param>
    private sealed record Removal(Version Since, string Program, string Setting)
    {
        public bool CoversFlag(string flag) =>
            flag == Setting || (Setting.EndsWith('*') && flag.StartsWith(Setting[..^1], StringComparison.Ordinal));
    }
}
