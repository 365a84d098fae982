using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Daytwo.Bootstrap.Spec;

/// <summary>A cluster as its owner wants it: <c>cluster.yaml</c>.</summary>
public sealed record ClusterSpec
{
    /// <summary>The cluster's name, in certificates and kubeconfigs.</summary>
    public required string Name { get; init; }

    /// <summary>Someone else built the cluster: its machines get Daytwo's agent and nothing else.</summary>
    public bool Adopted { get; init; }

    /// <summary>The releases that a new machine gets. Running machines keep theirs until a NodeUpgrade changes them.</summary>
    public VersionsSpec Versions { get => field ?? new VersionsSpec(); init; }

    /// <summary>
    /// Where machines get releases of Kubernetes when they are upgraded, instead of the publisher: an address, or a folder on each machine.
    /// Below it is a folder for each host that has the originals, such as <c>dl.k8s.io</c>.
    /// </summary>
    public string? Mirror { get; init; }

    /// <summary>
    /// The SHA-256 of files of releases by binary and version, such as <c>kubelet: {v1.36.3: 9f86…}</c>. Machines take no others, and get
    /// these from any mirror.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? Digests { get; init; }

    /// <summary>How ssh reaches the machines. Your ssh configuration decides everything else.</summary>
    public SshSpec Ssh { get => field ?? new SshSpec(); init; }

    /// <summary>Lets Daytwo create the machines on Amazon EC2. Leave it out for machines that exist.</summary>
    public Ec2Spec? Ec2 { get; init; }

    /// <summary>The load balancer: the machine that runs HAProxy on port 6443.</summary>
    public required MachineSpec Balancer { get; init; }

    /// <summary>In an adopted cluster: further machines that are only load balancers.</summary>
    public IReadOnlyList<MachineSpec>? OtherBalancers { get; init; }

    /// <summary>In an adopted cluster: there is no load balancer, and each node has a proxy for the apiservers on 127.0.0.1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NodeProxy { get; init; }

    /// <summary>
    /// Where machines reach the API, such as <c>https://api.example.com:6443</c>. The default is port 6443 of the load balancer.
    /// </summary>
    public string? Api { get; init; }

    /// <summary>Machines with etcd, kube-apiserver, kube-controller-manager and kube-scheduler: one, three or five.</summary>
    public required IReadOnlyList<MachineSpec> Controllers { get; init; }

    /// <summary>Machines that run pods.</summary>
    public IReadOnlyList<MachineSpec> Workers { get => field ?? []; init; }

    /// <summary>In an adopted cluster: machines with etcd and without kube-apiserver.</summary>
    public IReadOnlyList<MachineSpec>? Etcd { get; init; }

    /// <summary>The address ranges of pods and Services, and what connects them.</summary>
    public NetworkSpec Network { get => field ?? new NetworkSpec(); init; }

    /// <summary>Other images, for clusters that cannot reach registry.k8s.io.</summary>
    public ImagesSpec Images { get => field ?? new ImagesSpec(); init; }

    /// <summary>
    /// Further flags by binary, such as <c>kube-apiserver: {event-ttl: 2h}</c>. They win over the flags that Daytwo sets.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Flags
    {
        get => field ?? new Dictionary<string, IReadOnlyDictionary<string, string>>();
        init;
    }

    /// <summary>Where every client outside the controllers reaches the API.</summary>
    [JsonIgnore]
    public string Server => Api ?? ServerOf(Balancer);

    /// <summary>
    /// The balancers, the controllers, the workers, and those with etcd alone. In an adopted cluster one machine may be several of these.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<MachineSpec> Machines
    {
        get
        {
            MachineSpec[] all = [Balancer, .. Controllers, .. Workers, .. Etcd ?? [], .. OtherBalancers ?? []];
            return Adopted ? all.DistinctBy(machine => machine.Name) : all;
        }
    }

    public static string ServerOf(MachineSpec balancer) => $"https://{balancer.Address}:6443";

