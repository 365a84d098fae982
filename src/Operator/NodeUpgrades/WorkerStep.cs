using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>
/// The next step of a worker's upgrade. The worker was cordoned (<see cref="NextWorkers.Cordon"/>); then, in this order,
/// <list type="number">
/// <item>its pods are evicted,</item>
/// <item>its programs are upgraded, one after the other,</item>
/// <item>its packages are updated and it reboots, as far as the spec asks for that,</item>
/// <item>its Node becomes Ready on the new release, and the machine is tested,</item>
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

    /// <param name="next">The program that the worker upgrades next; null when there is none.</param>
    public static WorkerStep Of(Node node, Drain drain, Outdated? next, MachineVisit visit, DateTimeOffset wall)
    {
        var change = next is null ? visit.Change() : Upgrade(next);
        if (change is not null && node.Spec?.Unschedulable != true)
        {
            // Otherwise each evicted pod would come back, and be evicted again.
            return new WorkerStep(new UpgradeEffect.Cordon(node), "is cordoned again; to get it back, delete the NodeUpgrade");
        }

        if (change is not null)
        {
            return Evict(node, drain, visit.Seen.Upgrade.Spec.Drain, visit.Progress.StartedAt ?? wall, wall) ?? change;
        }

        if (AwaitReady(node, visit, wall) is { } waiting)
        {
            return waiting;
        }

        return visit.Test(wall) ?? new WorkerStep(new UpgradeEffect.Uncordon(node), "is back");
    }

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

    /// <summary>Null when the Node is Ready. It also stays so for most of a minute after its kubelet has gone.</summary>
    private static WorkerStep? AwaitReady(Node node, MachineVisit visit, DateTimeOffset wall)
    {
        var (info, progress) = (node.Status?.NodeInfo, visit.Progress);
        var release = RunScope.FixedRelease(visit.Seen.Upgrade.Spec) ?? RunScope.Parse("v" + visit.Host.Program("kubelet")?.Version);
        var isStale = MachineVisit.HasRebooted(visit.Host, progress) && info?.BootId is { } boot && boot != visit.Host.Status.BootID;
        if (node.Status?.Ready == true && !isStale && IsRelease(info?.KubeletVersion ?? "", $"v{release}"))
        {
            return null;
        }

        var deadline = (progress.UpdatedAt ?? progress.StartedAt) + ReadyLimit;
        if (deadline > wall)
        {
            return new WorkerStep(null, "waits until its Node is Ready", deadline);
        }

        return Stop($"its Node is not Ready{(release is null ? "" : $" on v{release}")}; 'kubectl describe node {node.Metadata.Name}' shows why");
    }

    /// <summary>Other builds of a release say so behind its version, as <c>v1.36.3+fips.1</c>. One that came before it does, too.</summary>
    internal static bool IsRelease(string version, string release) =>
        version == release
        || version.StartsWith(release + "+", StringComparison.Ordinal)
        || (version.StartsWith(release + "-", StringComparison.Ordinal)
            && !Earlier.Any(stage => version.AsSpan(release.Length + 1).StartsWith(stage, StringComparison.Ordinal)));

    private static WorkerStep Stop(string fault) => new(null, fault) { Fault = fault };
}
