using System.Text.Json.Nodes;

namespace Daytwo.Cluster.Tests.Draining;

/// <summary>A node to drain, one or two others, and applications with budgets. Its pods select only its own nodes.</summary>
/// <remarks>At most one application requests CPU, so whether a pod fits does not depend on how the scheduler packs.</remarks>
internal sealed class DrainScene
{
    private static readonly string[] Budgets =
    [
        "\"minAvailable\": 1", "\"minAvailable\": 2", "\"minAvailable\": 0", "\"minAvailable\": \"50%\"", "\"minAvailable\": \"100%\"",
        "\"maxUnavailable\": 1", "\"maxUnavailable\": 1", "\"maxUnavailable\": 2", "\"maxUnavailable\": \"34%\"", "\"maxUnavailable\": 0",
    ];

    private readonly Random _random;
    private readonly int _nodes;
    private int _ports = 8000;
    private bool _requestsCpu;

    public DrainScene(int number, Random random)
    {
        (Name, _random, _nodes) = ($"s{number}", random, random.Next(2, 4));
        for (var node = 0; node < _nodes; node++)
        {
            AddNode($"{Name}-n{node}", isTainted: node == 2 && Chance(40));
        }

        for (var app = random.Next(1, 3); app > 0; app--)
        {
            AddApplication($"{Name}-a{app}");
        }
    }

    public string Name { get; }

    public string Drained => Name + "-n0";

    /// <summary>Nodes and volumes, by the plural of their kind. They must be there before the pods.</summary>
    public List<(string Plural, JsonObject Value)> Ground { get; } = [];

    public List<(string Plural, JsonObject Value)> Workloads { get; } = [];

    public int Replicas { get; private set; }

    private static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();

    private bool Chance(int percent) => _random.Next(100) < percent;

    private void AddNode(string name, bool isTainted) => Ground.Add(("nodes", Parse($$"""
        {"metadata": {"name": "{{name}}", "labels": {"scene": "{{Name}}", "kubernetes.io/hostname": "{{name}}"} },
         "spec": {"taints": [{{(isTainted ? """{"key": "gpu", "effect": "NoSchedule"}""" : "")}}]},
         "status": {"allocatable": {"cpu": "{{_random.Next(1, 4)}}", "memory": "8Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]} }
        """)));

    private void AddApplication(string app)
    {
        var hasOnlyBarePods = Chance(8);
        for (var part = hasOnlyBarePods ? 0 : _random.Next(1, 3); part > 0; part--)
        {
            AddReplicaSet(app, $"{app}-r{part}");
        }

        if (hasOnlyBarePods || Chance(10))
        {
            AddPod(app, app + "-bare", "run");
        }

        if (Chance(20))
        {
            AddPod(app, app + "-ended", "end");
        }

        for (var budget = (Chance(85) ? 1 : 0) + (Chance(4) ? 1 : 0); budget > 0; budget--)
        {
            var policy = Chance(25) ? "AlwaysAllow" : "IfHealthyBudget";
            Workloads.Add(("poddisruptionbudgets", Parse($$"""
                {"metadata": {"name": "{{app}}-b{{budget}}"}, "spec": { {{Budgets[_random.Next(Budgets.Length)]}},
                 "unhealthyPodEvictionPolicy": "{{policy}}", "selector": {"matchLabels": {"app": "{{app}}"} } } }
                """)));
        }
    }

    private void AddPod(string app, string name, string fate) => Workloads.Add(("pods", new JsonObject
    {
        ["metadata"] = Parse($$"""{"name": "{{name}}", "labels": {"scene": "{{Name}}", "app": "{{app}}", "fate": "{{fate}}"} }"""),
        ["spec"] = PodSpec("\"nodeName\": \"" + Drained + "\",", ""),
    }));

    private void AddReplicaSet(string app, string name)
    {
        var replicas = _random.Next(1, 5);
        var (ofPod, ofContainer) = Requirements(name, ref replicas);
        var set = Parse($$"""
            {"metadata": {"name": "{{name}}"}, "spec": {"replicas": {{replicas}}, "selector": {"matchLabels": {"set": "{{name}}"} },
             "template": {"metadata": {"labels": {"scene": "{{Name}}", "app": "{{app}}", "set": "{{name}}", "fate": "{{(Chance(15) ? "ail" : "run")}}"} } } } }
            """);
        set["spec"]!["template"]!["spec"] = PodSpec(ofPod + (Chance(50) ? """ "tolerations": [{"key": "gpu", "operator": "Exists"}],""" : ""), ofContainer);
        Workloads.Add(("replicasets", set));
        Replicas += replicas;
    }

    private JsonObject PodSpec(string ofPod, string ofContainer) => Parse($$"""
        { {{ofPod}} "nodeSelector": {"scene": "{{Name}}"}, "containers": [{ {{ofContainer}} "name": "a", "image": "a"}]}
        """);

    private (string OfPod, string OfContainer) Requirements(string set, ref int replicas)
    {
        switch (_random.Next(8))
        {
            case 0:
                replicas = 1;
                AddVolume(set, Chance(75) ? NodeTerms(0) : NodeTerms(0, 1));
                return ($$""" "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "{{set}}"} }],""", "");
            case 1:
                var terms = Chance(50) ? NodeTerms(0) : NodeTerms(0, _nodes - 1);
                return ($$""" "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {{terms}} } },""", "");
            case 2:
                var term = $$"""{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"set": "{{set}}"} } }""";
                return ($$""" "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{{term}}]} },""", "");
            case 3:
                return ("", $$""" "ports": [{"containerPort": 80, "hostPort": {{++_ports}} }],""");
            case 4 or 5 when !_requestsCpu:
                _requestsCpu = true;
                return ("", """ "resources": {"requests": {"cpu": "900m"} },""");
            default:
                return ("", "");
        }
    }

    private string NodeTerms(params int[] nodes) => $$"""
        {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In",
          "values": [{{string.Join(',', nodes.Select(node => $"\"{Name}-n{node}\""))}}]}]}]}
        """;

    private void AddVolume(string name, string terms)
    {
        Ground.Add(("persistentvolumes", Parse($$"""
            {"metadata": {"name": "{{name}}"}, "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": "/data"},
             "claimRef": {"namespace": "default", "name": "{{name}}"}, "nodeAffinity": {"required": {{terms}} } } }
            """)));
        Ground.Add(("persistentvolumeclaims", Parse($$"""
            {"metadata": {"name": "{{name}}"},
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"} }, "volumeName": "{{name}}"} }
            """)));
    }
}
