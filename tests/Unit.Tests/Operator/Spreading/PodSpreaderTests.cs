using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Spreading;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Operator.Sweeps;

namespace Daytwo.Unit.Tests.Operator.Spreading;

/// <summary>Both pods of DNS run on w0, and the scheduler puts each new one there, too.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class PodSpreaderTests
{
    private static readonly TimeSpan Long = PodSpreader.Pause * 6;

    [Fact]
    public Task One_pod_is_evicted_when_node_upgrade_and_budget_allow_it_and_no_second_one() => new RefusalSweep(Scenario)
    {
        HasRedundantRequests = true,
        Dispensable = RefusalSweep.IsLeaseUpdateOrEvent,
    }.Verify(SweepDepth.Quick);

    private static Task<SweepOutcome> Scenario(SweepRun run)
    {
        var (swept, cluster, created) = (new SweptOperator(run), run.Cluster, 0);
        swept.Install("NodeUpgrade");
        run.AddNode("w0");
        run.AddNode("w1");
        Cordon("true");
        Allow(disruptions: 1);
        cluster.Apply("""
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: {name: dns, namespace: kube-system}
            spec:
              selector: {matchLabels: {k8s-app: kube-dns}}
              template: {metadata: {labels: {k8s-app: kube-dns}}, spec: {containers: [{name: dns, image: "dns:1"}]}}
            """);
        var owner = cluster.Read("/apis/apps/v1/namespaces/kube-system/replicasets/dns")!["metadata"]!["uid"];
        Replicate();
        run.StartKubelets();
        run.Every(TimeSpan.FromSeconds(1), Replicate);
        return swept.While(PodSpreader.AddTo, async () =>
        {
            await Stay("while the other node is cordoned");
            Upgrade("True");
            Cordon("false");
            await Stay("during an upgrade");
            Allow(disruptions: 0);
            Upgrade("False");
            await Stay("while their budget allows no disruption");
            Allow(disruptions: 1);
            await run.Until("a pod was replaced", () => created > 2);
            await run.Wait(Long);
            run.Check("no second pod is evicted", created == 3);
            return new SweepOutcome($"{created} pods");
        });

        async Task Stay(string when)
        {
            await run.Wait(Long);
            run.Check("the pods stay " + when, created == 2);
        }

        void Cordon(string value) => cluster.Merge("/api/v1/nodes/w1", $$"""{"spec": {"unschedulable": {{value}} } }""");

        void Upgrade(string isUnderWay) => cluster.Apply("NodeUpgrade", "next", $$"""
            spec: {version: v1.36.3}, status: {conditions: [
              {type: Reconciling, status: "{{isUnderWay}}", reason: Test, message: "", lastTransitionTime: {{run.Now()}} }]}
            """);

        void Allow(int disruptions) => cluster.Apply($$"""
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: dns, namespace: kube-system}
            spec: {selector: {matchLabels: {k8s-app: kube-dns} } }
            status: {disruptionsAllowed: {{disruptions}} }
            """);

        void Replicate()
        {
            while (cluster.All(PlacedPod.Resource).Count < 2)
            {
                cluster.Apply($$"""
                    apiVersion: v1
                    kind: Pod
                    metadata:
                      name: dns-{{created++}}
                      namespace: kube-system
                      labels: {k8s-app: kube-dns}
                      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: dns, uid: "{{owner}}", controller: true}]
                    spec:
                      nodeName: w0
                      containers: [{name: dns, image: "dns:1"}]
                      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]
                    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                    """);
            }
        }
    }
}
