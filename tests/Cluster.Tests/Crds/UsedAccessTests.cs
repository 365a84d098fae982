using System.Globalization;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Operator;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The operator, running as its ServiceAccount: what it asks for is granted, and what is granted it asks for.</summary>
public sealed class UsedAccessTests
{
    private const string User = "system:serviceaccount:daytwo-system:daytwo";

    /// <summary>Granted but not seen in the story below, each with its reason.</summary>
    private static readonly Dictionary<string, string> NotInTheStory = new()
    {
        ["list etcdbackups"] = "the way to begin where an API has no streaming lists, and after a lost watch",
        ["list etcdsnapshots"] = "the same",
        ["delete etcdsnapshots"] = "retention, and snapshots that the store no longer has",
        ["get etcdbackups"] = "a live read before something that cannot be undone",
        ["list admissionrules"] = "as of etcdbackups",
        ["list leases"] = "as of etcdbackups",
        ["get leases"] = "a live read of a heartbeat before its machine is called silent",
        ["list ruleexceptions"] = "as of etcdbackups",
        ["list hosts"] = "as of etcdbackups",
        ["list certificatesigningrequests"] = "as of etcdbackups",
        ["approve signers/daytwo.dev/cluster"] = "never asked for: the apiserver wants it of whoever approves",
        ["approve signers/kubernetes.io/kubelet-serving"] = "the same",
        ["list certrotations"] = "as of etcdbackups",
        ["list nodeupgrades"] = "as of etcdbackups",
        ["list hosttasks"] = "as of etcdbackups",
        ["list nodepools"] = "as of etcdbackups",
        ["list nodeclaims"] = "as of etcdbackups",
        ["create hosts"] = "those of machines that may not make their own",
        ["patch hosttasks"] = "a task that a worker or the load balancer does not finish within an hour",
        ["patch secrets/etcd-client"] = "when a control plane machine has renewed its certificate",
        ["create etcdbackups"] = "a backup before an upgrade whose owner wants one",
        ["delete pods"] = "pods that do not leave a worker in time, where its owner wants it",
        ["patch pods"] = "only when other pods compete for a new worker",
        ["list volumeattachments"] = "only while a Node is fenced or its instance shuts down",
        ["list nodes"] = "as of etcdbackups",
        ["list validatingadmissionpolicies"] = "as of etcdbackups",
        ["list validatingadmissionpolicybindings"] = "as of etcdbackups",
        ["list mutatingadmissionpolicies"] = "as of etcdbackups",
        ["list mutatingadmissionpolicybindings"] = "as of etcdbackups",
        ["get validatingwebhookconfigurations/daytwo-webhooks"] = "only while no webhook replica is alive",
        ["update validatingwebhookconfigurations/daytwo-webhooks"] = "the same",
        ["get mutatingwebhookconfigurations/daytwo-webhooks"] = "the same",
        ["update mutatingwebhookconfigurations/daytwo-webhooks"] = "the same",
        ["get leases/daytwo-webhook-reach"] = "only while webhook replicas are alive",
        ["update leases/daytwo-webhook-reach"] = "the same",
        ["get configmaps"] = "never asked for: the apiserver wants it of whoever writes a policy with parameters",
        ["get configmaps/extension-apiserver-authentication"] = "at the end of replacing an authority",
        ["delete configmaps/extension-apiserver-authentication"] = "the same",
        ["patch events"] = "an event that repeats for minutes becomes a series",
    };

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [Trait("tier", "long")]
    [InlineData("Host")]
    [InlineData("CertRotation")]
    [InlineData("NodeUpgrade")]
    [InlineData("NodePool")]
    public Task Operator_with_one_kind_of_machines_needs_no_other_right(string name) =>
        Operator_uses_what_it_is_granted_and_nothing_else(name);

    [Theory]
    [InlineData(null)]
    [InlineData("EtcdBackup")]
    [InlineData("AdmissionRule")]
    public async Task Operator_uses_what_it_is_granted_and_nothing_else(string? names)
    {
        var kinds = names is null ? KindSelection.All : KindSelection.Parse(names);

        var (granted, used) = await Story(kinds);

        Assert.DoesNotContain(used, request => request.Code is 401 or 403);
        if (!kinds.IsAll && kinds.Has(Kinds.Hosts.Type))
        {
            // The kinds of machines share a role, of which each uses a part.
            return;
        }

        var unused = granted.Where(access => !used.Any(request => Covers(access, request))).Select(Describe).ToList();
        Assert.DoesNotContain(unused, access => !NotInTheStory.ContainsKey(access));
        if (names == "EtcdBackup")
        {
            Assert.DoesNotContain(granted, access =>
                access.Group is "admissionregistration.k8s.io" or "certificates.k8s.io" or "apps" or "policy"
                || access.Resource.StartsWith("node", StringComparison.Ordinal)
                || access.Resource.StartsWith("pod", StringComparison.Ordinal)
                || access.Resource.StartsWith("host", StringComparison.Ordinal));
        }
    }

    private static string Describe(GrantedAccess access) =>
        $"{access.Verb} {access.Resource}{(access.Name is null ? "" : $"/{access.Name}")}";

    private static bool Covers(GrantedAccess access, AuditedRequest request) =>
        (access.Verb, access.Group, access.Resource) == (request.Verb, request.Group, request.Resource)
        && (access.Namespace is null || access.Namespace == request.Namespace)
        && (access.Name is null || access.Name == request.Name);

