using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets an upgrade of the control plane begin only with a <see cref="FreshSnapshot"/>.</summary>
/// <remarks>
/// Guarantee: a rollback never waits for one, nor does an upgrade that has begun. Packages and reboots go ahead without it.
/// </remarks>
public static class BackupGate
{
    /// <summary>In <c>spec.acknowledge</c>: the upgrade begins without a snapshot.</summary>
    public const string BlockerName = "Backup";

    /// <summary>For the snapshot of a release, before packages and reboots go ahead without the release.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(1);

    public static StageStep Next(StageView view) =>
        IsWanted(view.Seen, view.Plan) && view.HasChangesAhead ? StepOf(SnapshotOf(view.Seen, view.Wall), view.Wall) : new StageStep.Done();

    public static IEnumerable<Blocker> Blockers(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall) =>
        IsWanted(seen, plan) && SnapshotOf(seen, wall) is FreshSnapshot.Lacking lacking ? [Blocker(lacking)] : [];

    public static Blocker Blocker(FreshSnapshot.Lacking lacking) =>
        new($"the upgrade begins with a fresh verified snapshot, but {lacking.Cause}") { Reason = BlockerName };

    /// <summary>Whether the plan takes a control plane forward that is not on its way already, as after a deleted NodeUpgrade.</summary>
    public static bool BeginsOnControlPlane(UpgradePlan plan, IReadOnlyList<Host> hosts)
    {
        if (plan.ControlPlane.FirstOrDefault(part => part.Target > part.Running) is not { } first || hosts.OpenTrial() is not null)
        {
            return false;
        }

        var leader = first.Program == "etcd" ? "etcd" : "kube-apiserver";
        return hosts.All(host => RunScope.Parse("v" + host.Program(leader)?.Version) != first.Target);
    }

    /// <summary>The value of <c>status.begunFor</c> once the control plane changes.</summary>
    public static string Releases(NodeUpgradeSpec spec) => spec.Etcd is null ? spec.Version : $"{spec.Version} etcd {spec.Etcd}".Trim();

    /// <summary>An upgrade that also patches the system, as if it had no release while that lacks its snapshot.</summary>
    public static UpgradeSeen Postponing(UpgradeSeen seen, DateTimeOffset wall)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        var patchesSystem = RunScope.CoversServers(spec) && spec is not { System: null, Reboot: UpgradeReboot.Never };
        if (!patchesSystem || spec.Trial is not null || status.Target is not null)
        {
            return seen;
        }

        var plan = UpgradePlan.Of(spec, seen.Hosts, status.Run);
        if (plan.Refusal is not null || plan.ControlPlane.Count == 0 || !IsWanted(seen, plan) || WhyPostponed(seen, wall) is not { } why)
        {
            return seen;
        }

        var rest = spec with { Version = "", Etcd = null, CoreDNS = null, Rehearse = null, MaxBackupAge = null };
        return seen with { Upgrade = seen.Upgrade with { Spec = rest }, Postponed = why };
    }

    /// <summary>With <c>spec.via</c>, an older snapshot lacks what the migration and the release before have written.</summary>
    /// <returns>The backup to take, or what the rehearsal waits for; null when it may begin.</returns>
    public static StageStep? BeforeRehearsal(UpgradeSeen seen, EtcdBackup model, DateTimeOffset wall)
    {
        if (RunScope.Parse(seen.Upgrade.Status.Target) is not { } target)
        {
            return null;
        }

        var name = $"{seen.Upgrade.Metadata.Name}-{seen.Upgrade.Metadata.CreationTimestamp:MMddHHmm}-{target.Minor}";
        if (seen.Backups.FirstOrDefault(backup => backup.Metadata.Name == name) is not { } own)
        {
            return StageStep.Do(new UpgradeEffect.BackUp(name, Once(model.Spec)));
        }

        return own.Status.LastSuccess is null ? StepOf(FreshSnapshot.OfOneOff(own), wall) : null;
    }

    /// <summary>The one-off that backs up as this scheduled backup does.</summary>
    public static EtcdBackupSpec Once(EtcdBackupSpec spec) => spec with
    {
        Schedule = null,
        TimeZone = null,
        Jitter = null,
        Suspend = false,
        StartingDeadlineSeconds = null,
        Retention = null,
        Rpo = null,
        Drill = null,
        Continuous = null,
        // Its ping would hide that the scheduled backups have stopped.
        Ping = null,
        // The API refuses a new EtcdBackup without a key. This one stores nothing that its model does not.
        InsecureUnencrypted = spec.Encryption is null ? true : null,
        Verification = spec.Verification == BackupVerification.None ? BackupVerification.Stored : spec.Verification,
    };

    private static bool IsWanted(UpgradeSeen seen, UpgradePlan plan)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        if (spec.Acknowledge?.Contains(BlockerName) == true || status.BegunFor is { Length: > 0 })
        {
            return false;
        }

        if (plan.ControlPlane.Count > 0)
        {
            return BeginsOnControlPlane(plan, seen.Hosts);
        }

        // Other changes need one only where the owner asks for it.
        return spec.MaxBackupAge is not null && status.StartedAt is null && plan.Visits.Count > 0;
    }

    private static string? WhyPostponed(UpgradeSeen seen, DateTimeOffset wall)
    {
        // A snapshot that comes late does not interrupt the machines that have begun without it.
        if (seen.Upgrade.Status is { Postponed: { } known, StartedAt: not null, OthersDoneAt: null })
        {
            return known;
        }

        var cause = SnapshotOf(seen, wall) switch
        {
            FreshSnapshot.Lacking lacking => lacking.Cause,
            FreshSnapshot.UnderWay slow when slow.Since + Patience <= wall => $"it is still {slow.Message.TrimEnd('.')}",
            _ => null,
        };
        const string waiver = $"To do without, add '{BlockerName}' to spec.acknowledge";
        return cause is null ? null : $"the release is left out: it needs a fresh verified snapshot, but {cause}. {waiver}";
    }

    private static FreshSnapshot SnapshotOf(UpgradeSeen seen, DateTimeOffset wall) => FreshSnapshot.For(seen.Upgrade, seen.Backups, wall);

    private static StageStep StepOf(FreshSnapshot snapshot, DateTimeOffset wall) => snapshot switch
    {
        FreshSnapshot.ToTake next => StageStep.Do(next.Effect),
        FreshSnapshot.UnderWay running => StageStep.WaitFor(running.Message, wall + PollInterval),
        FreshSnapshot.Lacking lacking => StageStep.WaitFor(lacking.Cause, wall + PollInterval),
        _ => new StageStep.Done(),
    };
}
