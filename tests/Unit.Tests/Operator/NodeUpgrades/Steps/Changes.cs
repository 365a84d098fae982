using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>Changes to a <see cref="Moment"/> that are too rare for a trait.</summary>
internal static class Changes
{
    public static UpgradeSeen Reporting(this UpgradeSeen seen, string name, Func<HostStatus, HostStatus> change) => seen with
    {
        Hosts = [.. seen.Hosts.Select(host => host.Metadata.Name == name ? host with { Status = change(host.Status) } : host)],
    };

    public static UpgradeSeen Running(this UpgradeSeen seen, string name, Func<HostProgram, HostProgram> change) =>
        seen.Reporting(name, status => status with { Programs = [.. status.Programs!.Select(change)] });

    public static UpgradeSeen Showing(this UpgradeSeen seen, string name, string status) => seen with
    {
        Nodes = [.. seen.Nodes.Select(node => node.Metadata.Name == name ? Shown(node, status.Split(' ')) : node)],
    };

    public static UpgradeSeen WithRun(this UpgradeSeen seen, Func<UpgradeRun, UpgradeRun?> change) =>
        seen.With(seen.Upgrade.Status with { Run = change(seen.Upgrade.Status.Run!) });

    public static UpgradeSeen Noting(this UpgradeSeen seen, string name, Func<RunMachine, RunMachine> change) =>
        seen.WithRun(run => run.With(name, change));

    public static string Ready(this UpgradeSeen seen) =>
        seen.Decide().Status.Conditions!.Single(condition => condition.Type == ConditionTypes.Ready).Message;

    private static Node Shown(Node node, string[] words) =>
        node with { Status = node.Status! with { NodeInfo = new() { KubeletVersion = words[0], BootId = words.ElementAtOrDefault(1) } } };
}