    /// <summary>Something happens with each kind that is installed.</summary>
    /// <returns>What the roles in the cluster grant the operator, and what it asked for.</returns>
    private static async Task<(IReadOnlyList<GrantedAccess> Granted, IReadOnlyList<AuditedRequest> Used)> Story(KindSelection kinds)
    {
        using var folder = new ScratchFolder();
        var log = Path.Combine(folder.Path, "audit.log");
        var policy = Path.Combine(folder.Path, "audit-policy.yaml");
        await File.WriteAllTextAsync(policy, AuditedRequest.Policy, Ct);
        IReadOnlyList<GrantedAccess> granted;
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using (var api = await ApiServer.Start(
                Programs.Require("kube-apiserver"),
                etcd,
                folder.Path,
                TimeProvider.System,
                Ct,
                extra: [$"--audit-policy-file={policy}", $"--audit-log-path={log}", "--audit-log-mode=blocking-strict"]))
        {
            var kubectl = new Kubectl(api);
            await SelectedKinds.Install(api, kubectl, kinds);
            granted = await SelectedKinds.Granted(kubectl, Directory.CreateDirectory(Path.Combine(folder.Path, "roles")).FullName);
            var account = api.KubeconfigFor(User, "system:serviceaccounts", "system:authenticated");
            var manifest = Path.Combine(folder.Path, "audited.yaml");
            var machines = new MachineStories(kubectl, manifest);
            if (kinds.Has(Kinds.Hosts.Type))
            {
                // Before the operator starts, which looks for it only every ten seconds.
                await machines.Describe();
            }

            await using var running = new RunningOperator(account, kinds: kinds);
            if (kinds.Has(Kinds.EtcdBackups.Type))
            {
                await BackupStory(kubectl, manifest, etcd, Directory.CreateDirectory(Path.Combine(folder.Path, "store")).FullName);
            }

            if (kinds.Has(Kinds.AdmissionRules.Type))
            {
                await RuleStory(kubectl, manifest);
            }

            if (kinds.Has(Kinds.Hosts.Type))
            {
                await machines.Tell(kinds);
            }
        }

        return (granted, AuditedRequest.Of(log, User));
    }

    /// <summary>A one-off backup into a directory is taken, and deleted with its snapshot.</summary>
    private static async Task BackupStory(Kubectl kubectl, string manifest, EtcdCluster etcd, string store)
    {
        await kubectl.Succeeds(
            "-n",
            Kinds.SecretsNamespace,
            "create",
            "secret",
            "generic",
            "etcd-client",
            $"--from-file={SecretKeys.TlsCertificate}={etcd.Client.Certificate}",
            $"--from-file={SecretKeys.TlsKey}={etcd.Client.Key}",
            $"--from-file={SecretKeys.CertificateAuthority}={etcd.AuthorityFile}");
        await File.WriteAllTextAsync(manifest, Backup(etcd, store), Ct);
        await kubectl.Succeeds("apply", "-f", manifest);
        await kubectl.Succeeds("wait", "--for=condition=Complete", "--timeout=60s", "etcdbackup", "audited");
        var snapshot =
            "etcdsnapshot/" + await kubectl.Succeeds("get", "etcdbackup", "audited", "-o", "jsonpath={.status.lastSuccess.snapshot}");
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", snapshot);
        await kubectl.Succeeds("wait", "--for=condition=Ready", "--timeout=60s", snapshot);
        await kubectl.Succeeds("delete", "etcdbackup", "audited", "--timeout=60s");
    }

    /// <summary>A rule comes, changes and goes, with an exception.</summary>
    private static async Task RuleStory(Kubectl kubectl, string manifest)
    {
        foreach (var value in (string[])["first", "second"])
        {
            await File.WriteAllTextAsync(manifest, Rule(value), Ct);
            await kubectl.Succeeds("apply", "-f", manifest);
            await kubectl.Succeeds(
                "wait", $"--for=jsonpath={{.metadata.generation}}={(value == "first" ? 1 : 2)}", "admissionrule", "audited");
            await kubectl.Succeeds("wait", "--for=condition=Ready", "--timeout=60s", "admissionrule", "audited");
        }

        await kubectl.Succeeds("wait", "--for=condition=Active", "--timeout=60s", "ruleexception", "audited");
        await kubectl.Succeeds("delete", "-f", manifest);
        await kubectl.Succeeds(
            "wait", "--for=delete", "--timeout=60s", "mutatingadmissionpolicy,validatingadmissionpolicy", "audited.rule.daytwo.dev");
        await kubectl.Succeeds(
            "wait",
            "--for=delete",
            "--timeout=60s",
            "mutatingadmissionpolicybinding,validatingadmissionpolicybinding",
            "audited.rule.daytwo.dev");
    }

    /// <summary>A change of the ConfigMap it takes its values from is a change of policies and bindings.</summary>
    private static string Rule(string value) =>
        """
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: audited}
            spec:
              match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services]}]}
              params: {configMap: {name: VALUE, namespace: default}}
              validations: [{expression: "'VALUE' != ''", message: never said}]
              mutations: [{jsonPatch: {expression: "'VALUE' == '' ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]"}}]
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: RuleException
            metadata: {name: audited}
            spec:
              rules: [audited]
              match: {names: [a]}
              owner: a@example.com
              reason: to be seen
              expiresAt: "EXPIRY"
            """.Replace("VALUE", value, StringComparison.Ordinal).Replace(
            "EXPIRY",
            TimeProvider.System.GetUtcNow().AddDays(1).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
            StringComparison.Ordinal);

    private static string Backup(EtcdCluster etcd, string directory) => $"""
        apiVersion: daytwo.dev/v1alpha1
        kind: EtcdBackup
        metadata:
          name: audited
        spec:
          source:
            endpoints:
              urls: [{string.Join(", ", etcd.Endpoints)}]
              clientCertificateSecret:
                name: etcd-client
          store:
            filesystem:
              directory: {directory}
          deletionPolicy: Delete
        """;
}
