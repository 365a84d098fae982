using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

/// <summary>Whether the pods of w0 may leave, and find a place on w1. Each Node has four processors.</summary>
public sealed class LeavingPodsTests
{
    private const string Workers = "c0=1.36.3; w0; w1", Rebooting = "metadata: {annotations: {daytwo.dev/reboot: T}}";
    private const string Upgrading = "metadata: {annotations: {daytwo.dev/nodeupgrade: next}}";
    private const string Etcd = "{key: node-role.kubernetes.io/etcd, effect: NoSchedule}", Closed = "spec: {unschedulable: true}";
    private const string Terms = "requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: ";
    private const string Spread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: host, labelSelector: {}, whenUnsatisfiable: ";
    private const string Port = "containers: [{ports: [{hostPort: 80}]}]", Own = "{node-restriction.kubernetes.io/daytwo: ''}";

    private static readonly PlacedPod WithData = PodOn("w0", "cache").With("spec: {volumes: [{emptyDir: {}}]}");

    [Theory]
    [InlineData(Closed, "", 0), InlineData($"{Closed}, {Rebooting}", "", 1), InlineData($"spec: {{taints: [{Etcd}]}}", "", 0)]
    [InlineData($"spec: {{unschedulable: true, taints: [{Etcd}]}}, {Rebooting}", "", 0)]
    [InlineData($"spec: {{taints: [{Etcd}]}}", $"tolerations: [{{key: other}}, {Etcd}]", 1)]
    [InlineData($"spec: {{taints: [{Etcd}, {{key: CriticalAddonsOnly, effect: NoSchedule}}]}}", $"tolerations: [{Etcd}]", 0)]
    [InlineData("spec: {taints: [{key: CriticalAddonsOnly, effect: PreferNoSchedule}, {key: gpu, effect: NoSchedule}]}", "", 1)]
    [InlineData("", "nodeSelector: {node-role.kubernetes.io/control-plane: ''}", 0), InlineData("", "nodeSelector: {zone: a}", 1)]
    [InlineData("", $"nodeSelector: {Own}", 0), InlineData($"metadata: {{labels: {Own}}}", $"nodeSelector: {Own}", 1)]
    public void Pod_leaves_once_if_another_node_is_there_for_it(string node, string pod, int leaving)
    {
        var seen = Seen("", "c0=1.36.3; w0 kube-proxy=1.35.4; w1").WithNode("w1", node);

        Assert.Equal([leaving, 0, 0], seen.Forecast(PodOn("w0", "a").With($"spec: {{{pod}}}")).Steps.Select(step => step.Pods));
    }

    [Theory]
    [InlineData($"{Closed}, {Rebooting}", Closed, "w1"), InlineData($"{Closed}, {Upgrading}", Closed, "w1")]
    [InlineData(Closed, Closed, null), InlineData($"{Closed}, {Upgrading}", "", null)]
    [InlineData($"spec: {{unschedulable: true, taints: [{Etcd}]}}, {Upgrading}", Closed, null)]
    public void Cordon_of_daytwo_is_awaited_if_no_other_node_is_open(string w1, string w2, string? awaited) => Assert.Equal(
        awaited, PodDestinations.Awaited("w0", Seen("", "w0; w1; w2").WithNode("w1", w1).WithNode("w2", w2).Nodes)?.Metadata.Name);

