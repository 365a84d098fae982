using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Receivers;
using Daytwo.Rules;
using Daytwo.Webhooks.Configurations;

namespace Daytwo.Install;

/// <summary>The steps of a removal, in order: each makes sure that the next one loses nothing and waits for nobody.</summary>
public enum RemovalStep
{
    /// <summary>First of all apiservers stop calling webhooks: rules that fail closed would refuse the writes that follow.</summary>
    WebhookCalls,

    /// <summary>Stops the programs that could delete stored snapshots or create policies.</summary>
    Programs,

    /// <summary>While agents can still see that they are gone, and turn the system's own updates on again.</summary>
    Upgrades,

    Rights,

    /// <summary>They go without their finalizers, so that stored snapshots stay, and the workers of node pools run on.</summary>
    CustomResources,

    /// <summary>Among them the one that refuses the deletions that follow.</summary>
    Policies,

    Definitions,

    /// <summary>Last, since the Secrets with the backup keys go with it.</summary>
    Namespace,
}

/// <summary>A kind that Daytwo has objects of, how to find them, and when they go.</summary>
/// <param name="LabelSelector">Selects Daytwo's own; null for all.</param>
internal sealed record InstalledKind(RemovalStep Step, ResourceType Type, string? LabelSelector)
{
    /// <summary>What config/ installs.</summary>
    public const string Installed = "app.kubernetes.io/part-of=daytwo";

    /// <summary>What the operator and <c>daytwo rules audit</c> create.</summary>
    private const string Created = "app.kubernetes.io/managed-by=daytwo";

    private const string Rbac = "rbac.authorization.k8s.io";

    public static ResourceType Deployments { get; } = new("apps", "v1", "deployments", "Deployment", Namespaced: true);

    public static ResourceType ClusterRoles { get; } = new(Rbac, "v1", "clusterroles", "ClusterRole", Namespaced: false);

    public static ResourceType ClusterRoleBindings { get; } =
        new(Rbac, "v1", "clusterrolebindings", "ClusterRoleBinding", Namespaced: false);

    public static ResourceType RoleBindings { get; } = new(Rbac, "v1", "rolebindings", "RoleBinding", Namespaced: true);

    /// <summary>All of them in the order of their removal; bindings before what they bind.</summary>
    public static IReadOnlyList<InstalledKind> All { get; } =
    [
        new(RemovalStep.WebhookCalls, ConfigurationKinds.Validating.Type, Installed),
        new(RemovalStep.WebhookCalls, ConfigurationKinds.Mutating.Type, Installed),
        new(RemovalStep.Programs, Deployments, Installed),
        new(RemovalStep.Programs, NetworkTest.DaemonSets, Installed),
        new(RemovalStep.Programs, Pod.Resource.Type, Installed),
        new(RemovalStep.Upgrades, Kinds.NodeUpgrades.Type, null),
        new(RemovalStep.Rights, ClusterRoleBindings, Installed),
        new(RemovalStep.Rights, RoleBindings, Installed),
        new(RemovalStep.Rights, ClusterRoles, Installed),
        new(RemovalStep.Rights, new(Rbac, "v1", "roles", "Role", Namespaced: true), Installed),
        new(RemovalStep.CustomResources, Kinds.EtcdBackups.Type, null),
        new(RemovalStep.CustomResources, Kinds.EtcdSnapshots.Type, null),
        new(RemovalStep.CustomResources, Kinds.CertRotations.Type, null),
        new(RemovalStep.CustomResources, Kinds.NodePools.Type, null),
        new(RemovalStep.CustomResources, Kinds.NodeClaims.Type, null),
        new(RemovalStep.CustomResources, Kinds.RuleExceptions.Type, null),
        new(RemovalStep.CustomResources, Kinds.AdmissionRules.Type, null),
        .. Policies(Created),
        .. Policies(Installed),
        new(
            RemovalStep.Policies,
            new("wgpolicyk8s.io", "v1alpha2", "clusterpolicyreports", "ClusterPolicyReport", Namespaced: false),
            Created),
        new(RemovalStep.Policies, new("wgpolicyk8s.io", "v1alpha2", "policyreports", "PolicyReport", Namespaced: true), Created),
        new(RemovalStep.Definitions, CustomResourceDefinition.Resource.Type, Installed),
        new(RemovalStep.Namespace, new("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", Namespaced: true), Installed),
        new(RemovalStep.Namespace, new("networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy", Namespaced: true), Installed),
        new(RemovalStep.Namespace, ConfigMap.Resource.Type, NotificationSettings.LedgerSelector),
        new(RemovalStep.Namespace, new("", "v1", "services", "Service", Namespaced: true), Installed),
        new(RemovalStep.Namespace, new("", "v1", "serviceaccounts", "ServiceAccount", Namespaced: true), Installed),
    ];

    private static IEnumerable<InstalledKind> Policies(string selector) =>
    [
        new(RemovalStep.Policies, PolicyTypes.ValidatingBinding, selector),
        new(RemovalStep.Policies, PolicyTypes.ValidatingPolicy, selector),
        new(RemovalStep.Policies, PolicyTypes.MutatingBinding, selector),
        new(RemovalStep.Policies, PolicyTypes.MutatingPolicy, selector),
    ];
}
