using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Repairs;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>Scenarios about a worker that has died.</summary>
internal static class RepairScenarios
{
    /// <summary>Its kubelet is restarted once, when the Node is no longer cordoned.</summary>
    public static Task<SweepOutcome> Restart(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        swept.Install("Host");
        run.Report("w1");
        run.AddNode("w2");
        run.ChangeNode("w1", "spec: {unschedulable: true}");
        cluster.Apply("Host", "w1", "spec: {repair: {after: 30s, conditions: [KernelDeadlock]}}");
        run.Always("a cordoned worker gets no task", () => Worker(run).Spec?.Unschedulable != true || cluster.All(Kinds.HostTasks).Count == 0);
        run.StartAgents(task =>
        {
            done.Add($"{task.Metadata.Name} restarts {task.Spec.Restart?.Unit}");
            run.AddNode("w1");
        });
        return swept.While(RepairController.AddTo, async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(75));
            run.ChangeNode("w1", "spec: {unschedulable: false}");
            run.Report("w1");
            await run.Until("it is repaired", () => cluster.Find(Kinds.Hosts, "w1")!.Status.Repair is { Message: null, Attempts: [_] });
            await swept.UntilIdle();
            return new SweepOutcome(string.Join('\n', [.. done, cluster.Describe(Kinds.Hosts.Type)]));
        });
    }

    /// <summary>Daytwo's fence goes after a new boot, when the old pod is gone. Other taints stay, and so does another's fence.</summary>
    public static async Task<SweepOutcome> Fence(SweptOperator swept)
    {
        var (run, cluster, mayLift) = (swept.Run, swept.Cluster, false);
        swept.Install("Host");
        run.ChangeNode("w1", "spec: {taints: [{key: gpu, effect: NoSchedule}]}, status: {nodeInfo: {bootID: first}}");
        run.ChangeNode("w2", "spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}");
        (await cluster.Client.JsonPatch(Node.Resource, null, "w1", FenceTaints.Adding(Worker(run)), null, default)).Required();
        Array.ForEach(["w1", "w2"], node => run.AddNode(node));
        run.Always("the fence stays until then", () => mayLift || FenceTaints.IsFenced(Worker(run)));
        run.Always("another's fence stays", () => FenceTaints.IsFenced(cluster.Find(Node.Resource, "w2")!));
        return await swept.While(FenceController.AddTo, async () =>
        {
            await run.Wait(SweptOperator.AWhile);
            run.AddPod("db-0", "w1");
            run.ChangeNode("w1", "status: {nodeInfo: {bootID: second}}");
            await run.Wait(SweptOperator.AWhile);
            mayLift = true;
            cluster.Delete(PlacedPod.Resource.Type, "db-0", "default");
            await run.Until("it is lifted", () => Worker(run).Spec?.Taints is [{ Key: "gpu" }]);
            return new SweepOutcome(cluster.Describe(Node.Resource.Type));
        });
    }

    /// <summary>The mark of a reboot goes when a person has uncordoned the Node, and not before.</summary>
    public static async Task<SweepOutcome> RebootMarks(SweptOperator swept)
    {
        var run = swept.Run;
        swept.Install("Host");
        const string Mark = "metadata: {name: w1, annotations: {daytwo.dev/reboot: '2026-01-01T00:00:00Z'}}";
        run.Cluster.Apply($"{{apiVersion: v1, kind: Node, {Mark}}}");
        return await swept.While(RebootMarkController.AddTo, async () =>
        {
            await run.Until("the mark is gone", () => !RebootMark.IsObsolete(Worker(run)));
            return new SweepOutcome(run.Cluster.Describe(Node.Resource.Type));
        });
    }

    private static Node Worker(SweepRun run) => run.Cluster.Find(Node.Resource, "w1")!;
}
