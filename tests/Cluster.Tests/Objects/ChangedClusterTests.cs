using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Objects.RoundTrips;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Objects;

/// <summary>Recoveries into a cluster that has other defaults or kinds than when the objects were stored.</summary>
public sealed class ChangedClusterTests(PlainTripCluster cluster) : IClassFixture<PlainTripCluster>
{
    private const string AnyFields = "schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";

    private string _ns = "";

    private Kubectl Kubectl => cluster.Kubectl;

    [Fact]
    public async Task Defaults_that_came_since_refuse_nothing_and_are_no_difference()
    {
        const string Sized = "name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}";
        const string Claim = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";
        await Begin("defaults");
        await Define("Tank", $"versions: [{{{Sized}}}}}}}}}]");
        await Apply(
            "{apiVersion: defaults.example.com/v1, kind: Tank, metadata: {name: water}, size: 1}",
            "{apiVersion: v1, kind: Pod, metadata: {name: debug}, spec: {containers: [{name: c, image: old}]}}",
            "{apiVersion: v1, kind: PersistentVolume, metadata: {name: plain}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /none}}}",
            $"{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: data}}, spec: {{{Claim}, volumeName: plain}}}}");
        await Kubectl.Succeeds("wait", "pvc/data", "-n", _ns, "--for=jsonpath={.status.phase}=Bound");
        await cluster.Store("snapshots");
        await Define("Tank", $"versions: [{{{Sized}, lid: {{type: string, default: closed}}}}}}}}}}]");
        await Apply(
            "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 100, globalDefault: true}",
            "{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: example.com/disk, "
            + "metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}");
        await Eventually.True(async () => await Field("tank/water", ".lid") == "closed");

        var diff = await cluster.Backup("diff", "-n", _ns, "--backup", "snapshots");
        await Kubectl.Succeeds("delete", "tank/water", "pod/debug", "pvc/data", "-n", _ns);
        var ran = await Recover($"namespace/{_ns}", "-o", "json");

        Assert.Contains("No differences.", diff.Good(), StringComparison.Ordinal);
        var rows = JsonNode.Parse(ran.Good())!["objects"]!.AsArray().Where(row => (string)row!["action"]! == "Create");
        Assert.Equal(["data Same", "debug Same", "water Same"], rows.Select(row => $"{row!["name"]} {row["result"]}"));
        Assert.Equal(("100", ""), (await Field("pod/debug", ".spec.priority"), await Field("pvc/data", ".spec.storageClassName")));
    }