    [Theory]
    [InlineData("", "", true), InlineData(Port, Port, false)]
    [InlineData(Port, "initContainers: [{restartPolicy: Always, ports: [{hostPort: 80}]}]", false)]
    [InlineData("affinity: {podAntiAffinity: {" + Terms + "{app: b}}}]}}", "", false)]
    [InlineData("", "affinity: {podAntiAffinity: {" + Terms + "{app: a}}}]}}", false)]
    [InlineData("affinity: {podAntiAffinity: {" + Terms + "{app: a}}}]}}", "", true)]
    [InlineData("affinity: {podAffinity: {" + Terms + "{app: b}}}]}}", "", true), InlineData(Spread + "DoNotSchedule}]", "", false)]
    [InlineData(Spread + "ScheduleAnyway}]", "", true), InlineData("overhead: {cpu: 1m}", "", false)]
    [InlineData("overhead: {cpu: 1m}", "", true, "Succeeded"), InlineData("overhead: {cpu: 1m}", "", true, "Failed")]
    public void Successor_needs_room_and_must_get_along_with_the_pods_there(string a, string b, bool fits, string phase = "Running")
    {
        var other = PodOn("w1", "b", "3").With($"spec: {{{b}}}, status: {{phase: {phase}}}");
        var forecast = Seen("hosts: [w0]", Workers).Forecast(PodOn("w0", "a", "1").With($"spec: {{{a}}}"), other);

        Assert.Equal(fits ? "" : "Capacity/w0", forecast.Blockers.Names());
    }

    /// <summary>Pods have their node, and their processors or what else is special. A ! marks one whose successor finds no place.</summary>
    [Theory]
    [InlineData("w0; w0; w1", 3, 3, 2, "Allowed Delayed"), InlineData("w0; w0; w1", 3, 3, 1, "Allowed Allowed")]
    [InlineData("w0 2; w0 2; w0 2; w1 3", 4, 3, 2, "Allowed! Delayed! Blocked!")]
    [InlineData("w0 alone; w0; w1", 2, 3, 2, "Allowed Blocked"), InlineData("w0; w1", 2, 2, 2, "Blocked")]
    [InlineData("w0; w1; w1 alone", 2, 2, 2, "Delayed"), InlineData("w0; w1", 0, 0, 0, "Blocked")]
    [InlineData("w0; w1; w1 ended", 3, 2, 2, "Blocked"), InlineData("w0; w0", 3, 3, 2, "Allowed Delayed")]
    [InlineData("w0; w1; w1 deleted", 3, 2, 2, "Blocked"), InlineData("w0; w1; w1 deleted stateful", 3, 2, 2, "Delayed")]
    [InlineData("w0; w1; pending 9", 3, 2, 2, "Blocked"), InlineData("w0; w1; pending", 3, 2, 2, "Delayed")]
    [InlineData("w0; w1; w1 uncovered", 3, 2, 2, "Blocked"), InlineData("w0 3 deleted; w1 3", 2, 1, 0, "Allowed")]
    [InlineData("w0; w0 deleted alone; w1; w1", 3, 2, 2, "Allowed Delayed")]
    [InlineData("w0 alone uncovered; w0; w1; w1", 3, 2, 2, "Allowed Delayed")]
    public void Budget_blocks_when_it_counts_on_pods_that_will_not_run(string pods, int expected, int healthy, int desired, string outlook)
    {
        var budget = new PodDisruptionBudget().With("metadata: {namespace: shop}, spec: {selector: {matchLabels: {app: web}}}")
            .With($"status: {{observedGeneration: 1, expectedPods: {expected}, currentHealthy: {healthy}, desiredHealthy: {desired}}}")
            .With($"status: {{disruptionsAllowed: {healthy - desired}}}");
        var load = new ClusterLoad(Seen("", Workers).Nodes, [.. pods.Split("; ").Select(Replica)], [budget]);
        var plan = DrainPlan.Of(load.Pods.Where(pod => pod.Spec!.NodeName == "w0"), new DrainSpec { Force = true }.ToPolicy());

        var found = new DrainOutlook(load, Now).Of("w0", plan).Select(pod => pod.Eviction.Outlook + (pod.Stranded is null ? "" : "!"));

        Assert.Equal(outlook, string.Join(' ', found));
    }

