using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.Crds.Tests.Config;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Operator;
using Daytwo.Pki.Issuing;
using Microsoft.Extensions.Logging.Abstractions;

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
        ["create etcdbackups"] = "a backup before an upgrade whose owner wants one",
        ["delete pods"] = "pods that do not leave a worker in time, where its owner wants it",
        ["patch pods"] = "only when other pods compete for a new worker",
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
    [InlineData(null)]
    [InlineData("EtcdBackup")]
    [InlineData("AdmissionRule")]
    [InlineData("CertRotation,NodeUpgrade,NodePool")]
    public async Task Operator_uses_what_it_is_granted_and_nothing_else(string? names)
    {
        var (granted, used) = await Story(names is null ? KindSelection.All : KindSelection.Parse(names));

        Assert.DoesNotContain(used, request => request.Code is 401 or 403);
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
            await using var running = new RunningOperator(account, kinds: kinds);
            var manifest = Path.Combine(folder.Path, "audited.yaml");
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
                await HostStory(kubectl, manifest);
                await UpgradeStory(kubectl, manifest);
                await PoolStory(kubectl, manifest);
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

    /// <summary>A worker is upgraded that a person cordoned, and stays cordoned when the upgrade is deleted.</summary>
    private static async Task UpgradeStory(Kubectl kubectl, string manifest)
    {
        await File.WriteAllTextAsync(
            manifest,
            """
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w2}}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: w2}}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: w3}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: web
              namespace: default
              ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "1", controller: true}]
            spec: {nodeName: w2, terminationGracePeriodSeconds: 0, containers: [{name: web, image: web}]}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: next}, spec: {version: v1.36.3, acknowledge: [Capacity/w2]}}
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await kubectl.Succeeds("cordon", "w2");
        const string ready = """{"status":{"conditions":[{"type":"Ready","status":"True"}]}}""";
        await kubectl.Succeeds("patch", "node", "w2", "w3", "--subresource=status", "--type=merge", "-p", ready);
        var now = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        foreach (var (host, role, program, version) in new[] { ("w1", "Controller", "kube-apiserver", "1.36.3"), ("w2", "Worker", "kubelet", "1.35.4") })
        {
            var programs = $"[{{\"name\":\"{program}\",\"unit\":\"{program}.service\",\"version\":\"{version}\"}}]";
            var status = $"{{\"status\":{{\"role\":\"{role}\",\"reportedAt\":\"{now}\",\"programs\":{programs}}}}}";
            await kubectl.Succeeds("patch", "host", host, "--subresource=status", "--type=merge", "-p", status);
        }

        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "pod/web");
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "hosttask/w2");
        await kubectl.Succeeds("delete", "nodeupgrade", "next");
        await kubectl.Succeeds("patch", "hosttask", "w2", "--subresource=status", "--type=merge", "-p", "{\"status\":{\"state\":\"Succeeded\"}}");
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "hosttask/w2");
        await Eventually.True(async () => !(await kubectl.Succeeds("get", "node", "w2", "-o", "jsonpath={.metadata.annotations}")).Contains("nodeupgrade", StringComparison.Ordinal));
        Assert.Equal("true", await kubectl.Succeeds("get", "node", "w2", "-o", "jsonpath={.spec.unschedulable}"));
    }

    /// <summary>A pool gets a worker for a pod that waits, the cloud takes it back, and the next one ends with the pool.</summary>
    private static async Task PoolStory(Kubectl kubectl, string manifest)
    {
        var model = new Ec2Model([new LocalSubnet("subnet-a", "a", IPNetwork.Parse("10.0.0.0/24"))], TimeProvider.System);
        var address = new IPEndPoint(IPAddress.Loopback, 0);
        await using var cloud = new Ec2Endpoint(address, model, TimeProvider.System, NullLoggerFactory.Instance);
        await cloud.Start(Ct);
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: daytwo-joining}, data: {ca.crt: authority} }
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: ec2, namespace: daytwo-system}, stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b} }
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: waiting, namespace: default}, spec: {containers: [{name: web, image: web}]} }
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodePool
            metadata: {name: audited}
            spec:
              min: 1
              max: 1
              instances: {types: [m7i.large], capacity: [Spot]}
              ec2:
                region: local
                endpoint: "{{cloud.Address.GetLeftPart(UriPartial.Authority)}}"
                interruptionQueue: {{cloud.Queue}}
                credentialsSecret: {name: ec2}
                subnets: [subnet-a]
                image: ami-1
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await Eventually.True(async () =>
            (await kubectl.Succeeds("get", "nodeclaims", "-o", "jsonpath={.items[*].status.instanceID}")).StartsWith("i-", StringComparison.Ordinal));
        var name = await kubectl.Succeeds("get", "nodeclaims", "-o", "jsonpath={.items[*].metadata.name}");
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: {{name}} } }
            ---
            {apiVersion: v1, kind: Node, metadata: {name: {{name}} }, spec: {taints: [{key: daytwo.dev/joining, effect: NoSchedule}]} }
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        const string ready = """{"status":{"conditions":[{"type":"Ready","status":"True"}]}}""";
        await kubectl.Succeeds("patch", "node", name, "--subresource=status", "--type=merge", "-p", ready);
        await kubectl.Succeeds("wait", "--for=condition=Ready", "--timeout=60s", "nodeclaim", name);
        Assert.Equal("10.200.0.0/24", await kubectl.Succeeds("get", "node", name, "-o", "jsonpath={.spec.podCIDR}"));

        model.Interrupt(model.Instances.Single().Id);
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "nodeclaim/" + name);
        Assert.DoesNotContain(name, await kubectl.Succeeds("get", "nodes,hosts", "-o", "name"), StringComparison.Ordinal);

        await kubectl.Succeeds("delete", "nodepool", "audited");
        await kubectl.Succeeds("delete", "nodeclaims", "--all", "--timeout=60s");
        Assert.DoesNotContain(model.Instances, instance => instance.State is InstanceState.Pending or InstanceState.Running);
    }

    /// <summary>Someone describes a machine, whose agent reports a certificate that is due, renews it, and renews its own.</summary>
    private static async Task HostStory(Kubectl kubectl, string manifest)
    {
        await File.WriteAllTextAsync(
            manifest,
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: cluster, namespace: daytwo-joining}
            data:
              pods: 10.200.0.0/16
              cluster.yaml: |
                {"balancer": {"name": "w1", "address": "10.0.0.1"}, "controllers": [{"name": "w1", "address": "10.0.0.1"}],
                 "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "host/w1");
        var now = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        const string certificate = """{"path":"/a.pem","renewable":true,"validFrom":"2020-01-01T00:00:00Z","expiresAt":"2999-01-01T00:00:00Z"}""";
        var status = "{\"status\":{\"role\":\"Controller\",\"reportedAt\":\"" + now + "\",\"certificates\":[" + certificate + "]}}";
        await kubectl.Succeeds("patch", "host", "w1", "--subresource=status", "--type=merge", "-p", status);
        await kubectl.Succeeds("wait", "--for=condition=Reporting", "--timeout=60s", "host", "w1");

        await File.WriteAllTextAsync(
            manifest, $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: all}}, spec: {{renewIssuedBefore: '{now}'}}}}", Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "hosttask/w1");
        await kubectl.Succeeds("patch", "hosttask", "w1", "--subresource=status", "--type=merge", "-p", "{\"status\":{\"state\":\"Failed\"}}");
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "hosttask/w1");

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateProfile { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true }.Request(key);
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            apiVersion: certificates.k8s.io/v1
            kind: CertificateSigningRequest
            metadata: {name: agent}
            spec:
              signerName: daytwo.dev/cluster
              usages: [client auth]
              request: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(request))}}
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest, "--as=daytwo:host:w1", "--as-group=daytwo:hosts", "--as-group=system:authenticated");
        await kubectl.Succeeds("wait", "--for=condition=Approved", "--timeout=60s", "certificatesigningrequest", "agent");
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
