using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Upgrades and rotations without the names of machines, and without what programs said.</summary>
internal static class RedactedChanges
{
    public static NodeUpgrade Of(NodeUpgrade upgrade, Aliases names)
    {
        var status = upgrade.Status;
        return new NodeUpgrade
        {
            Metadata = Redaction.Meta(upgrade.Metadata, names.Of(nameof(NodeUpgrade), upgrade.Metadata.Name)),
            Spec = new NodeUpgradeSpec
            {
                Version = upgrade.Spec.Version,
                Paused = upgrade.Spec.Paused,
                Window = upgrade.Spec.Window,
                MaxUnavailable = upgrade.Spec.MaxUnavailable,
                Reboot = upgrade.Spec.Reboot,
                System = upgrade.Spec.System,
                Trial = upgrade.Spec.Trial,
                Via = upgrade.Spec.Via,
                Repeat = upgrade.Spec.Repeat,
                Hosts = upgrade.Spec.Hosts?.Select(host => names.Of(host)).ToArray(),
            },
            Status = new NodeUpgradeStatus
            {
                Conditions = Redaction.Conditions(status.Conditions),
                Phase = status.Phase,
                Hosts = status.Hosts,
                Upgraded = status.Upgraded,
                Working = status.Working?
                    .Select(host => new UpgradingHost
                    {
                        Name = names.Of(host.Name),
                        StartedAt = host.StartedAt,
                        UpdatedAt = host.UpdatedAt,
                    })
                    .ToArray(),
                Failure = status.Failure is { } failure ? new UpgradeFailure { Host = names.Of(failure.Host) } : null,
                Retrying = status.Retrying?.Select(earlier => new UpgradeFailure { Host = names.Of(earlier.Host), Message = "a fault" }).ToArray(),
                Blockers = status.Blockers?.Select(_ => new UpgradeBlocker { Name = "a blocker" }).ToArray(),
                Held = status.Held?.Select(machine => new HeldMachine { Name = names.Of(machine.Name), Pods = "a pod" }).ToArray(),
                Postponed = status.Postponed is null ? null : "the release waits for a snapshot",
                OthersDoneAt = status.OthersDoneAt,
                Probe = status.Probe is { } probe
                    ? new() { Requests = probe.Requests, Failed = probe.Failed, LongestGap = probe.LongestGap, Restarts = probe.Restarts }
                    : null,
                Trial = status.Trial is { Fault: not null } failed ? failed with { Fault = "a fault" } : status.Trial,
                Target = status.Target,
                Parts = status.Parts,
                StartedAt = status.StartedAt,
                CompletedAt = status.CompletedAt,
                PreviousCompletedAt = status.PreviousCompletedAt,
                Run = status.Run is { } run ? Of(run, names) : null,
            },
        };
    }

    public static CertRotation Of(CertRotation rotation, Aliases names)
    {
        var status = rotation.Status;
        return new CertRotation
        {
            Metadata = Redaction.Meta(rotation.Metadata, names.Of(nameof(CertRotation), rotation.Metadata.Name)),
            Spec = new CertRotationSpec
            {
                Authority = rotation.Spec.Authority,
                Key = rotation.Spec.Key,
                Paused = rotation.Spec.Paused,
                Window = rotation.Spec.Window,
                RenewAfterPercent = rotation.Spec.RenewAfterPercent,
            },
            Status = new CertRotationStatus
            {
                Conditions = Redaction.Conditions(status.Conditions),
                Certificates = status.Certificates,
                Due = status.Due,
                NextRenewalAt = status.NextRenewalAt,
                Authority = status.Authority is { } progress ? new AuthorityProgress { Phase = progress.Phase } : null,
                LastRenewal = status.LastRenewal is { } last
                    ? new RenewalOutcome { Host = names.Of(last.Host), CompletedAt = last.CompletedAt }
                    : null,
            },
        };
    }

    private static UpgradeRun Of(UpgradeRun run, Aliases names) => new()
    {
        Version = run.Version,
        Obstacle = run.Obstacle is null ? null : "an obstacle",
        Machines =
        [
            .. run.Machines.Select(machine => new RunMachine
            {
                Name = names.Of(machine.Name),
                Checked = machine.Checked,
                Outdated = machine.Outdated,
                Untested = machine.Untested,
                Rebooted = machine.Rebooted,
            }),
        ],
    };
}
