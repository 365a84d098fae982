using Daytwo.Crds;

namespace Daytwo.Unit.Tests.Crds.Config;

public sealed class RolesTests
{
    private const string Viewer = "ClusterRole/daytwo-viewer";

    private static readonly IReadOnlyList<GrantedAccess> Granted = GrantedAccess.Read(Repository.Path("config", "rbac"));

    private static IEnumerable<GrantedAccess> Operator =>
        Granted.Where(access => access.Role.Contains("daytwo-operator", StringComparison.Ordinal));

    [Fact]
    public void No_role_has_a_wildcard() =>
        Assert.DoesNotContain(Granted, access =>
            access.Verb == "*" || access.Group == "*" || access.Resource.Contains('*', StringComparison.Ordinal));

    [Fact]
    public void Secrets_are_read_one_by_one_in_own_namespaces_and_only_the_one_for_etcd_is_changed() =>
        Assert.Equal(
            [
                "create daytwo-joining/", "get daytwo-joining/", "get daytwo-joining/mirror", "get daytwo-system/",
                "patch daytwo-system/etcd-client",
            ],
            Granted
                .Where(access => access.Resource == "secrets")
                .Select(access => $"{access.Verb} {access.Namespace}/{access.Name}")
                .Distinct()
                .Order(StringComparer.Ordinal));

    [Fact]
    public void Agents_read_which_machines_belong_to_the_cluster_and_nothing_else_of_those_that_join() =>
        Assert.Equal(
            new GrantedAccess("Role/daytwo-agent", "daytwo-joining", "", "configmaps", "cluster", "get"),
            Assert.Single(Granted, access => access is { Role: "Role/daytwo-agent", Namespace: "daytwo-joining" }));

    /// <summary>Tokens of other accounts would make anybody out of the operator.</summary>
    [Fact]
    public void Tokens_are_made_for_machines_that_join_and_nobody_else() =>
        Assert.All(Granted.Where(access => access.Resource.StartsWith("serviceaccounts", StringComparison.Ordinal)), access =>
            Assert.Equal("daytwo-joining", access.Namespace));

    [Fact]
    public void Nothing_but_own_kinds_policies_certificates_of_machines_moving_pods_and_a_look_at_ConfigMaps_is_granted_cluster_wide() =>
        Assert.All(Granted.Where(access => access.Namespace is null && access.Group != Kinds.Group), access =>
            Assert.True(
                (access.Group == "admissionregistration.k8s.io"
                    && access.Resource.Contains("admissionpolic", StringComparison.Ordinal)
                    && access.Role == "ClusterRole/daytwo-operator-rules")
                    || (access.Resource.EndsWith("webhookconfigurations", StringComparison.Ordinal)
                        && access is { Name: "daytwo-webhooks", Verb: "get" or "update" })
                    || (access.Resource, access.Verb) == ("configmaps", "get")
                    || access.Resource.StartsWith("certificatesigningrequests", StringComparison.Ordinal)
                    || (access is { Resource: "nodes", Verb: "list" or "watch" or "patch" or "delete" } or { Resource: "pods", Verb: "list" or "watch" or "delete" } or { Resource: "poddisruptionbudgets", Verb: "list" } or { Resource: "pods/eviction", Verb: "create" }
                        or { Resource: "persistentvolumes" or "persistentvolumeclaims" or "storageclasses" or "csinodes" or "limitranges" or "runtimeclasses" or "namespaces" or "daemonsets", Verb: "list" } or { Resource: "namespaces", Name: "kube-system", Verb: "get" }
                        && access.Role is "ClusterRole/daytwo-operator-machines" or "ClusterRole/daytwo-operator-upgrades" or "ClusterRole/daytwo-operator-pools")
                    || access is { Resource: "namespaces", Name: "kube-system", Verb: "get", Role: "ClusterRole/daytwo-operator" }
                    || access.Role == Viewer
                    || (access is { Resource: "volumeattachments", Verb: "list", Role: "ClusterRole/daytwo-operator-machines" })
                    // The policy reservation.daytwo.dev limits this to one toleration.
                    || (access is { Resource: "pods", Verb: "patch", Role: "ClusterRole/daytwo-operator-pools" })
                    || (access is { Resource: "signers", Verb: "approve", Name: "daytwo.dev/cluster" or "kubernetes.io/kubelet-serving" })
                    || (access is { Name: "daytwo.dev/cluster", Verb: "sign" } or { Resource: "/metrics" or "nodes", Verb: "get" } && access.Role == "ClusterRole/daytwo-signer"),
                access.ToString()));

    /// <summary>Both have the script ec2.setup, and what it wrote to the console.</summary>
    [Fact]
    public void Role_view_reads_neither_pools_nor_claims()
    {
        Assert.DoesNotContain(Granted, access => access.Role == Viewer && access.Resource.Split('/')[0] is "nodepools" or "nodeclaims");
        var files = Directory.GetFiles(Repository.Path("config", "rbac")).Select(File.ReadAllText);
        Assert.Single(files.SelectMany(text => text.Split('\n')), line => line.Contains("aggregate-to-view", StringComparison.Ordinal));
    }

    [Fact]
    public void Rules_are_written_by_nobody_whom_another_role_makes_an_editor()
    {
        Assert.Contains(Granted, access =>
            access is { Role: "ClusterRole/daytwo-rule-editor", Resource: "admissionrules", Verb: "create" });
        Assert.DoesNotContain(Granted, access =>
            access.Role != "ClusterRole/daytwo-rule-editor"
            && access.Resource is "admissionrules" or "ruleexceptions"
            && access.Role == "ClusterRole/daytwo-editor");
        Assert.DoesNotContain(
            "aggregate", File.ReadAllText(Repository.Path("config", "rbac", "rule_editor_cluster_role.yaml")), StringComparison.Ordinal);
    }