    [Theory]
    [InlineData("", Workers, "", true), InlineData("drain: {deleteLocalData: true}", Workers, "", false)]
    [InlineData("", "c0=1.36.3; w0", "", false), InlineData("reboot: IfRequired", "c0=1.36.3; w0=1.36.3; w1", "", false)]
    [InlineData("system: {updates: All}", "c0=1.36.3; w0=1.36.3; w1", "", true)]
    [InlineData("system: {updates: All}", "c0=1.36.3; w0=1.36.3; w1", "checked: true", false)]
    [InlineData("system: {updates: All}", Workers, "untested: true", false)]
    public void Local_data_holds_a_machine_that_is_yet_to_be_drained(string spec, string machines, string entry, bool isHeld)
    {
        var seen = Seen(spec, machines, $"run: {{generation: 1, machines: [{{name: w0, uid: a, {entry}}}]}}") with { Pods = [WithData] };

        Assert.Equal(isHeld ? "shop/cache" : null, seen.WithHost("w0", "metadata: {uid: a}").Decided().Held?.Single().Pods);
    }

    [Theory]
    [InlineData("w1", "next", "[]", false, true), InlineData("w1", "other", "[]", false, false)]
    [InlineData("w1", "next", "[a]", false, true), InlineData("w0", "next", "[]", true, true), InlineData("w0", "next", "[]", false, false)]
    [InlineData("w0", "next", "[a]", true, false)]
    public void Own_cordon_frees_a_machine_that_has_changed_or_lost_the_pod(string node, string by, string done, bool isThere, bool isHeld)
    {
        var seen = Seen("", Workers, $"working: [{{name: w0, done: {done}}}]").WithCordon(node, by, isThere ? [WithData] : []);

        Assert.Equal(isHeld, (seen with { Load = new ClusterLoad([], [WithData], []) }).Decided().Held is not null);
    }

    [Theory, InlineData("", 1), InlineData("held: [{name: w0}]", 1), InlineData("held: [{name: w0}, {name: w1}]", 0)]
    public void Upgrade_with_only_held_machines_left_names_them_warns_once_and_looks_again(string status, int warnings)
    {
        var seen = Seen("", Workers, status) with { Pods = [WithData.With("spec: {nodeName: w1}"), WithData] };

        var decision = UpgradeDecisions.Decide(seen, Now);

        Assert.Equal((Now, Now.AddMinutes(1), warnings), (decision.Status.OthersDoneAt, decision.WakeAt, decision.Events.Count));
        Assert.Matches("w0.*shop/cache.*w1", seen.Message());
        Assert.Equal((2, ""), (seen.Forecast([.. seen.Pods]).Held.Count, seen.Forecast([.. seen.Pods]).Blockers.Names()));
    }

    [Theory, InlineData(false, ""), InlineData(true, "Capacity/w0")]
    public void Node_that_does_not_say_what_it_has_takes_every_pod(bool says, string names)
    {
        var seen = Seen("hosts: [w0]", Workers);
        var silent = seen.Nodes[1] with { Status = seen.Nodes[1].Status! with { Allocatable = null } };
        seen = says ? seen : seen with { Nodes = [seen.Nodes[0], silent] };

        Assert.Equal(names, seen.Forecast(PodOn("w0", "a", "3"), PodOn("w1", "b", "3")).Blockers.Names());
    }

    [Fact]
    public void Lack_of_room_names_only_the_pods_that_find_none()
    {
        var forecast = Seen("hosts: [w0]", Workers).Forecast(PodOn("w0", "small"), PodOn("w0", "big", "3"), PodOn("w1", "b", "3"));

        Assert.Matches("^(?!.*shop/small).*shop/big.*cpu", Assert.Single(forecast.Blockers).Message);
    }

    private static PlacedPod Replica(string text, int number) => text.Split(' ').Aggregate(
        PodOn(null, "web").With($"metadata: {{name: web-{number}}}"),
        (pod, word) => pod.With(word switch
        {
            "pending" => "",
            "w0" or "w1" => $"spec: {{nodeName: {word}}}",
            "alone" => "metadata: {ownerReferences: null}",
            "stateful" => "metadata: {ownerReferences: [{kind: Other}, {kind: StatefulSet, controller: true}]}",
            "deleted" => "metadata: {deletionTimestamp: T}",
            "uncovered" => "metadata: {labels: null}",
            "ended" => "status: {phase: Failed}",
            _ => $"spec: {{containers: [{{resources: {{requests: {{cpu: '{word}'}}}}}}]}}",
        }));
}