    /// <exception cref="BootstrapException">The spec has no machine with this name.</exception>
    internal MachineSpec Machine(string name) => Machines.FirstOrDefault(machine => machine.Name == name)
        ?? throw new BootstrapException($"the spec has no machine '{name}'; it has {string.Join(", ", Machines.Select(machine => machine.Name))}");
}

/// <summary>One machine.</summary>
public sealed record MachineSpec
{
    /// <summary>Its host name, which is also its node's name.</summary>
    public required string Name { get; init; }

    /// <summary>Its IPv4 address, by which the other machines reach it.</summary>
    public required string Address { get; init; }

    /// <summary>Further DNS names and addresses in the certificate of a worker's kubelet, such as <c>w0.example.com</c>.</summary>
    public IReadOnlyList<string>? Names { get; init; }

    /// <summary>
    /// Where ssh connects to, when that is not the address: another address, or a name of the ssh configuration, with a user and a port
    /// where they are not those of all, as in <c>admin@10.0.0.5:2222</c>.
    /// </summary>
    public string? Ssh { get; init; }
}

/// <summary>Releases of the programs that are installed.</summary>
public sealed record VersionsSpec
{
    /// <summary>The release of Kubernetes.</summary>
    [AllowNull]
    public string Kubernetes { get => field ?? "v1.36.3"; init; }

    /// <summary>The release of etcd.</summary>
    [AllowNull]
    public string Etcd { get => field ?? "v3.6.16"; init; }

    /// <summary>The release of containerd.</summary>
    [AllowNull]
    public string Containerd { get => field ?? "v2.4.2"; init; }
}

/// <summary>How the machines are reached. Everything else is up to the ssh configuration.</summary>
public sealed record SshSpec
{
    /// <summary>The user who logs in. It must be root, or be allowed to use sudo without a password.</summary>
    public string? User { get; init; }

    /// <summary>The port of sshd on the machines.</summary>
    public int? Port { get; init; }

    /// <summary>An ssh configuration file other than <c>~/.ssh/config</c>.</summary>
    public string? Config { get; init; }
}

/// <summary>Address ranges and what connects pods.</summary>
public sealed record NetworkSpec
{
    /// <summary>The address range of pods. Each worker gets a /24 of it.</summary>
    [AllowNull]
    public string Pods { get => field ?? "10.200.0.0/16"; init; }

    /// <summary>The address range of Services. The API has the first address, and DNS the tenth. It cannot be changed later.</summary>
    [AllowNull]
    public string Services { get => field ?? "10.32.0.0/24"; init; }

    /// <summary>
    /// The pod network. <c>bridge</c> enforces no NetworkPolicy. With <c>none</c> you install a CNI plugin, such as Cilium.
    /// </summary>
    public PodNetwork Plugin { get; init; }

    /// <summary>What implements Services. With <c>none</c> your CNI plugin does, which needs <c>plugin: none</c>.</summary>
    /// <remarks>Left out where it says nothing new, so that earlier versions can read what this one writes.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ServiceProxy Proxy { get; init; }
}

/// <summary>What connects pods.</summary>
public enum PodNetwork
{
    /// <summary>A bridge on each worker, and routes between the machines.</summary>
    [JsonStringEnumMemberName("bridge")]
    Bridge,

    /// <summary>Nothing: the owner installs a plugin such as Cilium.</summary>
    [JsonStringEnumMemberName("none")]
    None,
}

/// <summary>What sets up Services on workers.</summary>
public enum ServiceProxy
{
    [JsonStringEnumMemberName("kube-proxy")]
    KubeProxy,

    /// <summary>Nothing of Daytwo: the network plugin does, such as Cilium.</summary>
    [JsonStringEnumMemberName("none")]
    None,
}

/// <summary>The images that every cluster needs, for clusters that cannot reach the public registry.</summary>
public sealed record ImagesSpec
{
    /// <summary>The image of the container that holds the network of a pod.</summary>
    [AllowNull]
    public string Pause { get => field ?? "registry.k8s.io/pause:3.10.1"; init; }

    /// <summary>The image of CoreDNS.</summary>
    [AllowNull]
    public string CoreDns { get => field ?? "registry.k8s.io/coredns/coredns:v1.13.1"; init; }
}
