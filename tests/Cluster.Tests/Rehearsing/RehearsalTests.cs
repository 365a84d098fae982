using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Cluster.Tests.Restoring;
using Daytwo.Crds.Hosts;
using Daytwo.LocalCluster.Processes;
using static Daytwo.Cluster.Tests.Rehearsing.RehearsedCluster;

namespace Daytwo.Cluster.Tests.Rehearsing;

/// <summary>Real apiservers of two releases on a snapshot.</summary>
public sealed class RehearsalTests
{
    [Fact]
    public async Task Planted_faults_are_named_and_nothing_outside_is_called()
    {
        Programs.Require("kube-apiserver", "v1.37.1");
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.36.3");
        var port = FreePort.Take();
        var url = $"https://127.0.0.1:{port}";
        await cluster.Apply(
            Definition("example.com", "Widget"),
            Definition("example.com", "Gadget", $"conversion: {{strategy: Webhook, webhook: {{conversionReviewVersions: [v1], clientConfig: {{url: '{url}'}} }} }}"),
            HelmRecord("old", "deployed", "policy/v1beta1"),
            HelmRecord("history", "superseded", "policy/v1beta1"),
            HelmRecord("new", "deployed", "policy/v1beta1", revision: 9),
            HelmRecord("new", "deployed", "policy/v1", revision: 10),
            "{apiVersion: v1, kind: Service, metadata: {name: outside}, spec: {type: ExternalName, externalName: localhost} }",
            "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.outside.example.com}, spec: {group: outside.example.com, "
                + $"version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {{namespace: default, name: outside, port: {port}}} }} }}",
            Webhook("roles", "clusterroles", url),
            Webhook("pods", "pods", url),
            Webhook("lenient", "clusterrolebindings", url, "failurePolicy: Ignore"),
            Webhook("exempting", "clusterroles", url, "matchConditions: [{name: others, expression: \"request.userInfo.username != 'system:apiserver'\"}]"));
        await cluster.StopServer();
        await cluster.Put("configmaps/default/junk", "hunter2"u8.ToArray());
        await cluster.Put("secrets/default/lost", Encrypted.Value("/registry/secrets/default/lost", "gone"));
        await cluster.Put("secrets/default/vault", "k8s:enc:kms:v2:vault:x"u8.ToArray());
        await cluster.Put("example.com/widgets/ancient", Custom("example.com/v1alpha1", "Widget", "ancient"));
        await cluster.Put("example.com/gadgets/one", Custom("example.com/v1alpha1", "Gadget", "one"));
        cluster.Flags.AddRange("--oidc-issuer-url", url, "--oidc-client-id=x", $"--etcd-servers-overrides=/events#{url}");
        using var outside = new TcpListener(IPAddress.Loopback, port);
        outside.Start();

        var rehearsal = cluster.Rehearse("v1.37.1");
        var servers = new List<string>();
        while (!rehearsal.IsCompleted)
        {
            servers.AddRange(Servers());
            await Task.Delay(1000);
        }

        var result = await rehearsal;
        Assert.NotEmpty(servers);
        Assert.All(servers, server => Assert.Matches(@"(?s)Uid:(\t61100){4}.*CapPrm:\t0+\n", server));
        var found = result.Findings!.ToDictionary(finding => finding.Name, finding => finding.Message);
        Assert.Equal(
            ["Damaged/configmaps", "Damaged/secrets", "Damaged/widgets.example.com", "Helm/default/old", "Webhook/roles/a.example.com"],
            found.Keys.Order(StringComparer.Ordinal));
        Assert.Matches(@"default/junk \(in no known format\),", found["Damaged/configmaps"]);
        Assert.Matches(@"default/lost \(encrypted with the aesgcm key gone\),", found["Damaged/secrets"]);
        Assert.Matches(@"ancient \(stored as example.com/v1alpha1\),", found["Damaged/widgets.example.com"]);
        Assert.Matches("gadgets.example.com: .* conversion .*secrets: .* KMS .*lenient/.*overrides", string.Join(' ', result.NotRehearsed!));
        Assert.False(outside.Pending());
        Assert.False(cluster.Host.Files.HasFolder(Sandbox.Folder));
    }

