using Daytwo.Crds.Admission.Status;

namespace Daytwo.Unit.Tests.Rules.Checking;

/// <summary>Each refusal here is one that kube-apiserver gives.</summary>
public sealed class MutationChecksTests
{
    private const string Create = "operations: [CREATE]";
    private const string Both = "operations: [CREATE, UPDATE]";
    private const string Deployments = "apiGroups: [apps], resources: [deployments], ";
    private const string Pods = "apiGroups: [''], resources: [pods], ";
    private const string PodSpec = "Object.spec.template.spec";

    [Theory]
    [InlineData(
        "op: 'add', path: '/metadata/annotations/example.com/owner', value: 'lab'",
        "escape it with jsonpatch.escapeKey('example.com/owner'), or write ~1")]
    [InlineData("op: 'add', path: '/metadata/labels/' + 'example.com/owner', value: 'lab'", "example.com/owner")]
    [InlineData("op: 'add', path: '/metadata/labels/' + variables.key, value: 'lab'", "jsonpatch.escapeKey('a.b/c')")]
    [InlineData("op: 'add', path: '/metadata/labels/example.com/' + object.metadata.name, value: 'lab'", "example.com/…")]
    [InlineData("op: 'add', path: '/spec/template/spec/nodeSelector/kubernetes.io/arch', value: 'arm64'", "kubernetes.io/arch")]
    [InlineData("op: 'add', path: '/spec/template/spec/containers/0/resources/limits/nvidia.com/gpu', value: 1", "nvidia.com/gpu")]
    [InlineData("op: 'set', path: '/spec/replicas', value: 1", "unknown op 'set'")]
    [InlineData("op: 'add', path: 'spec/replicas', value: 1", "does not begin with a slash")]
    [InlineData("op: 'add', path: '.spec.replicas', value: 1", "does not begin with a slash")]
    [InlineData("op: 'add', path: jsonpatch.escapeKey('/spec/replicas'), value: 1", "does not begin with a slash")]
    [InlineData("op: 'move', path: '/spec/replicas'", "needs from")]
    [InlineData("op: 'add', path: '/spec/replica', value: 1", "write 'replicas'")]
    [InlineData("op: 'add', path: '/spec/containers/0/image', value: 'a:1'", "write spec.template.spec.containers")]
    [InlineData("op: 'add', path: '/spec/template/spec/containers/web/image', value: 'a:1'", "'web' is not an index")]
    [InlineData("op: 'add', path: '/spec/replicas', value: '3'", "replicas does not accept string")]
    [InlineData("op: 'replace', path: '/spec/paused', value: 'true'", "paused does not accept string")]
    [InlineData("op: 'replace', path: '/spec/template/metadata/labels/a', value: true", "a does not accept bool")]
    [InlineData("op: 'add', path: '/spec/template/metadata/labels', value: {'a': 1}", "labels does not accept int")]
    [InlineData("op: 'add', path: '/metadata.labels', value: {'a': 'b'}", "write metadata/labels")]
    [InlineData("op: 'replace', path: '/metadata/namespace', value: 'a'", "refuses every change of metadata.namespace")]
    [InlineData("op: 'replace', path: '/kind', value: 'Pod'", "refuses every change of kind")]
    [InlineData("op: 'add', path: '/metadata/uid', value: 'a'", "has no effect")]
    [InlineData("op: 'add', path: '/status/replicas', value: 1", "match deployments/status")]
    public void Json_patch_that_the_api_refuses_or_ignores_is_warned_of(string patch, string says) =>
        Warned(Deployments + Create, $"jsonPatch: {{expression: \"[JSONPatch{{{patch}}}]\"}}", "jsonPatch", says);

    [Theory]
    [InlineData("[JSONPatch{op: 'add', path: '/spec/replicas', value: object.spec.replicas + 1}]")]
    [InlineData("[JSONPatch{op: 'add', path: '/spec/template/metadata/labels/example.com~1owner', value: 'a'}]")]
    [InlineData(
        "['a.b/c', 'd'].map(k, JSONPatch{op: 'add', path: '/spec/template/metadata/labels/' + jsonpatch.escapeKey(k), value: 'a'})")]
    [InlineData("[JSONPatch{op: 'add', path: '/spec/template/metadata/labels/' + variables.key.replace('/', '~1'), value: 'a'}]")]
    [InlineData(
        "lists.range(2).map(i, JSONPatch{op: 'add', path: '/spec/template/spec/containers/' + string(i) + '/image', value: 'a:1'})")]
    [InlineData("[JSONPatch{op: 'add', path: '/spec/template/spec/containers/0/resources/limits', value: {'cpu': '1'}}]")]
    [InlineData("[JSONPatch{op: 'add', path: '/spec/fieldOfALaterVersion', value: 1}]")]
    [InlineData("has(object.metadata.annotations) ? [JSONPatch{op: 'add', path: '/metadata/annotations/a', value: 'b'}] : []")]
    [InlineData(
        "[JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}, JSONPatch{op: 'add', path: '/metadata/annotations/a', value: 'b'}]")]
    public void Json_patch_that_can_be_applied_is_not_warned_of(string expression) =>
        Quiet(Deployments + Create, $"jsonPatch: {{expression: \"{expression}\"}}");

