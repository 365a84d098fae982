using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.RestoreDrills;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets no apiserver get a release before that has passed its rehearsal.</summary>
public static class RehearsalGate
{
    public const string NoSnapshot = "a rehearsal needs a snapshot in S3, and no EtcdBackup has taken one: create one, or wait for it";

    /// <summary>A rehearsal holds the control plane's Lease, and some clusters have a new snapshot every minute.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    /// <summary>An upgrade may wait for weeks after it has passed.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    /// <summary>The backup with the newest snapshot that a machine can read. One of another cluster's etcd comes last.</summary>
    public static EtcdBackup? Newest(IEnumerable<EtcdBackup> backups, IReadOnlyList<Host> hosts)
    {
        var members = hosts.Select(host => host.Program("etcd")?.Flags?.GetValueOrDefault("name")).OfType<string>().ToHashSet();
        return backups
            .Where(backup => backup is { Spec.Store.S3: not null, Status.LastSuccess.Id: not null })
            .MaxBy(backup => (members.Contains(backup.Status.LastSuccess!.Member ?? ""), backup.Status.LastSuccess.StartedAt));
    }

    public static UpgradeRehearsal Record(HostTask task, TaskEnd end, DateTimeOffset wall) => new()
    {
        Version = task.Spec.Rehearse!.Version,
        Snapshot = task.Spec.Rehearse.Source.Snapshot,
        Host = task.Metadata.Name,
        CompletedAt = ApiTime.Of(wall),
        Result = task.Status.Rehearsal,
        Error = task.Status.Rehearsal is null ? end.Message : null,
    };

    /// <summary>The rehearsal of an upgrade. The status may have it already, when its task could not be deleted at once.</summary>
    public static UpgradeRehearsal Record(HostTask task, TaskEnd end, NodeUpgrade upgrade, DateTimeOffset wall)
    {
        var last = upgrade.Status.Rehearsal is { } known && known.Generation == upgrade.Metadata.Generation ? known : null;
        var isCounted = last?.CompletedAt > task.Metadata.CreationTimestamp;
        return Record(task, end, wall) with
        {
            Generation = upgrade.Metadata.Generation,
            Interruptions = isCounted ? last!.Interruptions : InterruptedRuns.Count(task, last?.Interruptions),
        };
    }

    /// <summary>A line for people.</summary>
    public static string Describe(UpgradeRehearsal done) => done.Result is { } result
        ? $"{done.Version} has read {result.Objects:N0} objects of {done.Snapshot} on {done.Host}; findings: {result.Findings?.Count ?? 0}"
        : $"the rehearsal of {done.Version} on {done.Host} has no result: {done.Error}";

    /// <summary>Lines for people, about what blocks nothing.</summary>
    public static IEnumerable<string> Remarks(RehearsalResult result) =>
    [
        .. (result.NotRehearsed ?? []).Select(left => $"not rehearsed: {left}"),
        .. (result.Warnings ?? []).Select(warning => $"warning: {warning}"),
    ];

    /// <summary>Whether an upgrade waits, because its last rehearsal has findings or no result. That also holds during a retry.</summary>
    /// <remarks>For those who show a status, and have no machines to ask. No decision uses it.</remarks>
    public static bool HasFailed(NodeUpgradeSpec spec, NodeUpgradeStatus status) =>
        status is { Phase: UpgradePhase.Rehearsing, Rehearsal: { } last } && !HasPassed(last, spec);

    public static IEnumerable<Blocker> Blockers(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall) =>
        IsWanted(seen, plan) && Current(seen, plan, wall) is { } last ? Open(last, seen.Upgrade.Spec) : [];

    public static StageStep Next(StageView view)
    {
        var (seen, plan, wall) = (view.Seen, view.Plan, view.Wall);
        if (seen.Tasks.Any(task => task.Spec.Rehearse is not null))
        {
            return new StageStep.Wait();
        }

        var isDone = !IsWanted(seen, plan) || (Current(seen, plan, wall) is { } last && HasPassed(last, view.Spec));
        return isDone ? new StageStep.Done() : Rehearse(seen, plan, wall).Alone();
    }

    private static StageStep Rehearse(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        if (Current(seen, plan, wall) is { } failed)
        {
            var retryAt = failed.CompletedAt + DelayAfter(failed);
            var retry = retryAt is null
                ? $"That has happened {failed.Interruptions} times, so look at that machine. It is tried again when the spec changes"
                : $"It is tried again at {retryAt:yyyy-MM-dd'T'HH:mm:ss'Z'}, or when the spec changes";
            return StageStep.WaitFor($"{Describe(failed).TrimEnd('.')}. {retry}", retryAt);
        }

        if (Newest(seen.Backups, seen.Hosts) is not { } backup)
        {
            return StageStep.WaitFor(NoSnapshot);
        }

        if (BackupGate.BeforeRehearsal(seen, backup, wall) is { } fresh)
        {
            return fresh;
        }

        return DrillDecisions.Fittest(ApiServers(plan), wall) is { } host
            ? StageStep.Do(new UpgradeEffect.Rehearse(host, backup, $"v{plan.Target}"))
            : StageStep.WaitFor("no machine can rehearse: those whose apiserver would be upgraded are paused or not Ready");
    }

    private static bool IsWanted(UpgradeSeen seen, UpgradePlan plan) =>
        seen.Upgrade.Spec.Rehearse == true && plan.Refusal is null && ApiServers(plan).Any();

    private static IEnumerable<Host> ApiServers(UpgradePlan plan) =>
        plan.ControlPlane.Where(part => part.Program == "kube-apiserver").Select(part => part.Host);

    /// <returns>Null when a rehearsal is due.</returns>
    private static UpgradeRehearsal? Current(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        var upgrade = seen.Upgrade;
        if (upgrade.Status.Rehearsal is not { } last || last.Version != $"v{plan.Target}")
        {
            return null;
        }

        var age = wall - last.CompletedAt;
        var hasNewData = Newest(seen.Backups, seen.Hosts) is { } backup && backup.Status.LastSuccess!.Id != last.Snapshot;
        if (HasPassed(last, upgrade.Spec))
        {
            return hasNewData && age > MaxAge && upgrade.Status.StartedAt is null ? null : last;
        }

        var isRetryDue = age >= DelayAfter(last) && (hasNewData || last.Result is null);
        return isRetryDue || last.Generation != upgrade.Metadata.Generation ? null : last;
    }

    /// <returns>Null when it is not tried again.</returns>
    private static TimeSpan? DelayAfter(UpgradeRehearsal failed)
    {
        if (failed.Interruptions is null)
        {
            return RetryDelay;
        }

        return InterruptedRuns.AllowRetry(failed.Interruptions) ? InterruptedRuns.RetryDelay : null;
    }

    private static bool HasPassed(UpgradeRehearsal done, NodeUpgradeSpec spec) => done.Result is not null && !Open(done, spec).Any();

    private static IEnumerable<Blocker> Open(UpgradeRehearsal done, NodeUpgradeSpec spec) => (done.Result?.Findings ?? [])
        .Where(finding => spec.Acknowledge?.Contains(finding.Name) != true)
        .Select(finding => new Blocker(finding.Message).Named(finding.Name));
}
