namespace Daytwo.Soak.Sequences;

/// <summary>The machines of a lab, and what runs on them.</summary>
internal static class Machines
{
    public const string Balancer = "lb";

    public static readonly string[] ControlPlane = ["c0", "c1", "c2"];
    public static readonly string[] Workers = ["w0", "w1"];
    public static readonly string[] All = [Balancer, .. ControlPlane, .. Workers];

    /// <summary>The machines that do the same job as this one, including itself.</summary>
    public static string[] RoleOf(string machine) => machine[0] switch
    {
        'c' => ControlPlane,
        'w' => Workers,
        _ => [Balancer],
    };

    public static string[] Services(string machine) => machine[0] switch
    {
        'c' => ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "daytwo-agent"],
        'w' => ["containerd", "kubelet", "kube-proxy", "daytwo-agent"],
        _ => ["haproxy", "daytwo-agent"],
    };

    /// <summary>The folder that gets a small disk of its own, so that it can be full; null for none.</summary>
    public static string? Disk(string machine) => machine[0] switch
    {
        'c' => "/var/lib/etcd",
        'w' => "/var/lib/kubelet",
        _ => null,
    };

    /// <summary>It exists only in the network namespace of the lab.</summary>
    public static string Address(string machine) => machine[0] switch
    {
        'c' => "10.240.0.1" + machine[1],
        'w' => "10.240.0.2" + machine[1],
        _ => "10.240.0.5",
    };
}
