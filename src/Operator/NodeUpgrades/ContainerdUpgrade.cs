using System.Text.RegularExpressions;
using Daytwo.Blockers;
using Daytwo.Operator.Hosts;
using Daytwo.Releases;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>
/// What speaks against another release of containerd. It starts with settings that it has dropped, and its Node is Ready although no pod
/// starts, so the upgrade itself would not notice.
/// </summary>
internal static partial class ContainerdUpgrade
{
    private const string Program = "containerd";

    /// <summary>Its removal is announced for 2029, and for no release.</summary>
    private const string OldCgroups = "cgroup-v1";

    /// <returns>Why a machine's configuration cannot work with the release; null when nothing shows that.</returns>
    public static string? Refusal(IEnumerable<Outdated> parts) => parts
        .Where(part => part.Program == Program && part.Target < ContainerdReleases.Oldest)
        .Where(part => Flags(part).ContainsKey(ContainerdReleases.PluginFoldersFlag))
        .Select(part => $"spec.containerd: v{part.Target} does not know bin_dirs, by which {part.Host.Metadata.Name} finds its CNI "
            + $"plugins: choose v{ContainerdReleases.Oldest} or later")
        .FirstOrDefault();

    public static IEnumerable<Blocker> Blockers(IEnumerable<Outdated> parts)
    {
        var own = parts.Where(part => part.Program == Program).ToArray();
        return Jumps(own).Concat(Deprecations(own));
    }

    private static IEnumerable<Blocker> Jumps(Outdated[] parts)
    {
        foreach (var same in parts.GroupBy(part => ContainerdReleases.Minor(part.Running)))
        {
            var (running, target) = (same.Key, ContainerdReleases.Minor(same.First().Target));
            var name = $"Containerd/v{running}";
            var cause = $"containerd on {Hosts(same)} is v{running}, and does not support going";
            if (target < running)
            {
                yield return new Blocker($"{cause} back to v{target}", $"choose v{running} or later").Named(name);
            }
            else if (ContainerdReleases.StepBefore(running, target) is { } step)
            {
                yield return new Blocker($"{cause} straight to v{target}", $"upgrade to v{step} first").Named(name);
            }
        }
    }

    private static IEnumerable<Blocker> Deprecations(Outdated[] parts) =>
        from part in parts
        where ContainerdReleases.Minor(part.Target) > ContainerdReleases.Minor(part.Running)
        from flag in Flags(part)
        where flag.Key.StartsWith(ContainerdReleases.DeprecationFlag, StringComparison.Ordinal)
        let id = flag.Key[ContainerdReleases.DeprecationFlag.Length..]
        where id != OldCgroups && !IsRemovedAfter(part.Target, flag.Value)
        group (Part: part, Warning: flag.Value) by id into same
        select new Blocker(
            $"containerd on {Hosts(same.Select(one => one.Part))}: {same.First().Warning.TrimEnd('.')}",
            "Resolve this and restart containerd, so that 'ctr deprecations list' does not warn of it")
            .Named($"Deprecation/containerd/{same.Key}");

    private static bool IsRemovedAfter(Version target, string warning) =>
        Version.TryParse(Removal().Match(warning).Value, out var removed) && removed > target;

    private static IReadOnlyDictionary<string, string> Flags(Outdated part) =>
        part.Host.Program(Program)?.Flags ?? new Dictionary<string, string>();

    private static string Hosts(IEnumerable<Outdated> parts) => UpgradeBlockers.List(parts.Select(part => part.Host.Metadata.Name));

    [GeneratedRegex(@"(?<=removed in containerd v?)[0-9]+\.[0-9]+")]
    private static partial Regex Removal();
}
