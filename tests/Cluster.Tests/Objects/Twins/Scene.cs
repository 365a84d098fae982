namespace Daytwo.Cluster.Tests.Objects.Twins;

internal enum Accident
{
    Namespace,
    Owner,
    Uninstall,
    Definition,
    UninstallWithHistory,
    Manifest,
}

/// <summary>What the backup has when the recovery begins.</summary>
internal enum Stored
{
    EveryChange,
    SnapshotBefore,
    SnapshotsAround,
}

/// <summary>An application with a workload of every built-in controller, and what happens to it. The seed decides everything.</summary>
internal sealed class Scene
{
    /// <summary>Pods of this image never get ready.</summary>
    public const string BrokenImage = "broken";

    public const string Finalizer = "example.com/teardown";

    private static readonly string[] Rollouts = ["done", "paused", "stuck"];

    private readonly Random _random;

    public Scene(int seed)
    {
        _random = new Random(seed);
        Name = $"twin-{seed}";
        // Seeds that follow each other go through all combinations.
        (Accident, Stored) = ((Accident)(seed % 6), (Stored)((seed + (seed / 6)) % 3));
        (Rollout, Partition, IsByLabel) = (Rollouts[_random.Next(3)], _random.Next(3), _random.Next(2) == 0);
        (Succeeded, IsReportRunning) = (_random.Next(4), _random.Next(3) > 0);
        Objects = [.. Workloads(), .. Others(), .. OfCluster()];
    }

    /// <summary>Of its namespace, its release and its cluster-wide objects, and the value of their label <c>twin</c>.</summary>
    public string Name { get; }

    public Accident Accident { get; }

    public Stored Stored { get; }

    /// <summary>Where the Deployment's second rollout is.</summary>
    public string Rollout { get; }

    public int Partition { get; }

    /// <summary>How many pods of the Job have succeeded.</summary>
    public int Succeeded { get; }

    /// <summary>Whether the CronJob's Job is still running, and so holds back the next.</summary>
    public bool IsReportRunning { get; }

    /// <summary>Whether what <c>kubectl delete -f</c> took is recovered by its label, or by its namespace.</summary>
    public bool IsByLabel { get; }

    public IReadOnlyList<SceneObject> Objects { get; }

    public string Manifest => string.Join("---\n", Objects.Select(one => one.Yaml));

    public string Backup => Stored == Stored.EveryChange ? "continuous" : "snapshots";

    public bool IsOfHelm => Accident is Accident.Uninstall or Accident.UninstallWithHistory;

    public bool IsOwned => Accident is Accident.Owner or Accident.Definition;

    public string Sites => $"sites.{Name}.example.com";

    /// <summary>What a person would type.</summary>
    public string[] Selection => Accident switch
    {
        Accident.Owner => [$"{Sites}/shop", "-n", Name],
        Accident.Definition => [$"crd/{Sites}"],
        Accident.Uninstall or Accident.UninstallWithHistory => [$"release/{Name}", "-n", Name],
        Accident.Manifest when IsByLabel => ["-l", $"twin={Name}"],
        _ => [$"namespace/{Name}"],
    };

    /// <summary>What is there before the application.</summary>
    public string Ground => $$"""
        apiVersion: v1
        kind: Namespace
        metadata: {name: {{Name}} }
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: {{Name}} }
        spec: {accessModes: [ReadWriteOnce], storageClassName: manual, capacity: {storage: 1Gi}, hostPath: {path: /none} }
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: {{Sites}} }
        spec:
          group: {{Name}}.example.com
          scope: Namespaced
          names: {kind: Site, plural: sites}
          versions:
          - {name: v1, served: true, storage: true, subresources: {status: {} },
             schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true} } }
        """;

    public string Site => $$"""
        apiVersion: {{Name}}.example.com/v1
        kind: Site
        metadata: {name: shop, namespace: {{Name}}, finalizers: [{{Finalizer}}]}
        spec: {size: 1}
        """;

    /// <summary>A chart's hook that runs before its objects are deleted.</summary>
    public string Hook => $$"""
        apiVersion: batch/v1
        kind: Job
        metadata: {name: goodbye, annotations: {helm.sh/hook: pre-delete, helm.sh/hook-delete-policy: hook-succeeded} }
        spec: { {{Template("goodbye", "Never")}} }
        """;