    [Theory]
    [InlineData("{containers: [" + PodSpec + ".containers{name: 'a', args: ['-v']}]}", "spec.template.spec.containers.args is atomic")]
    [InlineData(
        "{containers: object.spec.template.spec.containers.map(c, " + PodSpec + ".containers{name: c.name, command: ['a']})}",
        "containers.command is atomic")]
    [InlineData("{nodeSelector: {'disk': 'ssd'}}", "nodeSelector is atomic")]
    [InlineData("{tolerations: [" + PodSpec + ".tolerations{key: 'a'}]}", "tolerations is atomic")]
    [InlineData("{imagePullSecrets: [" + PodSpec + ".imagePullSecrets{name: 'a'}]}", "imagePullSecrets is atomic")]
    [InlineData("{containers: [" + PodSpec + ".containers{image: 'a:1'}]}", "identified by their name")]
    [InlineData("{hostnetwork: true}", "write 'hostNetwork'")]
    [InlineData("{hostNetwork: 'true'}", "does not accept string")]
    public void Apply_configuration_that_the_api_refuses_is_warned_of(string podSpec, string says) =>
        Warned(
            Deployments + Create,
            $"applyConfiguration: {{expression: \"Object{{spec: Object.spec{{template: Object.spec.template{{spec: {PodSpec}{podSpec}}}}}}}\"}}",
            "applyConfiguration",
            says);

    [Theory]
    [InlineData("Object{metadata: Object.spec{}}", "write Object.metadata{…}")]
    [InlineData(
        "Object{spec: Object.spec{template: Object.spec.template{metadata: Object.metadata{labels: {'a': 'b'}}}}}",
        "write Object.spec.template.metadata{…}")]
    [InlineData(
        "Object{spec: Object.spec{template: Object.spec.template{spec: " + PodSpec + "{containers: [Object.spec.containers{name: 'a'}]}}}}",
        "write " + PodSpec + ".containers{…}")]
    public void Object_of_another_field_is_warned_of(string expression, string says) =>
        Warned(Deployments + Create, $"applyConfiguration: {{expression: \"{expression}\"}}", "applyConfiguration", says);

    [Theory]
    [InlineData("Object{metadata: Object.metadata{labels: {'example.com/a': 'b'}}, spec: Object.spec{replicas: 3}}")]
    [InlineData(
        "Object{spec: Object.spec{template: Object.spec.template{spec: "
            + PodSpec
            + "{containers: ["
            + PodSpec
            + ".containers{name: 'a', env: ["
            + PodSpec
            + ".containers.env{name: 'A', value: 'b'}]}]}}}}")]
    public void Apply_configuration_that_can_be_applied_is_not_warned_of(string expression) =>
        Quiet(Deployments + Create, $"applyConfiguration: {{expression: \"{expression}\"}}");

    [Theory]
    [InlineData(Pods, "[JSONPatch{op: 'add', path: '/spec/priorityClassName', value: 'a'}]", true)]
    [InlineData(Pods, "request.operation == 'CREATE' ? [JSONPatch{op: 'add', path: '/spec/priorityClassName', value: 'a'}] : []", false)]
    [InlineData(Pods, "[JSONPatch{op: 'replace', path: '/spec/containers/0/image', value: 'a:1'}]", false)]
    [InlineData(Deployments, "[JSONPatch{op: 'add', path: '/spec/selector/matchLabels/a', value: 'b'}]", true)]
    [InlineData(Deployments, "[JSONPatch{op: 'add', path: '/spec/template/spec/priorityClassName', value: 'b'}]", false)]
    public void Change_of_what_cannot_change_after_creation_is_warned_of_where_updates_are_matched(
        string resources, string expression, bool warned)
    {
        var mutation = $"jsonPatch: {{expression: \"{expression}\"}}";
        Quiet(resources + Create, mutation);
        if (warned)
        {
            Warned(resources + Both, mutation, "jsonPatch", "cannot change after creation");
        }
        else
        {
            Quiet(resources + Both, mutation);
        }
    }