    [Fact]
    public void Operator_writes_no_roles_and_nothing_of_users_but_a_backup_and_the_pods_that_it_moves()
    {
        string[] writing = ["create", "update", "patch", "delete", "deletecollection", "bind", "escalate", "impersonate"];

        var written = Operator
            .Where(access => writing.Contains(access.Verb))
            .Select(access => $"{access.Verb} {access.Resource}")
            .Distinct()
            .Order(StringComparer.Ordinal);

        string[] policies =
        [
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
        ];
        Assert.Equal(
            ((string[])
                    [
                        "create etcdbackups", "create etcdsnapshots", "create events", "create hosts", "create hosttasks", "create leases", "create nodeclaims",
                        "create pods/eviction", "create secrets", "create serviceaccounts", "create serviceaccounts/token", "delete configmaps", "delete etcdsnapshots", "delete hosts", "delete hosttasks", "delete nodeclaims",
                        "delete nodes", "delete pods", "delete serviceaccounts", "patch nodeclaims", "patch nodeclaims/status", "patch nodepools/status",
                        "patch admissionrules/status", "patch certrotations/status",
                        "patch certificatesigningrequests/approval", "patch etcdbackups", "patch etcdbackups/status",
                        "patch etcdsnapshots/status", "patch events", "patch hosts/status", "patch nodes", "patch nodeupgrades/status",
                        "patch hosttasks", "patch pods", "patch ruleexceptions/status", "patch secrets", "update leases",
                        "update mutatingwebhookconfigurations",
                        "update validatingwebhookconfigurations",
                        .. from verb in new[] { "create", "delete", "patch", "update" } from policy in policies select $"{verb} {policy}",
                    ]).Order(StringComparer.Ordinal),
            written);
    }

    /// <summary>Otherwise a machine that was removed brings itself back.</summary>
    [Fact]
    public void Agents_create_nothing_cluster_wide_but_requests_for_certificates() =>
        Assert.Equal(
            ["certificatesigningrequests"],
            Granted.Where(access => access is { Role: "ClusterRole/daytwo-agent" or "ClusterRole/daytwo-signer", Verb: "create" }).Select(access => access.Resource));

    [Fact]
    public void Lease_is_changed_by_its_name_alone_unless_it_is_a_heartbeat()
    {
        var changes = Granted.Where(access => access is { Resource: "leases", Verb: not ("create" or "get" or "list" or "watch") });

        Assert.All(changes.Where(access => access.Namespace != Kinds.HeartbeatNamespace), access =>
            Assert.Contains(access.Name, new[] { "daytwo-operator", "daytwo-webhook-reach", "daytwo-control-plane" }));
    }

    [Fact]
    public void Agents_write_heartbeats_and_the_operator_only_reads_them() =>
        Assert.Equal(
            [
                "Role/daytwo-agent create leases", "Role/daytwo-agent patch leases", "Role/daytwo-operator-machines get leases",
                "Role/daytwo-operator-machines list leases", "Role/daytwo-operator-machines watch leases",
            ],
            Granted
                .Where(access => access.Namespace == Kinds.HeartbeatNamespace)
                .Select(access => $"{access.Role} {access.Verb} {access.Resource}"));

    /// <summary>The role is a part of the cluster's own role view, so everybody who has that gets these rights.</summary>
    [Fact]
    public void Viewer_reads_nothing_of_others_but_what_status_judges_by() =>
        Assert.Equal(
            [
                "list nodes/", "get leases/", "list leases/", "get deployments/daytwo-operator",
                "get configmaps/daytwo-notifications", "list configmaps/daytwo-notifications", "watch configmaps/daytwo-notifications",
            ],
            Granted
                .Where(access => access is { Role: Viewer, Group: not Kinds.Group })
                .Select(access => $"{access.Verb} {access.Resource}/{access.Name}"));

    [Fact]
    public void Every_binding_binds_a_role_of_this_folder_to_the_operator_or_to_agents_and_one_lets_kubelets_renew_their_own_certificates()
    {
        var bindings = GrantedAccess
            .Documents(Repository.Path("config", "rbac"))
            .Where(document => ((string)document["kind"]!).EndsWith("Binding", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(28, bindings.Count);
        var kubelets = Assert.Single(bindings, binding => (string?)binding["metadata"]!["name"] == "daytwo-kubelet-clients");
        Assert.Equal(
            ("system:certificates.k8s.io:certificatesigningrequests:selfnodeclient", "system:nodes"),
            ((string?)kubelets["roleRef"]!["name"], (string?)Assert.Single(kubelets["subjects"]!.AsArray())!["name"]));
        Assert.All(bindings.Where(binding => binding != kubelets), binding =>
        {
            Assert.Contains(Granted, access => access.Role == $"{binding["roleRef"]!["kind"]}/{binding["roleRef"]!["name"]}");
            Assert.Equal(
                (string?)binding["metadata"]!["name"] switch
                {
                    "daytwo-agent" => "/daytwo:hosts",
                    "daytwo-signer" => "/daytwo:controllers",
                    "daytwo-joining" => "/system:serviceaccounts:daytwo-joining",
                    _ => "daytwo-system/daytwo",
                },
                string.Join(' ', binding["subjects"]!.AsArray().Select(subject => $"{subject!["namespace"]}/{subject["name"]}")));
        });
    }
}
