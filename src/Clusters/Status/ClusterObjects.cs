using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Status;

/// <summary>What the API holds of the kinds that say how a cluster is. Decisions about it need nothing else but the time.</summary>
public sealed record ClusterObjects
{
    private static readonly ResourceType[] NeedAgents =
        [Kinds.Hosts.Type, Kinds.CertRotations.Type, Kinds.NodeUpgrades.Type, Kinds.NodePools.Type];

    public Listed<EtcdBackup> EtcdBackups { get; init; } = Listed<EtcdBackup>.Nothing;

    public Listed<Host> Hosts { get; init; } = Listed<Host>.Nothing;

    public Listed<NodePool> NodePools { get; init; } = Listed<NodePool>.Nothing;

    public Listed<NodeUpgrade> NodeUpgrades { get; init; } = Listed<NodeUpgrade>.Nothing;

    public Listed<CertRotation> CertRotations { get; init; } = Listed<CertRotation>.Nothing;

    public Listed<AdmissionRule> AdmissionRules { get; init; } = Listed<AdmissionRule>.Nothing;

    /// <summary>The client certificate in the user's kubeconfig; null when there is none, and on the dashboard.</summary>
    public CertificateRow? OwnCertificate { get; init; }

    /// <summary>The one that the API shows. It is looked at only where no Host reports it.</summary>
    public CertificateRow? ApiCertificate { get; init; }

    public Listed<Node> Nodes { get; init; } = Listed<Node>.Nothing;

    public Listed<NodeClaim> NodeClaims { get; init; } = Listed<NodeClaim>.Nothing;

    public Listed<HostTask> HostTasks { get; init; } = Listed<HostTask>.Nothing;

    /// <summary>Those of Daytwo's namespace: the operator's, and the control plane's.</summary>
    public Listed<Lease> Leases { get; init; } = Listed<Lease>.Nothing;

    /// <summary>The Leases of the agents, named as their machines.</summary>
    public Listed<Lease> Heartbeats { get; init; } = Listed<Lease>.Nothing;

    /// <summary>The operator's, if it has one. It may run outside the cluster, so nothing is missing without it.</summary>
    public Listed<OperatorDeployment> Deployments { get; init; } = Listed<OperatorDeployment>.Nothing;

    /// <summary>The record of notifications, if they are on.</summary>
    public Listed<ConfigMap> Ledgers { get; init; } = Listed<ConfigMap>.Nothing;

    /// <summary>The machines that should each have a member of etcd; null when the cluster's description is unknown.</summary>
    public IReadOnlyList<RecordedMachine>? DescribedEtcd { get; init; }

    /// <summary>The cluster as its administrator described it; null when that is unknown.</summary>
    public RecordedCluster? Description { get; init; }

    /// <inheritdoc cref="HealthEvidence.Expected"/>
    public ExpectedMachines? Expected { get; init; }

    /// <summary>What machines answered over ssh.</summary>
    public IReadOnlyList<AskedMachine> Asked { get; init; } = [];

    /// <summary>Why nothing but <see cref="Asked"/> is known; null when the API answered.</summary>
    public string? ApiFailure { get; init; }

    public LeaseSpec? ControlPlaneLease => Lease(Kinds.ControlPlaneLease);

    /// <summary>The machines that their pools are taking away.</summary>
    public IEnumerable<string> Leaving =>
        NodeClaims.Items.Where(claim => claim.Metadata.DeletionTimestamp is not null).Select(claim => claim.Metadata.Name);

    /// <summary>The machines whose agents wait for <c>daytwo resume</c>, also those that hold no work of the operator.</summary>
    public IReadOnlyList<string> NotResumed { get; init; } = [];

    /// <inheritdoc cref="DescribedHosts.Unchecked"/>
    public string? UncheckedRoles { get; init; }

    /// <summary>What the user may not read, each with the API's answer, by the plural of the kind.</summary>
    public IReadOnlyDictionary<string, string> Missing =>
        new (string Plural, string? Answer)[]
        {
            (Kinds.EtcdBackups.Type.Plural, EtcdBackups.Missing),
            (Kinds.Hosts.Type.Plural, Hosts.Missing),
            (Kinds.NodePools.Type.Plural, NodePools.Missing),
            (Kinds.NodeUpgrades.Type.Plural, NodeUpgrades.Missing),
            (Kinds.CertRotations.Type.Plural, CertRotations.Missing),
            (Kinds.AdmissionRules.Type.Plural, AdmissionRules.Missing),
            (Node.Resource.Type.Plural, Nodes.Missing),
            (Kinds.NodeClaims.Type.Plural, NodeClaims.Missing),
            (Kinds.HostTasks.Type.Plural, HostTasks.Missing),
            ("leases", Leases.Missing ?? Heartbeats.Missing),
            (ConfigMap.Resource.Type.Plural, Ledgers.Missing),
        }
        .Where(kind => kind.Answer is not null)
        .ToDictionary(kind => kind.Plural, kind => kind.Answer!, StringComparer.Ordinal);

    /// <summary>Whether the description or the spec says that Daytwo has not built the cluster.</summary>
    public bool IsAdopted { get; init; }

    /// <summary>An installation for backups or rules alone describes the cluster too, and puts no agent on its machines.</summary>
    private bool HasAgents => Deployments.Items.All(deployment => NeedAgents.Any(deployment.Manages));

    public static ClusterObjects WithoutApi(string failure, IReadOnlyList<AskedMachine> asked) =>
        new() { EtcdBackups = Listed<EtcdBackup>.Nothing with { IsRead = false }, ApiFailure = failure, Asked = asked };

    /// <summary>One of <see cref="Leases"/>; null when it is not among them.</summary>
    public LeaseSpec? Lease(string name) => Leases.Items.FirstOrDefault(lease => lease.Metadata.Name == name)?.Spec;

    public ClusterHealth Assess(DateTimeOffset now)
    {
        var deployment = Deployments.Items.SingleOrDefault();
        var installedAt = Leases is { Refusal: null, IsRead: true } ? deployment?.Metadata.CreationTimestamp : null;
        var evidence = new HealthEvidence(Hosts.Items)
        {
            Heartbeats = Heartbeats.Missing is null ? Heartbeats.Items : null,
            Tasks = HostTasks.Items,
            Claims = NodeClaims.Items,
            Upgrades = NodeUpgrades.Items,
            Asked = Asked,
            Expected = HasAgents ? Expected : null,
            ControlPlaneLease = ControlPlaneLease,
            Nodes = Nodes is { IsRead: true, Refusal: null } ? Nodes.Items : null,
            Operator = new OperatorEvidence(Lease(Kinds.OperatorName), installedAt),
            IsApiDown = ApiFailure is not null,
            IsAdopted = IsAdopted,
        };
        return new ClusterHealth(evidence, now);
    }

    /// <summary>Leaves in the Hosts only what each machine may report, as the operator does.</summary>
    public ClusterObjects DescribedBy(Listed<ConfigMap> source)
    {
        var described = DescribedHosts.Of(Hosts.Items, source);
        return this with
        {
            Hosts = Hosts with { Items = described.All },
            NotResumed = [.. Hosts.Items.Where(RestoreHold.Waits).Select(host => host.Metadata.Name).Order(StringComparer.Ordinal)],
            UncheckedRoles = described.Unchecked,
            Description = described.Cluster,
            IsAdopted = IsAdopted || described.Cluster?.IsAdopted == true,
            Expected = Hosts is { IsRead: true, Refusal: null } ? described.Expected : null,
            DescribedEtcd = described.Cluster is { } cluster ? HostFilter.EtcdMachines(cluster, described.All) : null,
        };
    }
}
