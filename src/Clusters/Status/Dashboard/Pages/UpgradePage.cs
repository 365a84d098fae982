using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Display;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One NodeUpgrade: what blocks it, and where each machine stands.</summary>
internal static class UpgradePage
{
    public static Html Of(ClusterView view, NodeUpgrade upgrade)
    {
        var (name, spec) = (upgrade.Metadata.Name, upgrade.Spec);
        var blockers = new Table("blockers", "Blocker", "Message");
        foreach (var blocker in upgrade.Status.Blockers ?? [])
        {
            blockers.Row(true, blocker.Name, blocker.Message);
        }

        foreach (var machine in upgrade.Status.Held ?? [])
        {
            blockers.Row(true, machine.Name, HeldMachines.Describe(machine));
        }

        if (upgrade.Status.Postponed is { } postponed)
        {
            blockers.Row(true, BackupGate.BlockerName, postponed);
        }

        var settings = Parts.Facts(
            ("Maintenance window", Show.Window(spec.Window, view.Now) ?? "any time"),
            ("Workers down at once", spec.MaxUnavailable?.ToString() ?? "1"),
            ("Reboot", spec.Reboot.ToString()),
            ("Trial", Show.Duration(spec.Trial)),
            ("Releases in between", Show.List(spec.Via)),
            ("Canaries", Show.List(spec.Canary?.Hosts)),
            ("Oldest backup allowed", Show.Duration(spec.MaxBackupAge)),
            ("Failed requests allowed", Show.Number(spec.MaxFailedRequests)),
            ("etcd", spec.Etcd),
            ("containerd", spec.Containerd));
        var progress = UpgradeSection.Progress(view, upgrade);
        return ObjectParts.Top(view, nameof(NodeUpgrade), upgrade, UpgradeSection.State(view, upgrade), progress)
            .Section("blockers", "Blockers", blockers.ToHtml())
            .Section("rehearsal", "Rehearsal", upgrade.Status.Rehearsal is { } done ? Rehearsal(done) : null)
            // What machines run today says nothing about an upgrade of last year.
            .Section("machines", "Machines", upgrade.IsComplete() ? null : Machines(view, upgrade))
            .Section("settings", "Settings", settings)
            .ConditionsAndEvents(view, nameof(NodeUpgrade), name, upgrade.Status.Conditions)
            .Commands(("Follow it in a terminal", $"daytwo upgrade status {name} --watch"), ("Change or pause it", $"kubectl edit nodeupgrade {name}"));
    }

    private static Html? Rehearsal(UpgradeRehearsal done) => Parts.Facts(
        ("Result", RehearsalGate.Describe(done)),
        ("Findings", Show.List(done.Result?.Findings?.Select(finding => finding.Name).ToArray())),
        ("Not rehearsed", Show.List(done.Result?.NotRehearsed)),
        ("Warnings", Show.List(done.Result?.Warnings)));

    private static Html? Machines(ClusterView view, NodeUpgrade upgrade)
    {
        var table = new Table("upgraded", "Machine", "State", "Role", "Kubernetes");
        var chosen = view.Report.Hosts.Where(host => upgrade.Spec.Hosts?.Contains(host.Name) != false);
        var (spec, run) = (upgrade.Spec, upgrade.Status.Run);
        var plan = UpgradePlan.Of(spec, view.Objects.Hosts.Items, run);
        var due = plan.Visits.Concat(plan.ControlPlane.Select(part => part.Host)).Select(host => host.Metadata.Name).ToHashSet();
        var tried = view.Objects.Hosts.Items.Where(host => host.Status.Trial?.Programs is not null).Select(host => host.Metadata.Name);
        foreach (var host in chosen.Where(host => host.Role is HostRole.Controller or HostRole.Worker || RunScope.CoversServers(spec)))
        {
            var hasFailed = upgrade.Status.Failure?.Host == host.Name;
            var state = host switch
            {
                _ when hasFailed => Show.Bad("Failed"),
                _ when upgrade.Status.Working?.Any(working => working.Name == host.Name) == true => Show.Busy("Begun"),
                _ when upgrade.Status.Held?.Any(held => held.Name == host.Name) == true => Show.Bad("Left out"),
                _ when tried.Contains(host.Name) => Show.Busy("On trial"),
                _ when due.Contains(host.Name) && run is not null => Show.Neutral("Waiting"),
                _ when RunScope.IsTested(spec) => run.Machine(host.Name) is { Checked: true } ? Show.Good("Done") : Show.Neutral("Not checked"),
                _ => host.KubernetesVersion == upgrade.Spec.Version ? Show.Good("Runs the release") : Show.Neutral("Waiting"),
            };
            table.Row(hasFailed, view.MachineLink(host.Name), state, MachinesPage.Role(host.Role), host.KubernetesVersion);
        }

        return Parts.Unread(view.Objects.Hosts, "machines") ?? table.ToHtml();
    }
}