    [Theory, Trait("tier", "long")]
    [InlineData("v1.35.4", "v1.36.3")]
    [InlineData("v1.36.3", "v1.37.1")]
    public async Task Clean_cluster_with_files_that_name_files_reports_nothing(string from, string to)
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start(from);
        await cluster.StopServer();
        cluster.Host.Write(
            "/etc/k8s/admission.yaml", "apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\nplugins: [{name: PodSecurity, path: pods.yaml}]");
        cluster.Host.Write("/etc/k8s/pods.yaml", "apiVersion: pod-security.admission.config.k8s.io/v1\nkind: PodSecurityConfiguration");
        cluster.Flags.AddRange("--admission-control-config-file=/etc/k8s/admission.yaml", "--enable-admission-plugins=ValidatingAdmissionWebhook");

        var result = await cluster.Rehearse(to);

        Assert.Equal(new RehearsalResult { From = from, Objects = result.Objects }, result);
        Assert.InRange(result.Objects, 150, 300);
        var foreign = await Assert.ThrowsAsync<HostException>(() => cluster.Rehearse(to, backup: "other"));
        Assert.Contains("not of this cluster", foreign.Message, StringComparison.Ordinal);
    }

    [Fact, Trait("tier", "long")]
    public async Task Version_and_feature_gate_that_Kubernetes_has_removed_are_named()
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.36.3", "--runtime-config=api/all=true", "--feature-gates=GenericWorkload=true");
        await cluster.Apply(
            "{apiVersion: scheduling.k8s.io/v1alpha2, kind: Workload, metadata: {name: w}, spec: {podGroupTemplates: [{name: a, schedulingPolicy: {basic: {}}}]}}");
        await cluster.StopServer();

        var names = (await cluster.Rehearse("v1.37.1")).Findings!.Select(finding => finding.Name).ToArray();
        cluster.Flags.Add("--feature-gates=SidecarContainers=true");
        var start = Assert.Single((await cluster.Rehearse("v1.37.1")).Findings!);

        Assert.Contains("Unreadable/workloads.scheduling.k8s.io", names);
        Assert.Contains("API/scheduling.k8s.io/v1alpha2/workloads", names);
        Assert.Matches("^Start/v1.37.1 .*SidecarContainers", $"{start.Name} {start.Message}");
    }

    [Fact, Trait("tier", "long")]
    public async Task Workloads_whose_pods_only_the_new_release_refuses_are_named()
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.35.4");
        await cluster.Apply(
            "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}",
            Workload("Deployment", "legacy", "192.000.002.010"),
            Workload("Deployment", "good", "192.0.2.10"),
            Workload("StatefulSet", "db", "192.000.002.010", "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}],"),
            Workload("DaemonSet", "broken", "192.0.2.10").Replace("hostAliases", "serviceAccountName: missing, hostAliases", StringComparison.Ordinal));
        await cluster.StopServer();

        var found = (await cluster.Rehearse("v1.36.3")).Findings!;

        Assert.Equal(["Pods/Deployment/default/legacy", "Pods/StatefulSet/default/db"], found.Select(one => one.Name).Order(StringComparer.Ordinal));
        Assert.All(found, one => Assert.EndsWith("ones: spec.hostAliases[0].ip: must not have leading 0s", one.Message, StringComparison.Ordinal));

        static string Workload(string kind, string name, string address, string more = "") =>
            $$"""
            {apiVersion: apps/v1, kind: {{kind}}, metadata: {name: {{name}} }, spec: { {{more}} selector: {matchLabels: {app: a} },
             template: {metadata: {labels: {app: a} }, spec: {hostAliases: [{ip: "{{address}}", hostnames: [erp]}], containers: [{name: a, image: a}]} } } }
            """;
    }

    /// <summary>An apiserver ends after a minute in which it cannot read one Service, or write its roles.</summary>
    [Fact, Trait("tier", "long")]
    public async Task What_keeps_an_apiserver_from_starting_is_named()
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.36.3");
        await cluster.Apply(
            "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: frozen}, spec: {validations: [{expression: 'false', message: hunter2}], "
                + "matchConstraints: {resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE], resources: [clusterroles]}]}}}",
            "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: frozen}, "
                + "spec: {policyName: frozen, validationActions: [Deny]}}");
        await cluster.StopServer();
        await cluster.Put("services/specs/default/junk", "junk"u8.ToArray());

        var found = (await cluster.Rehearse("v1.37.1")).Findings!.ToDictionary(finding => finding.Name, finding => finding.Message);

        Assert.Contains("Damaged/services", found.Keys);
        Assert.StartsWith("the policy frozen refuses", found["Policy/clusterroles"], StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", string.Concat(found.Values), StringComparison.Ordinal);
    }

    /// <summary>No release at hand has dropped a function of CEL. So a flag takes a library away from the second start.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Policy_and_rule_of_a_definition_that_no_longer_compile_are_named()
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.36.3");
        await cluster.Apply(
            "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: sorted}, spec: {validations: [expression: '[2, 1].sort()[0] == 1'], "
                + "matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}}",
            Definition("example.com", "Widget").Replace("rule: \"true", "rule: \"[2, 1].sort()[0] == 1", StringComparison.Ordinal));
        await cluster.StopServer();
        cluster.FlagOfSecondStart = "--min-compatibility-version=1.33";

        var result = await cluster.Rehearse("v1.36.3");

        Assert.Equal(
            ["Rule/CustomResourceDefinition/widgets.example.com", "Rule/ValidatingAdmissionPolicy/sorted"],
            result.Findings!.Select(finding => finding.Name));
        Assert.Null(result.NotRehearsed);
    }

    /// <summary>A mutating policy that fails ends a request before its object is validated.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Rule_that_could_not_be_compiled_is_listed_as_not_rehearsed()
    {
        await using var cluster = new RehearsedCluster();
        await cluster.Start("v1.36.3");
        await cluster.Apply(
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: team}
            spec:
              matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [customresourcedefinitions]}]}
              reinvocationPolicy: Never
              mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/labels/team', value: 'a'}]"}}]
            """,
            "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: {name: team}, spec: {policyName: team}}");
        await cluster.StopServer();

        var result = await cluster.Rehearse("v1.37.1");

        Assert.Matches("^the expressions of CustomResourceDefinition/etcdbackups.daytwo.dev:", Assert.Single(result.NotRehearsed ?? []));
    }

    /// <summary>/proc/PID/status of the programs in sandboxes.</summary>
    private static string[] Servers() =>
    [
        .. ProcessTable.Read()
            .Where(process => process.Words[0].StartsWith(SandboxPaths.Programs, StringComparison.Ordinal))
            .Select(process => ProcessTable.Text($"/proc/{process.Id}/status"))
            .Where(status => status.Length > 0),
    ];

    private static string Webhook(string name, string resource, string url, string more = "") =>
        $$"""
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: {{name}} }
        webhooks:
        - name: a.example.com
          clientConfig: {url: "{{url}}"}
          rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [{{resource}}]}]
          sideEffects: None
          admissionReviewVersions: [v1]
          {{more}}
        """;

    private static string HelmRecord(string name, string status, string apiVersion, int revision = 1)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(Encoding.UTF8.GetBytes($$"""{"manifest": "---\n# Source: a\n---\napiVersion: {{apiVersion}}\nkind: PodDisruptionBudget\n"}"""));
        }

        return $$"""
            apiVersion: v1
            kind: Secret
            metadata:
              name: sh.helm.release.v1.{{name}}.v{{revision}}
              labels: {owner: helm, name: {{name}}, status: {{status}}, version: "{{revision}}"}
            stringData: {release: "{{Convert.ToBase64String(packed.ToArray())}}"}
            """;
    }
}
