using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades.Stages;

public enum TurnStage
{
    Window,
    Bootable,
    Drain,
    Programs,
    Packages,
    AwaitPeers,
    Reboot,
    AwaitHealth,
    AwaitNode,
    Test,
    AwaitClients,
    Uncordon,
}

/// <summary>The order of one machine's turn, in an upgrade and in <c>daytwo reboot</c>. A stage that is done gives no step.</summary>
public static class TurnStages
{
    private static readonly TimeSpan UsualDrainLimit = TimeSpan.FromHours(1);

    private static readonly string[] Earlier = ["alpha", "beta", "rc"];

    private static readonly (TurnStage Name, Func<MachineVisit, DateTimeOffset, WorkerStep?> Next)[] InOrder =
    [
        (TurnStage.Window, Window),
        (TurnStage.Bootable, (visit, _) => Bootable(visit)),
        (TurnStage.Drain, Drain),
        (TurnStage.Programs, (visit, _) => Programs(visit)),
        (TurnStage.Packages, (visit, _) => Packages(visit)),
        (TurnStage.AwaitPeers, AwaitPeers),
        (TurnStage.Reboot, (visit, _) => Reboot(visit)),
        (TurnStage.AwaitHealth, AwaitHealth),
        (TurnStage.AwaitNode, AwaitNode),
        (TurnStage.Test, (visit, _) => Test(visit)),
        (TurnStage.AwaitClients, AwaitClients),
        (TurnStage.Uncordon, (visit, _) => visit.Node is { } node ? new WorkerStep(new UpgradeEffect.Uncordon(node), "is back") : null),
    ];

    /// <returns>Null when a machine without a Node has passed. The turn of one with a Node ends when it is uncordoned.</returns>
    public static WorkerStep? Next(MachineVisit visit, DateTimeOffset wall)
    {
        foreach (var (name, next) in InOrder)
        {
            if (next(visit, wall) is { } step)
            {
                return step with { Stage = name };
            }
        }

        return null;
    }

    /// <summary>Other builds of a release say so behind its version, as <c>v1.36.3+fips.1</c>. One that came before it does, too.</summary>
    internal static bool IsRelease(string version, string release) =>
        version == release
        || version.StartsWith(release + "+", StringComparison.Ordinal)
        || (version.StartsWith(release + "-", StringComparison.Ordinal)
            && !Earlier.Any(stage => version.AsSpan(release.Length + 1).StartsWith(stage, StringComparison.Ordinal)));

    private static bool IsChanged(MachineVisit visit) => visit.Progress.Done is [_, ..] || visit.Entry is { Untested: true };

    /// <summary>A drain may outlast the window. An unchanged machine that might reboot then waits for the next one.</summary>
    private static WorkerStep? Window(MachineVisit visit, DateTimeOffset wall)
    {
        var mayReboot = Reboot(visit) is not null || (Packages(visit) is not null && visit.Spec.Reboot != UpgradeReboot.Never);
        if (IsChanged(visit) || !mayReboot || visit.Node is not { } node || WindowState.Of(visit.Spec.Window, wall).IsOpen)
        {
            return null;
        }

        return new WorkerStep(new UpgradeEffect.Uncordon(node), "waits for the next window, as this one closed during its drain");
    }

    /// <summary>The machine would refuse its reboot itself, but only after the drain. An update finishes dpkg's work first.</summary>
    private static WorkerStep? Bootable(MachineVisit visit) =>
        visit.Host.Status.UnfinishedPackages is [_, ..] unfinished && Reboot(visit) is not null && Packages(visit) is null
            ? WorkerStep.Stop($"dpkg has not finished {UpgradeBlockers.List(unfinished)}, so it might not boot: run 'dpkg --configure -a' on it")
            : null;

    private static WorkerStep? Drain(MachineVisit visit, DateTimeOffset wall)
    {
        var isChangeLeft = (Programs(visit) ?? Packages(visit) ?? Reboot(visit)) is not null;
        if (!isChangeLeft || visit is not { Node: { } node, Drain: { } drain })
        {
            return null;
        }

        if (node.Spec?.Unschedulable != true)
        {
            // Otherwise each evicted pod would come back, and be evicted again.
            return new WorkerStep(new UpgradeEffect.Cordon(node), "is cordoned again; to get it back, delete the NodeUpgrade");
        }

        var spec = visit.Spec.Drain ?? new DrainSpec();
        var plan = DrainPlan.Of(drain.Pods, spec.ToPolicy());
        if (plan.Leaving.Count == 0)
        {
            return null;
        }

        if (plan.WithData.Count > 0 && !IsChanged(visit))
        {
            // The pod has come since the last look. From now on the machine is held.
            return new WorkerStep(new UpgradeEffect.Uncordon(node), $"keeps the local data of {DrainedPods.Names(plan.WithData)}");
        }

        if (plan.Objection("set spec.drain.force to true", LocalData.Consent) is { } objection)
        {
            return WorkerStep.Stop(objection);
        }

        var limit = visit.Spec.Drain?.Timeout ?? UsualDrainLimit;
        return DrainStep.Of(drain, plan, limit, visit.Spec.Drain?.OnTimeout ?? default, visit.Progress.StartedAt ?? wall, wall) switch
        {
            DrainStep.Evict evict => new WorkerStep(new UpgradeEffect.Evict(node, evict.Pods), evict.Message),
            DrainStep.Delete delete => new WorkerStep(new UpgradeEffect.Delete(node, delete.Pods), delete.Message),
            DrainStep.Wait wait => new WorkerStep(null, wait.Message, wait.Until),
            var late => WorkerStep.Stop($"{late.Message}; timed out after {limit.TotalMinutes:0} min (spec.drain.timeout)"),
        };
    }

