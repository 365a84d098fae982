using System.Text.Json.Serialization;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.AgentApi.Description;

/// <summary>The cluster's programs and files on a machine, built or adopted. It contains no secrets.</summary>
public sealed record HostDescription
{
    public IReadOnlyList<FoundProgram> Programs { get => field ?? []; init; }

    /// <summary>
    /// The programs that the machine's units are set up to run, and that do not run now. After an expiry they often end again and again.
    /// </summary>
    public IReadOnlyList<FoundProgram> Stopped { get => field ?? []; init; }

    /// <summary>The services that need a restart to see files that Daytwo has changed.</summary>
    public IReadOnlyList<string> PendingRestarts { get => field ?? []; init; }

    /// <summary>
    /// The names of the cluster's programs that also run in other containers than their static pods, where Daytwo leaves them
    /// alone. Anyone's container can have such a
    /// program, so nothing else is said of them.
    /// </summary>
    public IReadOnlyList<string> ProgramsInContainers { get => field ?? []; init; }

    /// <summary>Whether kubeadm's folder has a manifest of kube-apiserver, and no kubelet runs or starts at boot.</summary>
    public bool HasManifestWithoutKubelet { get; init; }

    /// <summary>
    /// The name of the file in <c>/etc/cni/net.d</c> by which pods get their network, such as <c>05-cilium.conflist</c>; null where there
    /// is none.
    /// </summary>
    public string? PodNetwork { get; init; }

    public IReadOnlyList<FoundCertificate> Certificates { get => field ?? []; init; }

    public IReadOnlyList<FoundKubeconfig> Kubeconfigs { get => field ?? []; init; }

    /// <summary>Files that programs use and that cannot be read, each with the reason. The rest is described all the same.</summary>
    public IReadOnlyList<string> Damaged { get => field ?? []; init; }

    /// <summary>Whom the machine trusts; empty before it is adopted.</summary>
    public IReadOnlyList<TrustedAuthorities> Authorities { get => field ?? []; init; }

    /// <summary>On a controller with an audit log: who logged in to its kube-apiserver lately, with which certificate.</summary>
    public IReadOnlyList<FoundClient> Clients { get => field ?? []; init; }

    /// <summary>On a controller: what its users must replace before a later release. Null when nobody knows.</summary>
    public IReadOnlyList<DeprecatedApi>? DeprecatedApis { get; init; }

    /// <summary>The machine's member of etcd; null when it has none, or nobody knows how to ask it.</summary>
    public MemberFacts? Etcd { get; init; }

    /// <summary>The files with the cluster's CA that no flag names: kubeconfigs, and what they and other configurations name.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> ClusterTrust { get => field ?? []; init; }

    /// <summary>Each CA that the machine's programs name, and where its key is; also before the machine is adopted.</summary>
    public IReadOnlyList<FoundAuthorityKey> AuthorityKeys { get => field ?? []; init; }

    /// <summary>The programs that the file <see cref="PodNetwork"/> names, such as <c>bridge</c> and <c>host-local</c>.</summary>
    public IReadOnlyList<string> PodNetworkPlugins { get => field ?? []; init; }

    public TrialRecord? Trial { get; init; }

    /// <summary>Whether a service runs the program, or will when it is started again.</summary>
    public bool IsSetUpFor(string name) => Programs.Concat(Stopped).Any(program => program.Name == name && !program.Disabled);
}

/// <summary>A CA of the cluster on one machine.</summary>
/// <param name="Certificate">The file that lists it, perhaps among others.</param>
/// <param name="Key">The file of its private key; null when that is not on this machine.</param>
public sealed record FoundAuthorityKey(Authority Authority, string Certificate, string? Key, DateTimeOffset NotAfter)
{
    public string Subject { get => field ?? ""; init; }

    /// <summary>Its certificate.</summary>
    public string Pem { get => field ?? ""; init; }

    /// <summary>Whether the mode of the key's file lets every user read it.</summary>
    public bool IsReadableByAll { get; init; }

    /// <returns>That it has expired, and what to do; null while it is valid.</returns>
    public string? Expiry(DateTimeOffset now) => NotAfter > now
        ? null
        : $"the {Authority} CA '{Subject}' expired at {NotAfter:u}; certificates that it signs would be refused: sign it again with the "
            + "same key and subject, and put that into every file that lists it";
}