    [Fact]
    public async Task Field_that_the_API_had_stopped_showing_is_no_difference()
    {
        const string Sized = "name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}";
        await Begin("pruned");
        await Define("Tank", $"versions: [{{{Sized}, lid: {{type: string}}}}}}}}}}]");
        await Apply("{apiVersion: pruned.example.com/v1, kind: Tank, metadata: {name: water}, size: 1, lid: open}");
        await Define("Tank", $"versions: [{{{Sized}}}}}}}}}]");
        await Eventually.True(async () => await Field("tanks.pruned.example.com/water", ".lid") == "");
        await cluster.Store("snapshots");

        var diff = await cluster.Backup("diff", "-n", _ns, "--backup", "snapshots");
        await Kubectl.Succeeds("delete", "crd/tanks.pruned.example.com");
        var ran = await Recover("crd/tanks.pruned.example.com");
        await Kubectl.Succeeds("delete", "crd/tanks.pruned.example.com");

        Assert.Contains("No differences.", diff.Good(), StringComparison.Ordinal);
        Assert.Contains("2 objects recovered.", ran.Good(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Object_that_a_policy_refuses_until_its_parameters_are_back_is_tried_again()
    {
        const string Admission = "apiVersion: admissionregistration.k8s.io/v1, metadata: {name: limits}";
        await Begin("ruled");
        await Kubectl.Succeeds("create", "configmap", "limits", "-n", _ns);
        await Kubectl.Succeeds("create", "serviceaccount", "web", "-n", _ns);
        await Apply(
            $"{{{Admission}, kind: ValidatingAdmissionPolicy, spec: {{paramKind: {{apiVersion: v1, kind: ConfigMap}}, validations: [{{expression: 'true'}}], "
            + "matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [serviceaccounts]}]}}}",
            $"{{{Admission}, kind: ValidatingAdmissionPolicyBinding, spec: {{policyName: limits, validationActions: [Deny], "
            + "paramRef: {name: limits, parameterNotFoundAction: Deny}, matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ruled}}}}}");
        await cluster.Store("snapshots");
        await Kubectl.Succeeds("delete", "configmap/limits", "serviceaccount/web", "-n", _ns);
        await Eventually.True(async () => (await Kubectl.Run("create", "serviceaccount", "probe", "--dry-run=server", "-n", _ns)).Code != 0);

        (await Recover($"namespace/{_ns}")).Good();

        Assert.Equal("web", await Field("serviceaccount/web", ".metadata.name"));
    }

    [Fact]
    public async Task Kind_whose_conversion_webhook_is_down_stops_no_other()
    {
        await Begin("converted");
        await Define("Machine", $"versions: [{{name: v1, served: true, storage: true, {AnyFields}}}]");
        await Apply("{apiVersion: converted.example.com/v1, kind: Machine, metadata: {name: old}}");
        await Kubectl.Succeeds("create", "deployment", "converter", "--image=converter", "-n", _ns);
        await cluster.Store("snapshots");
        await Define(
            "Machine",
            $"versions: [{{name: v1, served: false, storage: false, {AnyFields}}}, {{name: v2, served: true, storage: true, {AnyFields}}}], "
            + $"conversion: {{strategy: Webhook, webhook: {{conversionReviewVersions: [v1], clientConfig: {{service: {{name: gone, namespace: {_ns}}}}}}}}}");
        await Eventually.True(async () => (await Kubectl.Run("get", "--raw", $"/apis/{_ns}.example.com/v2/namespaces/{_ns}/machines/old"))
            .Error.Contains("conversion webhook", StringComparison.Ordinal));
        await Kubectl.Succeeds("delete", "deployment/converter", "-n", _ns);

        var diff = await cluster.Backup("diff", "-n", _ns, "--backup", "snapshots");
        var ran = await Recover($"namespace/{_ns}");

        Assert.Contains("- deployments.apps/converter", diff.Good(), StringComparison.Ordinal);
        Assert.Contains("machines.converted.example.com are not compared", diff.Error, StringComparison.Ordinal);
        Assert.Equal("converter", await Field("deployment/converter", ".metadata.name"));
        Assert.Equal(1, ran.Code);
        Assert.Contains("1 could not be checked: machines.converted.example.com/old.", ran.Output, StringComparison.Ordinal);
        await Kubectl.Succeeds("patch", "crd/machines.converted.example.com", "--type=json", "-p", """[{"op": "remove", "path": "/spec/conversion"}]""");
    }

    [Fact]
    public async Task Resource_that_is_called_release_keeps_the_word()
    {
        const string OfHelm = "annotations: {meta.helm.sh/release-name: spring, meta.helm.sh/release-namespace: word}";
        await Begin("word");
        await Define("Release", $"versions: [{{name: v1, served: true, storage: true, {AnyFields}}}]");
        await Apply(
            "{apiVersion: word.example.com/v1, kind: Release, metadata: {name: spring}}",
            $"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: notes, {OfHelm}}}}}");
        await cluster.Store("snapshots");
        await Kubectl.Succeeds("delete", "release/spring", "configmap/notes", "-n", _ns);

        var ofResource = (await Recover("release/spring", "-n", _ns)).Good();
        var ofHelm = (await Recover("release.helm.sh/spring", "-n", _ns)).Good();

        Assert.Equal(["releases.word.example.com/spring: created"], Created(ofResource));
        Assert.Equal(["configmaps/notes: created"], Created(ofHelm));

        static IEnumerable<string> Created(string output) => output.Split('\n').Where(line => line.EndsWith(": created", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_a_finalizer_deleted_without_owning_it_is_named_and_loses_no_state_silently()
    {
        await Begin("finalized");
        await Define("Site", $"versions: [{{name: v1, served: true, storage: true, {AnyFields}}}]");
        await Apply("{apiVersion: finalized.example.com/v1, kind: Site, metadata: {name: shop, finalizers: [example.com/teardown]}}");
        await Kubectl.Succeeds("create", "deployment", "db", "--image=db", "--replicas=2", "-n", _ns);
        await Kubectl.Succeeds("delete", "site/shop", "--wait=false", "-n", _ns);
        await Kubectl.Succeeds("scale", "deployment/db", "--replicas=0", "-n", _ns);
        await Kubectl.Succeeds("create", "configmap", "unrelated", "-n", _ns);
        await Kubectl.Succeeds("delete", "deployment/db", "configmap/unrelated", "-n", _ns);
        await Kubectl.Succeeds("patch", "site/shop", "--type=merge", "-p", """{"metadata": {"finalizers": null}}""", "-n", _ns);
        await cluster.Store("snapshots");

        var ofSite = (await Recover("site/shop", "-n", _ns)).Good();
        var ofOthers = (await Recover("deployment/db", "configmap/unrelated", "-n", _ns)).Good();

        Assert.Contains("gone too, but not selected: configmaps/unrelated, deployments.apps/db.", ofSite, StringComparison.Ordinal);
        Assert.Contains("it is as before its teardown changed spec.replicas; --at ", ofOthers, StringComparison.Ordinal);
        Assert.Equal(("2", "unrelated"), (await Field("deployment/db", ".spec.replicas"), await Field("cm/unrelated", ".metadata.name")));
    }

    private async Task Begin(string ns)
    {
        _ns = ns;
        await cluster.Start();
        await Kubectl.Succeeds("create", "namespace", ns);
        await Kubectl.Succeeds("wait", "--for=create", "serviceaccount/default", "-n", ns);
    }

    private async Task Define(string kind, string rest)
    {
        var (plural, group) = (kind.ToLowerInvariant() + "s", $"{_ns}.example.com");
        await cluster.Apply(
            $"{{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {{name: {plural}.{group}}}, "
            + $"spec: {{group: {group}, scope: Namespaced, names: {{kind: {kind}, plural: {plural}}}, {rest}}}}}");
        await Kubectl.Succeeds("wait", "--for=condition=Established", $"crd/{plural}.{group}");
    }

    private async Task Apply(params string[] objects) =>
        Assert.Equal("", (await cluster.Send("apply", "# YAML\n" + string.Join("\n---\n", objects), "-n", _ns)).Error);

    private Task<ProcessResult> Recover(params string[] words) => cluster.Backup(["recover", .. words, "--backup", "snapshots", "--yes"]);

    private Task<string> Field(string name, string path) => Kubectl.Succeeds("get", name, "-n", _ns, "-o", $"jsonpath={{{path}}}");
}
