namespace Daytwo.Releases;

/// <summary>The programs that machines run as components of a cluster.</summary>
public static class ComponentPrograms
{
    public const string Etcd = "etcd";
    public const string ApiServer = "kube-apiserver";
    public const string Containerd = "containerd";

    /// <summary>The programs of the control plane stand in the order in which they start.</summary>
    private static readonly (string Name, Role Role, bool IsOfKubernetes)[] Table =
    [
        (Etcd, Role.ControlPlane, false),
        (ApiServer, Role.ControlPlane, true),
        ("kube-controller-manager", Role.ControlPlane, true),
        ("kube-scheduler", Role.ControlPlane, true),
        ("kubelet", Role.Worker, true),
        ("kube-proxy", Role.Worker, true),
        (Containerd, Role.Worker, false),
        ("haproxy", Role.Balancer, false),
    ];

    private enum Role
    {
        ControlPlane,
        Worker,
        Balancer,
    }

    public static IReadOnlyList<string> All { get; } = [.. Table.Select(program => program.Name)];

    /// <summary>Those that have the release of Kubernetes.</summary>
    public static IReadOnlyList<string> OfKubernetes { get; } = [.. Table.Where(one => one.IsOfKubernetes).Select(one => one.Name)];

    /// <summary>etcd and those of Kubernetes, in the order in which they start.</summary>
    public static IReadOnlyList<string> OfKubernetesAndEtcd { get; } = [Etcd, .. OfKubernetes];

    /// <summary>With etcd.</summary>
    public static IReadOnlyList<string> OfControlPlane { get; } = Of(Role.ControlPlane);

    public static IReadOnlyList<string> OfWorkers { get; } = Of(Role.Worker);

    public static IReadOnlyList<string> OfBalancers { get; } = Of(Role.Balancer);

    /// <summary>The control plane without etcd.</summary>
    public static IReadOnlyList<string> KubernetesControlPlane { get; } = [.. OfControlPlane.Intersect(OfKubernetes)];

    /// <summary>The clients of the apiserver in the control plane.</summary>
    public static IReadOnlyList<string> Managers { get; } = [.. KubernetesControlPlane.Except([ApiServer])];

    /// <summary>The clients of the apiserver on a worker.</summary>
    public static IReadOnlyList<string> KubernetesWorker { get; } = [.. OfWorkers.Intersect(OfKubernetes)];

    private static string[] Of(Role role) => [.. Table.Where(program => program.Role == role).Select(program => program.Name)];
}