/// <summary>A program of a cluster.</summary>
/// <param name="Unit">The systemd unit that runs it, or a name such as <c>etcd.pod</c>; empty for programs that others start, such as plugins.</param>
/// <param name="Version">What it reports, such as <c>1.36.3</c>; empty when nothing.</param>
/// <param name="Flags">Its flags without dashes, and the top level of its configuration file as <c>config.NAME</c>.</param>
public sealed record FoundProgram(string Name, string Unit, string Version, IReadOnlyDictionary<string, string> Flags)
{
    /// <summary>The name under which a machine reports its package of kubeadm.</summary>
    public const string Kubeadm = "kubeadm";

    /// <summary>Among the flags of <see cref="Kubeadm"/>: the packages of Kubernetes that apt would upgrade, separated by spaces.</summary>
    public const string UnheldFlag = "unheld";

    /// <summary>
    /// Whether it is a kubelet that only runs static pods, and has no Node, as on the machines of kubeadm's external etcd.
    /// </summary>
    [JsonIgnore]
    public bool IsStandalone => Name == "kubelet" && !Flags.ContainsKey("kubeconfig")
        && (Flags.ContainsKey("pod-manifest-path") || Flags.ContainsKey("config.staticPodPath"));

    /// <summary>Why Daytwo cannot exchange its file, and what to do; null when it can.</summary>
    public string? Fixed { get; init; }

    /// <summary>Whether somebody has decided that it does not start when the machine boots.</summary>
    public bool Disabled { get; init; }

    /// <summary>Of etcd and the control plane: an edit that it has never started with, and what to do.</summary>
    public string? Edited { get; init; }

    /// <summary>On trial: the minor release that it behaves as. An apiserver's is from its <c>/version</c>.</summary>
    public string? Emulates { get; init; }

    /// <summary>The alpha feature gates and APIs that it has switched on; null without any.</summary>
    public string[]? Alpha { get; init; }
}

/// <summary>A certificate that a running program uses.</summary>
/// <param name="Path">The file that holds it: PEM, or a kubeconfig with embedded data.</param>
public sealed record FoundCertificate(string Path, string Subject, string Issuer, DateTimeOffset NotAfter)
{
    /// <summary>The serving certificate and key of a kubelet that requests them itself.</summary>
    public const string KubeletServing = "kubelet-server-current.pem";

    /// <summary>In hexadecimal.</summary>
    public string SerialNumber { get => field ?? ""; init; }

    public DateTimeOffset NotBefore { get; init; }

    /// <summary>The first 16 hexadecimal digits of its SHA-256.</summary>
    public string Fingerprint { get => field ?? ""; init; }

    /// <summary>The authority that signed it, as <see cref="AuthorityId"/> names it; empty when this machine does not know it.</summary>
    public string SignedBy { get => field ?? ""; init; }

    /// <summary>The DNS names and IP addresses that it is for.</summary>
    public IReadOnlyList<string> Names { get => field ?? []; init; }

    /// <summary>The programs that use it.</summary>
    public IReadOnlyList<string> Programs { get => field ?? []; init; }

    /// <summary>
    /// The file with its key; may be the same. Null for authorities, and for certificates that their program renews itself.
    /// </summary>
    public string? Key { get; init; }

    /// <summary>The file with the key of a certificate that a kubelet renews itself.</summary>
    public string? RotatedKey { get; init; }

    /// <summary>Whether it is a kubelet's client certificate that does not last the next day: it needs one to ask for the next.</summary>
    public bool IsStuck(DateTimeOffset now) => IsKubeletLogin && (NotAfter <= now.AddDays(1) || NotBefore > now);

    [JsonIgnore]
    public bool IsKubeletLogin => RotatedKey is not null && !Path.EndsWith(KubeletServing, StringComparison.Ordinal);

    /// <summary>Whether the running servers show this one; null when it is no server's.</summary>
    public bool? Served { get; init; }

    public string Pem { get => field ?? ""; init; }
}

/// <summary>A kubeconfig that a running program uses.</summary>
/// <param name="Embedded">Whether the client's certificate or key is in it, instead of in a file that it names.</param>
public sealed record FoundKubeconfig(string Path, string Server, bool Embedded)
{
    /// <summary>The file of the client's certificate; null when it has none.</summary>
    public string? Certificate { get; init; }
}
