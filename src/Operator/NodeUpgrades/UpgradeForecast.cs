using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>What an upgrade would do, and what would keep it, before anything is touched.</summary>
/// <param name="Steps">In their order.</param>
/// <param name="Blockers">What a person has to see to first, and how.</param>
/// <param name="Seconds">How long it takes if pods use their whole grace period, and no budget holds them back.</param>
public sealed record UpgradeForecast(IReadOnlyList<UpgradeStep> Steps, IReadOnlyList<Blocker> Blockers, long Seconds)
{
    /// <summary>As seen where machines fetch programs from nearby: an apiserver restarts, and the balancer finds it again.</summary>
    private const long SecondsForServer = 30;

    /// <summary>An apiserver that does not end its watches waits a minute for them, unless it is the only one.</summary>
    private const long SecondsForWatches = 60;

    private const long SecondsForOthers = 3;

    /// <summary>The part of <see cref="Seconds"/> that pods save if they stop at once.</summary>
    public long GraceSeconds { get; init; }

    /// <summary>The machines that would be left out.</summary>
    public IReadOnlyList<HeldMachine> Held { get; private init; } = [];

    /// <summary>Whether it would begin with a <see cref="FreshSnapshot"/>.</summary>
    public bool NeedsSnapshot { get; private init; }

    /// <param name="spec">The release, and how to get there.</param>
    /// <param name="hosts">All machines.</param>
    public static UpgradeForecast Of(NodeUpgradeSpec spec, IReadOnlyList<Host> hosts, ClusterLoad load, DateTimeOffset wall)
    {
        var plan = UpgradePlan.Of(spec, hosts);
        if (plan.Refusal is { } refusal)
        {
            return new UpgradeForecast([], [refusal.Named("Version")], 0);
        }

        var drains = UpgradeBlockers.Drains(spec, plan, load);
        var first = plan.Workers.Values.ToHashSet();
        var steps = UpgradeStages.Of(new NodeUpgrade { Spec = spec })
            .SelectMany(stage => stage.Programs(plan))
            .Select(part => Step(
                part, first.Contains(part) && drains.TryGetValue(part.Host.Metadata.Name, out var drain) ? drain.Leaving.Count : 0))
            .ToArray();
        var (workers, atOnce) = (plan.Workers.Count, NextWorkers.Limit(spec, load.Nodes.Count));
        var hasOneServer = hosts.Count(host => host.Program("kube-apiserver") is not null) == 1;
        var afterEtcd = plan.ControlPlane.Zip(plan.ControlPlane.Skip(1)).LastOrDefault(pair => pair.First.Program == "etcd").Second;
        var grace = InRounds(drains.Values.Sum(drain => drain.GraceSeconds));
        return new UpgradeForecast(
            steps,
            [
                // The gate waits for a planned restart, and nobody has to acknowledge that.
                .. hosts.Where(host => host.Health(wall).State is PartState.Failed or PartState.Unknown)
                    .Select(host => host.Health(wall).Blocker!.Named("Host/" + host.Metadata.Name)),
                .. UpgradeBlockers.Of(spec, plan, hosts, load, wall),
            ],
            plan.ControlPlane.Sum(Duration) + InRounds(plan.WorkerParts.Sum(Duration)) + grace)
        {
            GraceSeconds = grace,
            Held = HeldMachines.Of(spec, plan.Drained, load.Pods, load.Nodes),
            NeedsSnapshot = BackupGate.BeginsOnControlPlane(plan, hosts),
        };

        // Several workers are upgraded at a time.
        long InRounds(long seconds) => workers == 0 ? 0 : seconds * ((workers + atOnce - 1) / atOnce) / workers;

        long Duration(Outdated part)
        {
            // The apiserver stops for the etcd beside it, too.
            if (part.Program is not ("kube-apiserver" or "etcd") || part.Host.Program("kube-apiserver") is not { } server)
            {
                return SecondsForOthers;
            }

            var pause = part == afterEtcd ? BalancerPause.Full : BalancerPause.Before(part, hosts);
            var seconds = SecondsForServer - (long)(BalancerPause.Full - pause).TotalSeconds;
            var endsWatches = hasOneServer || server.Flags?.ContainsKey("shutdown-watch-termination-grace-period") == true;
            return endsWatches ? seconds : seconds + SecondsForWatches;
        }
    }

    private static UpgradeStep Step(Outdated part, int pods) =>
        new(part.Host.Metadata.Name, part.Program, $"v{part.Running}", pods);
}

/// <summary>A program that would be upgraded.</summary>
/// <param name="Host">The machine.</param>
/// <param name="Program">Such as <c>kubelet</c>.</param>
/// <param name="From">The release that it runs.</param>
/// <param name="Pods">How many pods leave the machine before.</param>
public sealed record UpgradeStep(string Host, string Program, string From, int Pods);
