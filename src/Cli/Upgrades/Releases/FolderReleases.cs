using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades.Releases;

/// <summary>A folder on each machine, as the agents report it.</summary>
internal sealed class FolderReleases(string folder, IReadOnlyList<Host> hosts) : IReleases
{
    public Task<ReleaseCheck> Check(string version, IReadOnlyList<UpgradeStep> steps, CancellationToken ct)
    {
        var names = steps.Select(step => step.Host).ToHashSet(StringComparer.Ordinal);
        return Task.FromResult(Check(version, hosts.Where(host => names.Contains(host.Metadata.Name))));
    }

    public Task<ReleaseCheck> Newest(string minor, CancellationToken ct)
    {
        var machines = hosts.Where(host => host.Status.KubernetesVersion is not null).ToArray();
        var newest = machines
            .SelectMany(host => host.Status.MirroredReleases ?? [])
            .Where(release => release.StartsWith(minor + ".", StringComparison.Ordinal))
            .Max(ReleaseArgument.Parse);
        return Task.FromResult(Check(newest is null ? minor : $"v{newest}", machines));
    }

    private ReleaseCheck Check(string version, IEnumerable<Host> machines)
    {
        var has = machines.ToLookup(host => host.Status.MirroredReleases?.Contains(version), host => host.Metadata.Name);
        if (has.Contains(false))
        {
            return new ReleaseCheck(version, false, $"{folder} on {UpgradeBlockers.List(has[false])} lacks binaries or checksums of {version}");
        }

        if (has.Contains(null))
        {
            return ReleaseCheck.Unknown(version, $"the agents of {UpgradeBlockers.List(has[null])} do not report what is in {folder}");
        }

        return new ReleaseCheck(version, true, $"{version} is in {folder} on each machine");
    }
}
