using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades.Releases;

/// <summary>What <c>daytwo upgrade plan</c> prints without a version.</summary>
/// <param name="Next">The newest releases that can follow, also where it is unknown which they are.</param>
internal sealed record NextReleases(IReadOnlyList<RunningRelease> Running, IReadOnlyList<ReleaseCheck> Next)
{
    /// <exception cref="CliException">No apiserver has a known release.</exception>
    public static async Task<NextReleases> Find(IReadOnlyList<Host> hosts, IReleases releases, CancellationToken ct)
    {
        var running = (
            from host in hosts
            from program in host.Status.Programs ?? []
            let version = ReleaseArgument.Parse(program.Version)
            where program.Name is "kube-apiserver" or "kubelet" && version is not null
            group host.Metadata.Name by (program.Name, Version: version) into same
            orderby same.Key.Name == "kubelet", same.Key.Version
            select new RunningRelease(same.Key.Name, $"v{same.Key.Version}", [.. same])).ToArray();
        var servers = running.Where(one => one.Program == "kube-apiserver").Select(one => ReleaseArgument.Parse(one.Version)!).ToArray();
        if (servers.Length == 0)
        {
            throw new CliException("no agent reports the release of a kube-apiserver; 'daytwo status' shows why", ExitCode.Failed);
        }

        // Kubernetes skips no minor release, and goes back to none.
        var (oldest, newest) = (servers[0], servers[^1]);
        var minors = Enumerable.Range(newest.Minor, Math.Clamp(oldest.Minor + 2 - newest.Minor, 0, 2));
        var found = await Task.WhenAll(minors.Select(minor => releases.Newest($"v{newest.Major}.{minor}", ct)));
        return new NextReleases(running, [.. found.Where(IsAhead)]);

        bool IsAhead(ReleaseCheck release)
        {
            if (ReleaseArgument.Parse(release.Version) is not { } version)
            {
                return release.Exists is null;
            }

            var plan = UpgradePlan.Of(new NodeUpgradeSpec { Version = release.Version }, hosts);
            return version >= newest && plan.Upgraded < plan.Hosts.Count;
        }
    }

    public void Write(TextWriter text)
    {
        foreach (var (program, version, hosts) in Running)
        {
            text.WriteLine($"{program} {version} runs on {UpgradeBlockers.List(hosts)}.");
        }

        text.WriteLine(Next.Count == 0 ? "\nThere is no newer release where the machines fetch their binaries." : "\nThese can follow:");
        foreach (var release in Next)
        {
            var patch = ReleaseArgument.Parse(release.Version) is null ? ".PATCH" : "";
            text.WriteLine($"    daytwo upgrade plan {release.Version}{patch}    # {release.Message}");
        }
    }
}

/// <summary>The machines on which a service has the same release.</summary>
internal sealed record RunningRelease(string Program, string Version, IReadOnlyList<string> Hosts);