    public override string ToString() => $"{Name} ({Accident}, {Stored}, rollout {Rollout})";

    private static string Template(string app, string restart = "Always") =>
        $"template: {{metadata: {{labels: {{app: {app}}}}}, spec: {{restartPolicy: {restart}, tolerations: [{{operator: Exists}}], "
        + "containers: [{name: c, image: old, resources: {requests: {cpu: 10m}}}]}}";

    private static string Pods(string app) => $"selector: {{matchLabels: {{app: {app}}}}}, {Template(app)}";

    private IEnumerable<SceneObject> Workloads()
    {
        const string Claims = "volumeClaimTemplates: [{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]";
        var claims = _random.Next(2) == 0 ? $", {Claims}" : "";
        var mode = _random.Next(2) == 0 ? "Indexed" : "NonIndexed";
        yield return Make("apps/v1", "Deployment", "web", $"spec: {{replicas: {_random.Next(1, 5)}, {Pods("web")}}}");
        yield return Make(
            "apps/v1", "StatefulSet", "db",
            $"spec: {{replicas: {_random.Next(2, 4)}, updateStrategy: {{rollingUpdate: {{partition: {Partition}}}}}, {Pods("db")}{claims}}}");
        yield return Make("apps/v1", "DaemonSet", "logs", $"spec: {{{Pods("logs")}}}");
        yield return Make("apps/v1", "ReplicaSet", "cache", $"spec: {{replicas: {_random.Next(3)}, {Pods("cache")}}}");
        yield return Make("v1", "ReplicationController", "legacy", $"spec: {{replicas: {_random.Next(3)}, {Template("legacy")}}}");
        yield return Make(
            "batch/v1", "Job", "import", $"spec: {{completions: 5, parallelism: 2, completionMode: {mode}, {Template("import", "Never")}}}");
        yield return Make(
            "batch/v1", "CronJob", "report",
            $"spec: {{schedule: '0 0 1 1 *', concurrencyPolicy: Forbid, jobTemplate: {{spec: {{{Template("report", "Never")}}}}}}}");
        yield return Make("v1", "Pod", "debug", "spec: {containers: [{name: c, image: old}]}");
    }

    private IEnumerable<SceneObject> Others()
    {
        yield return Make("v1", "Service", "web", "spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}");
        yield return Make("v1", "ServiceAccount", "web", "automountServiceAccountToken: false");
        yield return Make("v1", "ConfigMap", "settings", $"data: {{price: '{_random.Next(100)}'}}");
        yield return Make("v1", "Secret", "login", $"stringData: {{password: p{_random.Next()}}}");
        yield return Make("v1", "ResourceQuota", "limit", "spec: {hard: {pods: '50'}}");
        yield return Make("policy/v1", "PodDisruptionBudget", "web", "spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}");
        yield return Make(
            "autoscaling/v2", "HorizontalPodAutoscaler", "web",
            "spec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}");
        yield return Make(
            "v1", "PersistentVolumeClaim", "data",
            $"spec: {{accessModes: [ReadWriteOnce], storageClassName: manual, volumeName: {Name}, resources: {{requests: {{storage: 1Gi}}}}}}");
    }

    private IEnumerable<SceneObject> OfCluster()
    {
        const string Rbac = "rbac.authorization.k8s.io";
        yield return Make($"{Rbac}/v1", "ClusterRole", Name, "rules: [{apiGroups: [''], resources: [nodes], verbs: [list]}]");
        yield return Make(
            $"{Rbac}/v1", "ClusterRoleBinding", Name,
            $"roleRef: {{apiGroup: {Rbac}, kind: ClusterRole, name: {Name}}}\nsubjects: [{{kind: ServiceAccount, name: web, namespace: {Name}}}]");
    }

    private SceneObject Make(string apiVersion, string kind, string name, string rest)
    {
        var isNamespaced = name != Name;
        var place = isNamespaced ? $", namespace: {Name}" : "";
        var yaml = $"apiVersion: {apiVersion}\nkind: {kind}\nmetadata: {{name: {name}{place}, labels: {{twin: {Name}}}}}\n{rest}\n";
        return new SceneObject($"{kind}/{name}", isNamespaced, yaml);
    }
}

/// <param name="Name">As kubectl takes it.</param>
internal sealed record SceneObject(string Name, bool IsNamespaced, string Yaml);
