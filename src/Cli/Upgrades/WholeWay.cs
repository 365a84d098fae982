using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Upgrades.Releases;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades;

/// <summary>Plans an upgrade through each minor release on the way.</summary>
internal sealed class WholeWay(IReadOnlyList<Host> hosts, ClusterLoad load, IReleases releases, DateTimeOffset now)
{
    /// <summary>As many as spec.via takes.</summary>
    private const int MostReleases = 20;

    /// <param name="via">Null to look for the releases in between.</param>
    public async Task<PlanReport> Plan(string version, IReadOnlyList<string>? via, CancellationToken ct)
    {
        if (via is not null)
        {
            var gap = UpgradeRoute.Gap(new NodeUpgradeSpec { Version = version, Via = via });
            return gap is null ? await Through([.. via, version], ct) : PlanReport.Refused("Version", gap);
        }

        var direct = await Through([version], ct);
        var between = await Task.WhenAll(MinorsBefore(ReleaseArgument.Parse(version)!).Select(minor => releases.Newest(minor, ct)));
        if (between.Length == 0)
        {
            return direct;
        }

        if (between.FirstOrDefault(release => ReleaseArgument.Parse(release.Version) is null) is { } unknown)
        {
            var missing = new UpgradeBlocker { Name = $"Release/{unknown.Version}", Message = $"{unknown.Message}; --via names it in full" };
            return direct with { Blockers = [.. direct.Blockers, missing] };
        }

        // A NodeUpgrade with the version alone would still be refused.
        var whole = await Through([.. between.Select(release => release.Version), version], ct);
        return whole with { Blockers = [.. direct.Blockers.UnionBy(whole.Blockers, blocker => blocker.Name)] };
    }

    private static Host AfterUpgrade(Host host, string release)
    {
        var programs = host.Status.Programs?.Select(program =>
            program.Name.StartsWith("kube", StringComparison.Ordinal) ? program with { Version = release[1..] } : program);
        return host with { Status = host.Status with { Programs = programs?.ToArray() } };
    }

    private IEnumerable<string> MinorsBefore(System.Version target)
    {
        var oldest = hosts.Min(host => ReleaseArgument.Parse(host.Program("kube-apiserver")?.Version));
        return oldest?.Major == target.Major && target.Minor - oldest.Minor - 1 is > 0 and <= MostReleases and var count
            ? Enumerable.Range(oldest.Minor + 1, count).Select(minor => $"v{target.Major}.{minor}")
            : [];
    }

    private async Task<PlanReport> Through(string[] way, CancellationToken ct)
    {
        var (report, machines) = (new PlanReport([], [], 0, 0) { Way = way.Length > 1 ? way : null }, hosts);
        foreach (var release in way)
        {
            var forecast = UpgradeForecast.Of(new NodeUpgradeSpec { Version = release }, machines, load, now);
            report = report.Then(forecast);
            if (forecast.Steps.Count > 0)
            {
                report = report.With(await releases.Check(release, forecast.Steps, ct));
            }

            machines = [.. machines.Select(host => AfterUpgrade(host, release))];
        }

        return report;
    }
}