    [Theory]
    [InlineData("{op: 'add', path: '/metadata/annotations/a', value: 'b'}", "has(object.metadata.annotations) ? []")]
    [InlineData("{op: 'remove', path: '/metadata/labels/a'}", "objects without labels are refused")]
    [InlineData(
        "{op: 'add', path: '/spec/template/spec/containers/0/resources/limits/memory', value: '1Gi'}",
        "objects without limits are refused")]
    [InlineData(
        "{op: 'add', path: '/spec/template/spec/containers/0/securityContext/privileged', value: false}",
        "add /spec/template/spec/containers/0/securityContext first")]
    [InlineData(
        "{op: 'add', path: '/spec/template/spec/nodeSelector/disk', value: 'ssd'}", "has(object.spec.template.spec.nodeSelector) ? []")]
    public void Key_of_a_map_that_objects_may_lack_is_warned_of(string patch, string says)
    {
        var finding = Assert.Single(
            TestFiles.Render(Rule(Deployments + Create, $"jsonPatch: {{expression: \"[JSONPatch{patch}]\"}}")).Findings);
        Assert.Equal((FindingLevel.Warning, "spec.mutations[0].jsonPatch"), (finding.Level, finding.Field));
        Assert.Contains(says, finding.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "has(object.metadata.labels) ? [JSONPatch{op: 'remove', path: '/metadata/labels/team'}] : []", "remove it only where it exists")]
    [InlineData(
        "has(object.metadata.annotations) ? [JSONPatch{op: 'replace', path: '/metadata/annotations/' + jsonpatch.escapeKey('example.com/a'), value: 'd'}] : []",
        "use op add")]
    [InlineData("'team' in object.metadata.?labels.orValue({}) ? [JSONPatch{op: 'remove', path: '/metadata/labels/team'}] : []", null)]
    [InlineData("has(object.metadata.labels.team) ? [JSONPatch{op: 'replace', path: '/metadata/labels/team', value: 'a'}] : []", null)]
    public void Key_that_a_patch_removes_or_replaces_unchecked_is_warned_of(string expression, string? says)
    {
        var findings = TestFiles.Render(Rule(Deployments + Create, $"jsonPatch: {{expression: \"{expression}\"}}")).Findings;
        Assert.Equal(says is not null, findings.Count > 0);
        Assert.All(findings, finding => Assert.Contains(says!, finding.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void Item_appended_to_a_list_that_objects_may_lack_is_warned_of() =>
        Assert.Contains(
            TestFiles
                .Render(
                    Rule(
                        Deployments + Create,
                        "jsonPatch: {expression: \"[JSONPatch{op: 'add', path: '/metadata/finalizers/-', value: 'a/b'}]\"}"))
                .Findings,
            finding =>
                finding.Message!.Contains("[JSONPatch{op: 'add', path: '/metadata/finalizers', value: []}]", StringComparison.Ordinal));

    [Fact]
    public void Key_by_which_an_item_is_found_counts_as_no_change() =>
        Warned(
            Pods + Both,
            "applyConfiguration: {expression: \"Object{spec: Object.spec{containers: object.spec.containers.map(c, Object.spec.containers{name: c.name, imagePullPolicy: 'Always'})}}\"}",
            "applyConfiguration",
            "spec.containers.imagePullPolicy of pods cannot change after creation");

    private static void Warned(string match, string mutation, string member, string says)
    {
        var finding = Assert.Single(TestFiles.Render(Rule(match, mutation)).Findings);
        Assert.Equal((FindingLevel.Warning, $"spec.mutations[0].{member}.expression"), (finding.Level, finding.Field));
        Assert.Contains(says, finding.Message, StringComparison.Ordinal);
    }

    private static void Quiet(string match, string mutation) => Assert.Empty(TestFiles.Render(Rule(match, mutation)).Findings);

    private static string Rule(string match, string mutation) =>
        $"{{apiVersion: daytwo.dev/v1alpha1, kind: AdmissionRule, metadata: {{name: r}}, spec: {{match: {{resourceRules: [{{apiVersions: [v1], {match}}}]}}, variables: [{{name: key, expression: \"'a.b/c'\"}}], mutations: [{{{mutation}}}]}}}}\n";
}
