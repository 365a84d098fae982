using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Hosts;

/// <summary>What a machine is and runs. It holds no secrets: the agents of all hosts can read it.</summary>
public sealed record HostStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the agent has reported.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>The longest certificate for the Secret etcd-client, with its chain, that a machine reports.</summary>
    public const int MaxEtcdClientLength = 16 << 10;

    /// <summary>
    /// Ready: the cluster's services on the machine work; Unknown while its agent is silent. Reporting: the agent gives signs of life;
    /// written by the operator. EtcdHealthy: the database of the etcd member has space, and its disk has room and is fast enough.
    /// </summary>
    [ListType("map", "type"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>What is wrong with the machine's services and disks.</summary>
    public HostHealth? Health { get; init; }

    /// <summary>Why a restore, a restore test or a renewal could not run on the machine. The agent checks every ten minutes.</summary>
    [ListType("map", "job"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostObstacle>? Obstacles { get; init; }

    /// <summary>What the machine does in the cluster.</summary>
    public HostRole? Role { get; init; }

    /// <summary>Version of kube-apiserver on a control plane machine, and of kubelet on a worker.</summary>
    [Length(0, Reported.MaxName)]
    public string? KubernetesVersion { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>When the first of the certificates expires.</summary>
    public DateTimeOffset? CertificatesExpireAt { get; init; }

    /// <summary>The shortest validity that the machine takes for a certificate, if root there has lowered it from a day.</summary>
    public TimeSpan? MinCertificateValidity { get; init; }

    /// <summary>When the agent last reported, by the machine's clock.</summary>
    public DateTimeOffset? ReportedAt { get; init => field = Reported.Date(value); }

    /// <summary>Version of the agent.</summary>
    [Length(0, Reported.MaxName)]
    public string? AgentVersion { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>The cluster's last restore that the machine knows of, in Unix seconds; 0 if none. Earlier tasks are refused.</summary>
    [Range(0, Reported.MaxEpoch)]
    public long? RestoreEpoch { get; init; }

    /// <summary>The machine's id, from /etc/machine-id.</summary>
    [Length(0, Reported.MaxName)]
    public string? MachineID { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>Changes whenever the machine starts.</summary>
    [Length(0, Reported.MaxName)]
    public string? BootID { get; init; }

    /// <summary>When EC2 will reclaim the machine, which is drained first.</summary>
    public DateTimeOffset? TakenBackAt { get; init => field = Reported.Date(value); }

    /// <summary>Whether the system needs a reboot, as after a kernel update.</summary>
    public bool? RebootRequired { get; init; }

    /// <summary>The packages that dpkg has begun to install and not finished. Daytwo does not reboot such a machine.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxLine)]
    public IReadOnlyList<string>? UnfinishedPackages { get; init => field = Reported.Lines(value); }

    /// <summary>The packages whose security fixes apt has refused, with its reasons, until they are changed or held.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxLine)]
    public IReadOnlyList<string>? MissingFixes { get; init => field = Reported.Lines(value); }

    /// <summary>On adopted machines: the critical gaps that 'daytwo cluster adopt' lists, as far as the machine sees them itself.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxLine)]
    public IReadOnlyList<string>? Gaps { get; init => field = Reported.Lines(value); }

    /// <summary>Whether a system timer installs updates automatically, without a drain.</summary>
    public bool? UpdatesItself { get; init; }

    /// <summary>Such as Debian GNU/Linux 12 (bookworm).</summary>
    [Length(0, Reported.MaxName)]
    public string? OperatingSystem { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>Release of the Linux kernel.</summary>
    [Length(0, Reported.MaxName)]
    public string? KernelVersion { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>1 or 2. From Kubernetes v1.35, kubelet starts with cgroup v1 only if failCgroupV1 is false.</summary>
    public int? CgroupVersion { get; init; }

    /// <summary>Free bytes of the root file system, in steps of 256 MiB.</summary>
    public long? FreeDiskBytes { get; init; }

    /// <summary>Free bytes of the disk with /var/lib/daytwo, where upgrades store binaries, in steps of 256 MiB.</summary>
    public long? FreeProgramDiskBytes { get; init; }

    /// <summary>Its processors, memory and disks.</summary>
    public HostResources? Resources { get; init; }

    /// <summary>The newest Kubernetes releases, such as v1.36.3, if the mirror is a local folder.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxName)]
    public IReadOnlyList<string>? MirroredReleases { get; init; }

    /// <summary>The cluster's services that run on the machine.</summary>
    [ListType("map", "name"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostProgram>? Programs { get; init; }

    /// <summary>
    /// Where the kubelet reaches the API, such as https://10.240.0.5:6443: the load balancer, if any. Self-reported, so nothing uses this
    /// field to connect.
    /// </summary>
    [Length(1, ApiAddress.Longest)]
    [Rule(ApiAddress.HasShape, ApiAddress.HasShapeMessage, Computed = true)]
    public string? ApiServer { get; init; }

    /// <summary>The certificates that the services use.</summary>
    [ListType("map", "path"), Length(0, Reported.MaxLongList)]
    public IReadOnlyList<HostCertificate>? Certificates { get; init; }

    /// <summary>The certificate authorities that the machine trusts. Absent where someone else set it up.</summary>
    [ListType("map", "name"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostAuthority>? Authorities { get; init; }

    /// <summary>The service account key and the encryption key, by their public names.</summary>
    [ListType("map", "name"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<HostKey>? Keys { get; init; }

    /// <summary>On control plane machines: the CertRotations that have worked on a CA or key here, as Etcd/NAME, the latest last.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxName)]
    public IReadOnlyList<string>? Rotations { get; init; }

    /// <summary>On control plane machines: the agent's certificate (PEM), for which other control plane machines seal keys.</summary>
    [Length(0, Reported.MaxText)]
    public string? AgentCertificate { get; init; }

    /// <summary>On control plane machines, after 'daytwo cluster keys backup' was run once: the sealed copy of the current keys.</summary>
    public HostKeyCopy? KeyCopy { get; init; }

    /// <summary>After 'daytwo backup setup', on adopted machines other than workers: the sealed copy of their files.</summary>
    public HostSealedFiles? SealedFiles { get; init; }

    /// <summary>On control plane machines: the newest certificate for the key in the Secret etcd-client, PEM.</summary>
    [Length(0, MaxEtcdClientLength)]
    public string? EtcdClientCertificate { get; init; }

    /// <summary>
    /// On control plane machines with an audit log: the programs that logged in to kube-apiserver within the last minutes, with their
    /// certificates.
    /// </summary>
    [Length(0, HostClient.Most)]
    public IReadOnlyList<HostClient>? Clients { get; init; }

    /// <summary>
    /// On control plane machines: APIs used within the last 30 days that a later release of Kubernetes removes.
    /// </summary>
    [ListType("map", "name"), Length(0, HostDeprecatedApi.Most)]
    public IReadOnlyList<HostDeprecatedApi>? DeprecatedApis { get; init; }

    /// <summary>On control plane machines: the last trial of a minor release.</summary>
    public HostTrial? Trial { get; init; }

    /// <summary>The machine's etcd member.</summary>
    public HostEtcdMember? Etcd { get; init; }

    /// <summary>When the member's database is defragmented; written by the operator.</summary>
    public HostDefragmentation? Defragmentation { get; init; }

    /// <summary>The repair of a worker; written by the operator.</summary>
    public RepairStatus? Repair { get; init; }
}

/// <summary>What a machine does in a cluster.</summary>
public enum HostRole
{
    /// <summary>It passes connections to the apiservers.</summary>
    Balancer,

    /// <summary>It runs the control plane.</summary>
    Controller,

    /// <summary>It runs pods.</summary>
    Worker,

    /// <summary>It runs etcd, and no other part of the control plane.</summary>
    Etcd,
}

/// <summary>A service that runs.</summary>
public sealed record HostProgram
{
    /// <summary>Such as kubelet.</summary>
    [Required, Length(0, Reported.MaxName)]
    public string Name { get => field ?? ""; init; }

    /// <summary>The systemd unit that runs it. A static pod has the name of its program, as in etcd.pod.</summary>
    [Length(0, Reported.MaxPath)]
    public string? Unit { get; init; }

    /// <summary>Its version.</summary>
    [Length(0, Reported.MaxName)]
    public string? Version { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>The flags that it was started with. Values that may be secret are hidden.</summary>
    [Length(0, Reported.MaxLongList), ItemLength(0, Reported.MaxText)]
    public IReadOnlyDictionary<string, string>? Flags { get; init => field = Reported.Flags(value); }

    /// <summary>During a trial: the emulated minor release, such as 1.36. An apiserver shows it in /version.</summary>
    [Length(0, Reported.MaxName)]
    public string? Emulates { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>For the control plane: enabled alpha feature gates and APIs.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxLine)]
    public IReadOnlyList<string>? Alpha { get; init => field = Reported.Lines(value); }

    /// <summary>Why Daytwo cannot upgrade it, and what to do. Absent when it can.</summary>
    [Length(0, Reported.MaxText)]
    public string? Fixed { get; init => field = Reported.Cut(value, Reported.MaxText); }

    /// <summary>For etcd and the control plane: edited settings that the service has never started with, and what to do.</summary>
    [Length(0, Reported.MaxText)]
    public string? Edited { get; init => field = Reported.Cut(value, Reported.MaxText); }
}

/// <summary>A certificate in a file.</summary>
public sealed record HostCertificate
{
    /// <summary>The certificate's file, or the kubeconfig that embeds it.</summary>
    [Required, Length(0, Reported.MaxPath)]
    public string Path { get => field ?? ""; init; }

    /// <summary>Who it is for.</summary>
    [Length(0, Reported.MaxLine)]
    public string? Subject { get; init => field = Reported.Cut(value, Reported.MaxLine); }

    /// <summary>The CA that signed it.</summary>
    [Length(0, Reported.MaxLine)]
    public string? Issuer { get; init => field = Reported.Cut(value, Reported.MaxLine); }

    /// <summary>
    /// The key of the CA that signed it, as 16 hexadecimal digits of its SHA-256; absent when the machine does not know it.
    /// </summary>
    [Length(0, Reported.MaxName)]
    public string? SignedBy { get; init; }

    /// <summary>Its serial number, in hexadecimal.</summary>
    [Length(0, Reported.MaxName)]
    public string? SerialNumber { get; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>The first 16 hexadecimal digits of its SHA-256.</summary>
    [Length(0, Reported.MaxName)]
    public string? Fingerprint { get; init; }

    /// <summary>Start of validity.</summary>
    public DateTimeOffset? ValidFrom { get; init => field = Reported.Date(value); }

    /// <summary>When it expires.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Whether a CertRotation can renew it: not a CA, nor one that its service renews itself.</summary>
    public bool? Renewable { get; init; }

    /// <summary>Whether a kubelet renews it itself. Daytwo renews it only to replace its CA.</summary>
    public bool? SelfRenewing { get; init; }

    /// <summary>
    /// For a server certificate: whether the running service presents it. False: the file was renewed, but the service still uses the old
    /// certificate.
    /// </summary>
    public bool? Served { get; init; }
}

/// <summary>An API in use that a later release of Kubernetes removes.</summary>
public sealed record HostDeprecatedApi
{
    /// <summary>How many a machine reports.</summary>
    public const int Most = 100;

    /// <summary>Group, version and resource, such as networking.k8s.io/v1beta1/ipaddresses.</summary>
    [Required, Length(0, Reported.MaxLine)]
    public string Name { get => field ?? ""; init; }

    /// <summary>The minor version that removes it, such as 1.37.</summary>
    [Required, Length(0, Reported.MaxName)]
    public string RemovedIn { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxName); }

    /// <summary>Who used it, as far as the audit log says.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxLine)]
    public IReadOnlyList<string>? Callers { get; init => field = Reported.Lines(value); }

    /// <summary>The last time that kube-apiserver reported it, to the day.</summary>
    public DateTimeOffset? SeenAt { get; init => field = Reported.Date(value); }
}

/// <summary>A program that logs in to the API with a certificate.</summary>
public sealed record HostClient
{
    /// <summary>How many a machine reports.</summary>
    public const int Most = 1000;

    /// <summary>Such as system:kube-scheduler.</summary>
    [Required, Length(0, Reported.MaxLine)]
    public string User { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxLine); }

    /// <summary>The fingerprint of its certificate.</summary>
    [Required, Length(0, Reported.MaxName)]
    public string Certificate { get => field ?? ""; init => field = Reported.Cut(value, Reported.MaxName); }
}

/// <summary>A CA of the cluster.</summary>
public enum AuthorityName
{
    /// <summary>Of the API, kubelets and everyone who logs in to the API.</summary>
    Cluster,

    /// <summary>Of etcd's members and clients.</summary>
    Etcd,

    /// <summary>By which aggregated APIs know the apiservers.</summary>
    FrontProxy,
}

/// <summary>What a machine knows of a CA.</summary>
public sealed record HostAuthority
{
    /// <summary>Which CA this is.</summary>
    [Required]
    public AuthorityName Name { get; init; }

    /// <summary>The trusted certificates, PEM: two during a replacement.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxText)]
    public IReadOnlyList<string>? Certificates { get; init; }

    /// <summary>On control plane machines: the signing CA, named as in signedBy.</summary>
    [Length(0, Reported.MaxName)]
    public string? Signer { get; init; }

    /// <summary>On control plane machines: the replacement CA.</summary>
    public HostAuthoritySuccessor? Successor { get; init; }

    /// <summary>On adopted machines, where one CA may have several roles: paths of this role's certificates.</summary>
    [Length(0, Reported.MaxLongList), ItemLength(0, Reported.MaxPath)]
    public IReadOnlyList<string>? Issued { get; init; }
}

/// <summary>A CA that can replace another one.</summary>
public sealed record HostAuthoritySuccessor
{
    /// <summary>Its certificate, PEM.</summary>
    [Required, Length(0, Reported.MaxText)]
    public string Certificate { get => field ?? ""; init; }

    /// <summary>The successor's certificate, cross-signed by the current CA, PEM.</summary>
    [Length(0, Reported.MaxText)]
    public string? Cross { get; init; }
}
