using Daytwo.Crds;
using Daytwo.Crds.Upgrades;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>What a spec asks for beyond a fixed release.</summary>
public static class RunScope
{
    /// <summary>Such as 1.36, when the spec asks for its newest patch release; otherwise null.</summary>
    public static Version? Minor(NodeUpgradeSpec spec) => Parse(spec.Version) is { Build: < 0 } minor ? minor : null;

    /// <summary>Such as 1.36.3, when the spec names it; otherwise null.</summary>
    public static Version? FixedRelease(NodeUpgradeSpec spec) => Parse(spec.Version) is { Build: >= 0 } release ? release : null;

    public static Version? Parse(string? release) => release is ['v', .. var text] && Version.TryParse(text, out var found) ? found : null;

    /// <summary>Whether control plane machines and load balancers are updated and rebooted, too.</summary>
    public static bool CoversServers(NodeUpgradeSpec spec) => spec.System is not null || spec.Repeat == true;

    /// <summary>Whether programs of the control plane get another release.</summary>
    public static bool CoversControlPlane(NodeUpgradeSpec spec) => spec.Version.Length > 0 || spec.Etcd is not null;

    /// <summary>Whether machines are checked before and tested after. Other specs also work with agents that cannot do that.</summary>
    public static bool IsTested(NodeUpgradeSpec spec) => CoversServers(spec) || FixedRelease(spec) is null;

    public static bool HasRun(NodeUpgradeSpec spec) => IsTested(spec) || spec.Reboot != UpgradeReboot.Never;

    public static IEnumerable<Host> Covered(NodeUpgradeSpec spec, IReadOnlyList<Host> hosts)
    {
        var servers = CoversServers(spec) ? [] : Servers.Among(hosts);
        return hosts.Where(host => spec.Hosts?.Contains(host.Metadata.Name) != false && !servers.Contains(host.Metadata.Name));
    }

    public static bool WantsReboot(NodeUpgradeSpec spec, Host host) => host.Status.BootID is not null
        && (spec.Reboot == UpgradeReboot.Always || (spec.Reboot == UpgradeReboot.IfRequired && host.Status.RebootRequired == true));

    /// <summary>Ends a sentence that begins with "3 of 5 machines".</summary>
    public static string Goal(NodeUpgradeSpec spec) => IsTested(spec) ? "are done" : $"run {spec.Version}";

    /// <summary>The same for the release whose turn it is.</summary>
    public static string Goal(NodeUpgrade upgrade) => upgrade.Status.Target is { } target && target != upgrade.Spec.Version
        ? $"run {target}, on the way to {upgrade.Spec.Version}"
        : Goal(upgrade.Spec);

    /// <returns>Null when the run does not cover the machine.</returns>
    public static RunMachine? Machine(this UpgradeRun? run, string name) => run?.Machines.FirstOrDefault(machine => machine.Name == name);

    public static UpgradeRun With(this UpgradeRun run, string name, Func<RunMachine, RunMachine> change) =>
        run with { Machines = [.. run.Machines.Select(machine => machine.Name == name ? change(machine) : machine)] };
}