    private static WorkerStep? Programs(MachineVisit visit) =>
        visit.NextProgram is { } next ? Order(visit, next.Order, $"upgrades {next.Program}") : null;

    private static WorkerStep? Packages(MachineVisit visit)
    {
        if (visit is not { Entry.Outdated: true, Spec.System: not null })
        {
            return null;
        }

        var reboots = visit.Spec.Reboot != UpgradeReboot.Never;
        var update = new SystemOrder { Step = SystemStep.Update, Packages = visit.Packages, Reboots = reboots };
        return Order(visit, new HostTaskSpec { System = update }, "updates packages");
    }

    /// <summary>A reboot may be the cure for a machine that does not work. It then checks only etcd's quorum, and does so itself.</summary>
    private static WorkerStep? AwaitPeers(MachineVisit visit, DateTimeOffset wall)
    {
        var name = visit.Host.Metadata.Name;
        Host[] troubled = [.. visit.Peers.Where(host => host.Health(wall).Trouble is not null)];
        if (troubled.Length == 0 || troubled.Any(host => host.Metadata.Name == name) || Reboot(visit) is null)
        {
            return null;
        }

        var trouble = troubled[0].Health(wall).Trouble;
        return Await(visit, $"wait for the other machines: {trouble}", wall)
            ?? WorkerStep.Stop($"{name} was not rebooted, because the cluster needs it: {trouble}");
    }

    private static WorkerStep? Reboot(MachineVisit visit) =>
        visit.Entry is not null && RunScope.WantsReboot(visit.Spec, visit.Host) && !MachineVisit.HasRebooted(visit.Host, visit.Progress)
            ? Order(visit, new HostTaskSpec { Reboot = new RebootOrder { BootID = visit.Host.Status.BootID! } }, "restarts")
            : null;

    /// <summary>The Host still says Ready from before the reboot.</summary>
    private static WorkerStep? AwaitHealth(MachineVisit visit, DateTimeOffset wall)
    {
        if (!visit.AwaitsHealth || visit.Entry is not { Untested: true })
        {
            return null;
        }

        var isStale = visit.Host.Status.BootID == visit.Progress.BootID;
        var trouble = isStale ? "its agent has not reported since" : visit.Host.Health(wall).Trouble;
        return trouble is null ? null : Await(visit, "test", wall) ?? WorkerStep.Stop(trouble);
    }

    /// <summary>A Node stays Ready for most of a minute after its kubelet has gone, so its boot and its release must fit, too.</summary>
    private static WorkerStep? AwaitNode(MachineVisit visit, DateTimeOffset wall)
    {
        if (visit.Node is not { } node)
        {
            return null;
        }

        var (info, progress) = (node.Status?.NodeInfo, visit.Progress);
        var isStale = MachineVisit.HasRebooted(visit.Host, progress) && info?.BootId is { } boot && boot != visit.Host.Status.BootID;
        var release = RunScope.FixedRelease(visit.Spec) ?? RunScope.Parse("v" + visit.Host.Program("kubelet")?.Version);
        if (node.Status?.Ready == true && !isStale && (release is null || IsRelease(info?.KubeletVersion ?? "", $"v{release}")))
        {
            return null;
        }

        return Await(visit, "waits until its Node is Ready", wall)
            ?? WorkerStep.Stop($"its Node is not Ready{(release is null ? "" : $" on v{release}")}; 'kubectl describe node {node.Metadata.Name}' shows why");
    }

    private static WorkerStep? Test(MachineVisit visit) =>
        visit.Entry is { Untested: true } ? new WorkerStep(visit.TestOrder(), "is tested") : null;

    /// <summary>The next machine may be the only other one that serves clients.</summary>
    private static WorkerStep? AwaitClients(MachineVisit visit, DateTimeOffset wall)
    {
        var noticed = visit.Progress.UpdatedAt + BalancerPause.Full;
        return HostOrders.NeedsTurn(visit.Host) && MachineVisit.HasBegun(visit.Progress) && noticed > wall
            ? new WorkerStep(null, "waits until clients use it again", noticed)
            : null;
    }

    /// <returns>Null when the time is up.</returns>
    private static WorkerStep? Await(MachineVisit visit, string message, DateTimeOffset wall)
    {
        var deadline = (visit.Progress.UpdatedAt ?? visit.Progress.StartedAt) + visit.WaitLimit;
        return deadline > wall ? new WorkerStep(null, message, deadline) : null;
    }

    private static WorkerStep Order(MachineVisit visit, HostTaskSpec task, string message) =>
        new(new MachineEffect.Order(visit.Host, task), message);
}
