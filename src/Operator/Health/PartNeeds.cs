namespace Daytwo.Operator.Health;

/// <summary>What all machines of a cluster depend on.</summary>
public enum SharedPart
{
    EtcdQuorum,

    /// <summary>An alarm of etcd lets it answer reads only.</summary>
    EtcdWrites,
    Balancer,
}

/// <summary>What a program needs to work.</summary>
/// <param name="Beside">A program on the same machine; null when it needs none.</param>
/// <param name="Shared">The likelier cause first. Without these the program is unhealthy, but does not stop.</param>
public sealed record PartNeeds(string? Beside, params SharedPart[] Shared)
{
    /// <summary>Whether systemd stops the program with the one beside it.</summary>
    public bool StopsWithIt { get; private init; }

    public static PartNeeds Of(string? program) => program switch
    {
        "kube-apiserver" => new("etcd", SharedPart.EtcdQuorum) { StopsWithIt = true },
        "kube-controller-manager" or "kube-scheduler" => new("kube-apiserver", SharedPart.Balancer, SharedPart.EtcdWrites),
        "kube-proxy" => new(null, SharedPart.Balancer, SharedPart.EtcdQuorum),
        "kubelet" => new("containerd") { StopsWithIt = true },
        _ => new(Beside: null),
    };
}
