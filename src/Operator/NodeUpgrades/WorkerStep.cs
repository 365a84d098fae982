using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>
/// The next step of a worker's upgrade. The worker was cordoned (<see cref="NextWorkers"/>); then, in this order,
/// <list type="number">
/// <item>its pods are evicted,</item>
/// <item>its programs are upgraded, one after the other,</item>
/// <item>the machine restarts, if spec.reboot asks for it,</item>
/// <item>its Node becomes Ready on the new release,</item>
/// <item>it is uncordoned.</item>
/// </list>
/// </summary>
/// <param name="Effect">Null while it waits.</param>
/// <param name="Message">What is being done.</param>
/// <param name="WakeAt">When to look again; null when a change of the worker says so.</param>
internal sealed record WorkerStep(MachineEffect? Effect, string Message, DateTimeOffset? WakeAt = null)
{
    private static readonly TimeSpan UsualLimit = TimeSpan.FromHours(1);

    /// <summary>For a Node to be Ready again.</summary>
    private static readonly TimeSpan ReadyLimit = TimeSpan.FromMinutes(5);

    private static readonly string[] Earlier = ["alpha", "beta", "rc"];

    /// <summary>Why the worker cannot go on, and the upgrade should stop; null when it can.</summary>
    public string? Fault { get; private init; }

    /// <param name="next">What the worker upgrades next; null when it is done.</param>
    /// <param name="progress">When it started, and when the last of its programs was upgraded.</param>
    public static WorkerStep Of(
        Node node, Host? machine, Drain drain, Outdated? next, NodeUpgradeSpec spec, UpgradingHost progress, DateTimeOffset wall) =>
        (next is null ? null : Evict(node, drain, spec.Drain, progress.StartedAt ?? wall, wall) ?? Upgrade(next))
        ?? Reboot(machine, spec.Reboot, progress)
        ?? AwaitReady(node, spec.Version, progress.UpdatedAt ?? wall, wall)
        ?? new WorkerStep(new UpgradeEffect.Uncordon(node), "is back");

    /// <summary>Null when no pod has to leave any more.</summary>
    private static WorkerStep? Evict(Node node, Drain drain, DrainSpec? spec, DateTimeOffset startedAt, DateTimeOffset wall)
    {
        var plan = DrainPlan.Of(drain.Pods, (spec ?? new DrainSpec()).ToPolicy());
        if (plan.Leaving.Count == 0)
        {
            return null;
        }

        if (plan.Objection("set spec.drain.force to true", "set spec.drain.keepLocalData to false, or move the data") is { } objection)
        {
            return Stop(objection);
        }

        var limit = spec?.Timeout ?? UsualLimit;
        return DrainStep.Of(drain, plan, limit, spec?.OnTimeout ?? default, startedAt, wall) switch
        {
            DrainStep.Evict evict => new WorkerStep(new UpgradeEffect.Evict(node, evict.Pods), evict.Message),
            DrainStep.Delete delete => new WorkerStep(new UpgradeEffect.Delete(node, delete.Pods), delete.Message),
            DrainStep.Wait wait => new WorkerStep(null, wait.Message, wait.Until),
            var late => Stop($"{late.Message}; timed out after {limit.TotalMinutes:0} min (spec.drain.timeout)"),
        };
    }

    private static WorkerStep Upgrade(Outdated next) => new(new MachineEffect.Order(next.Host, next.Order), $"upgrades {next.Program}");

    /// <summary>Null when the machine has restarted since it began, or need not.</summary>
    private static WorkerStep? Reboot(Host? machine, UpgradeReboot wanted, UpgradingHost progress) =>
        machine?.Status.BootID is { } boot && boot == progress.BootID
            && (wanted == UpgradeReboot.Always || (wanted == UpgradeReboot.IfRequired && machine.Status.RebootRequired == true))
            ? new WorkerStep(new MachineEffect.Order(machine, new HostTaskSpec { Reboot = new RebootOrder { BootID = boot } }), "restarts")
            : null;

    /// <summary>Null when the Node is Ready on that release.</summary>
    private static WorkerStep? AwaitReady(Node node, string release, DateTimeOffset since, DateTimeOffset wall) =>
        node.Status is { Ready: true, NodeInfo.KubeletVersion: { } version } && IsRelease(version, release) ? null
        : since + ReadyLimit > wall ? new WorkerStep(null, "waits until its Node is Ready", since + ReadyLimit)
        : Stop($"its Node is not Ready on {release}; 'kubectl describe node {node.Metadata.Name}' shows why");

    /// <summary>Other builds of a release say so behind its version, as <c>v1.36.3+fips.1</c>. One that came before it does, too.</summary>
    internal static bool IsRelease(string version, string release) =>
        version == release
        || version.StartsWith(release + "+", StringComparison.Ordinal)
        || (version.StartsWith(release + "-", StringComparison.Ordinal)
            && !Earlier.Any(stage => version.AsSpan(release.Length + 1).StartsWith(stage, StringComparison.Ordinal)));

    private static WorkerStep Stop(string fault) => new(null, fault) { Fault = fault };
}
