using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds;

/// <summary>The kinds of the API group <c>daytwo.dev</c> and how they are read.</summary>
public static class Kinds
{
    public const string Group = "daytwo.dev";

    public const string Version = "v1alpha1";

    public const string ApiVersion = Group + "/" + Version;

    /// <summary>The only namespace whose Secrets a spec can name. Otherwise a tenant could copy the whole cluster.</summary>
    public const string SecretsNamespace = "daytwo-system";

    /// <summary>On Nodes: the NodeUpgrade that moves their pods elsewhere.</summary>
    public const string UpgradeAnnotation = Group + "/nodeupgrade";

    /// <summary>On a Node that 'daytwo reboot' has cordoned: the time by which that command has ended.</summary>
    public const string RebootAnnotation = Group + "/reboot";

    /// <summary>On an EtcdBackup: a time in UTC, such as 2026-12-22T14:04:59Z. It runs now, unless a run has started since then.</summary>
    public const string RunAnnotation = Group + "/run-requested-at";

    /// <summary>On an EtcdBackup: the time of a request for a run, a space, and a note for its snapshot.</summary>
    public const string NoteAnnotation = Group + "/run-note";

    /// <summary>On an EtcdBackup: the owners whose snapshots it takes over, with commas between them, a space, and a time.</summary>
    public const string TakeOverAnnotation = Group + "/take-over";

    /// <summary>The finalizer of objects that need work before they are deleted.</summary>
    public const string Finalizer = Group + "/cleanup";

    /// <summary>
    /// The Lease in <see cref="SecretsNamespace"/> whose holder may stop a part of the control plane. Everyone else waits, so that one part
    /// at a time is down.
    /// </summary>
    public const string ControlPlaneLease = "daytwo-control-plane";

    /// <summary>The name of the operator's Deployment, and by default of its Lease.</summary>
    public const string OperatorName = "daytwo-operator";

    /// <summary>Where the agent of each machine renews a Lease of the machine's name.</summary>
    public const string HeartbeatNamespace = "daytwo-heartbeats";

    /// <summary>The group of the users as which agents of machines log in.</summary>
    public const string HostGroup = "daytwo:hosts";

    /// <summary>The further group of agents that can sign certificates, because their machines have the cluster's authorities.</summary>
    public const string ControllerGroup = "daytwo:controllers";

    /// <summary>Of CertificateSigningRequests that agents of control plane machines sign with the cluster's authority.</summary>
    public const string Signer = Group + "/cluster";

    /// <summary>The agent of a machine logs in as this, with the machine's name after it.</summary>
    public const string HostUser = "daytwo:host:";

    /// <summary>An agent that has not renewed its Lease for this long is silent.</summary>
    public static TimeSpan HeartbeatDuration { get; } = TimeSpan.FromSeconds(40);

    /// <summary>How long a planned restart may take. A service that is still down after that counts as failed.</summary>
    public static TimeSpan LongestRestart { get; } = TimeSpan.FromMinutes(2);

    public static Resource<EtcdBackup> EtcdBackups { get; } =
        new(new ResourceType(Group, Version, "etcdbackups", "EtcdBackup", Namespaced: false), CrdsJson.Default.EtcdBackup);

    public static Resource<EtcdSnapshot> EtcdSnapshots { get; } =
        new(new ResourceType(Group, Version, "etcdsnapshots", "EtcdSnapshot", Namespaced: false), CrdsJson.Default.EtcdSnapshot);

    public static Resource<AdmissionRule> AdmissionRules { get; } =
        new(new ResourceType(Group, Version, "admissionrules", "AdmissionRule", Namespaced: false), CrdsJson.Default.AdmissionRule);

    public static Resource<RuleException> RuleExceptions { get; } =
        new(new ResourceType(Group, Version, "ruleexceptions", "RuleException", Namespaced: false), CrdsJson.Default.RuleException);

    public static Resource<Host> Hosts { get; } =
        new(new ResourceType(Group, Version, "hosts", "Host", Namespaced: false), CrdsJson.Default.Host);

    public static Resource<HostTask> HostTasks { get; } =
        new(new ResourceType(Group, Version, "hosttasks", "HostTask", Namespaced: false), CrdsJson.Default.HostTask);

    public static Resource<CertRotation> CertRotations { get; } =
        new(new ResourceType(Group, Version, "certrotations", "CertRotation", Namespaced: false), CrdsJson.Default.CertRotation);

    public static Resource<NodeUpgrade> NodeUpgrades { get; } =
        new(new ResourceType(Group, Version, "nodeupgrades", "NodeUpgrade", Namespaced: false), CrdsJson.Default.NodeUpgrade);

    public static Resource<NodePool> NodePools { get; } =
        new(new ResourceType(Group, Version, "nodepools", "NodePool", Namespaced: false), CrdsJson.Default.NodePool);

    public static Resource<NodeClaim> NodeClaims { get; } =
        new(new ResourceType(Group, Version, "nodeclaims", "NodeClaim", Namespaced: false), CrdsJson.Default.NodeClaim);
}
