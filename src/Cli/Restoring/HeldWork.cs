using Daytwo.AgentApi.Upgrades;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Cli.Restoring;

/// <summary>What waits for <c>daytwo resume</c> after a restore.</summary>
internal sealed record HeldWork
{
    private const string Unwanted = "delete it if you no longer want that";

    public IReadOnlyList<NodeUpgrade> Upgrades { get; init; } = [];

    public IReadOnlyList<CertRotation> Rotations { get; init; } = [];

    public IReadOnlyList<HostTask> Tasks { get; init; } = [];

    public IReadOnlyList<NodePool> Pools { get; init; } = [];

    public IReadOnlyList<EtcdBackup> Backups { get; init; } = [];

    public static async Task<HeldWork> Read(KubernetesClient client, CancellationToken ct) => new()
    {
        Upgrades = await client.ListIfInstalled(Kinds.NodeUpgrades, ct),
        Rotations = await client.ListIfInstalled(Kinds.CertRotations, ct),
        Tasks = await client.ListIfInstalled(Kinds.HostTasks, ct),
        Pools = await client.ListIfInstalled(Kinds.NodePools, ct),
        Backups = await client.ListIfInstalled(Kinds.EtcdBackups, ct),
    };

    /// <returns>A sentence for each thing that will continue.</returns>
    public IEnumerable<string> Describe(IReadOnlyList<Host> hosts, IReadOnlyList<Node> nodes, DateTimeOffset now) =>
        Upgrades.Select(upgrade => Describe(upgrade, hosts, nodes, now))
            .Concat(Rotations.Select(rotation => Describe(rotation, now)))
            .Concat(Tasks.Select(task => Describe(task, hosts)))
            .Concat(hosts.Select(Defragmentation))
            .Concat(Pools.Select(Describe))
            .Concat(Backups.Select(Describe))
            .OfType<string>();

    /// <summary>Whether a CertRotation has a CA or key to replace, and has not finished.</summary>
    public static bool IsReplacing(CertRotation rotation) =>
        rotation.Spec is not { Authority: null, Key: null } && rotation.Status.Authority?.Phase != AuthorityPhase.Complete;

    private string? Describe(NodeUpgrade upgrade, IReadOnlyList<Host> hosts, IReadOnlyList<Node> nodes, DateTimeOffset now)
    {
        if (upgrade.IsOver() || TrialCourse.IsUndone(upgrade))
        {
            return null;
        }

        NodeUpgrade[] others = [.. Upgrades.Where(other => other.Metadata.Name != upgrade.Metadata.Name)];
        var seen = new UpgradeSeen(upgrade, others, hosts, nodes, [], new Dictionary<string, Drain>(), Backups, HasTurn: false);
        if (upgrade.Spec.Repeat != true && UpgradeDecisions.Outlook(seen, now) == UpgradePhase.Complete)
        {
            return $"NodeUpgrade {upgrade.Metadata.Name} has nothing left to do on the machines, and will be complete";
        }

        var goal = RunScope.IsTested(upgrade.Spec) ? "update or reboot machines" : upgrade.Spec.Version;
        return $"NodeUpgrade {upgrade.Metadata.Name} will continue to {goal}{When(upgrade.Spec.Paused)}: {Unwanted}";
    }

    private static string? Describe(CertRotation rotation, DateTimeOffset now)
    {
        var (spec, status) = (rotation.Spec, rotation.Status);
        var start = $"CertRotation {rotation.Metadata.Name} will continue{When(spec.Paused)}";
        if (IsReplacing(rotation))
        {
            var what = spec.Key is { } key ? $"the {key} key" : $"the {spec.Authority} CA";
            var phase = status.Authority?.Phase is { } reached ? $" (phase {reached})" : "";
            return $"{start}: it replaces {what}{phase}, which restarts parts of the control plane; spec.paused holds it";
        }

        if (spec is not { Authority: null, Key: null })
        {
            return null;
        }

        if (status.Due > 0)
        {
            return $"{start}: {status.Due} certificates are due";
        }

        // The status is as old as the snapshot until the operator runs again.
        return status.NextRenewalAt <= now ? $"{start}: certificates may have become due since the snapshot" : null;
    }

    /// <summary>An agent refuses the tasks from before the restore.</summary>
    private static string? Describe(HostTask task, IReadOnlyList<Host> hosts)
    {
        var name = task.Metadata.Name;
        var isOpen = task.Status.State is not (HostTaskState.Succeeded or HostTaskState.Failed);
        var isCurrent = hosts.Any(host => host.Metadata.Name == name && host.Status.RestoreEpoch == task.Spec.RestoreEpoch);
        return isOpen && isCurrent ? $"HostTask {name} will run: {Unwanted}" : null;
    }

    private static string? Defragmentation(Host host) =>
        host.Status.Defragmentation?.Waiting is null ? null : $"the etcd member of {host.Metadata.Name} will be defragmented";

    private static string Describe(NodePool pool) =>
        $"NodePool {pool.Metadata.Name} will start and terminate workers{When(pool.Spec.Paused)}";

    private static string? Describe(EtcdBackup backup)
    {
        var work = new List<string>();
        if (backup.Spec.Retention is not null)
        {
            work.Add("delete the snapshots that spec.retention does not keep");
        }

        if (backup.Spec.Continuous is not null)
        {
            work.Add("delete the stored changes that are older than spec.continuous.keep");
        }

        if (backup.Spec is { Drill: not null, Suspend: false })
        {
            work.Add("run restore tests");
        }

        return work.Count == 0 ? null : $"EtcdBackup {backup.Metadata.Name} will {string.Join(", and ", work)}";
    }

    private static string When(bool isPaused) => isPaused ? " once spec.paused is false" : "";
}
