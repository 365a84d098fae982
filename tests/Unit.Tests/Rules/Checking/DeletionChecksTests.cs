using Daytwo.Crds.Admission.Status;

namespace Daytwo.Unit.Tests.Rules.Checking;

public sealed class DeletionChecksTests
{
    private const string Update = "operations: [CREATE, UPDATE]";
    private const string Delete = "operations: [DELETE]";
    private const string Tags = "object.spec.template.spec.containers.all(c, !c.image.endsWith(':latest'))";
    private const string Finalizer = "removing a finalizer is an UPDATE";
    private const string Terminating = "keeps the namespace in Terminating";

    [Theory]
    [InlineData(Tags)]
    [InlineData("object.spec.replicas <= 5")]
    [InlineData("has(object.metadata.labels) && 'team' in object.metadata.labels")]
    [InlineData("request.operation == 'CREATE' && object.spec.replicas < 9 || object.spec.paused")]
    [InlineData("request.userInfo.username == 'admin'")]
    [InlineData("oldObject.spec.replicas < 3")]
    [InlineData("false")]
    [InlineData("object == oldObject")]
    [InlineData("object.metadata == oldObject.metadata")]
    [InlineData("has(object.metadata.finalizers)")]
    [InlineData("object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([])")]
    [InlineData("oldObject.metadata.finalizers.all(f, f in object.metadata.finalizers)")]
    [InlineData("'example.com/keep' in object.metadata.?finalizers.orValue([])")]
    public void Validation_that_keeps_finalizers_from_being_removed_is_warned_of(string validation) =>
        Warned(Update, validation, Finalizer);

    [Theory]
    [InlineData("has(object.metadata.deletionTimestamp) || " + Tags)]
    [InlineData("object.metadata.?deletionTimestamp.hasValue() || " + Tags)]
    [InlineData("'deletionTimestamp' in object.metadata || " + Tags)]
    [InlineData("request.operation != 'CREATE' || " + Tags)]
    [InlineData("request.operation == 'CREATE' ? " + Tags + " : true")]
    [InlineData("object.spec.replicas >= oldObject.spec.replicas")]
    [InlineData("object.spec.replicas <= oldObject.spec.replicas * 2")]
    [InlineData("object.?spec == oldObject.?spec || " + Tags)]
    [InlineData("object.metadata.labels['a'] == oldObject.metadata.labels['a']")]
    [InlineData("object != oldObject")]
    [InlineData("object.spec.template.spec.containers.all(c, c in oldObject.spec.template.spec.containers || c.image.contains(':'))")]
    [InlineData("oldObject == null || object.spec.selector == oldObject.spec.selector")]
    [InlineData(
        "object.spec.template.spec.containers.all(c, oldObject.spec.template.spec.containers.exists(o, o.name == c.name && o.image == c.image) || c.image.contains(':'))")]
    [InlineData("request.userInfo.username.startsWith('system:') || request.userInfo.username == 'admin'")]
    [InlineData("authorizer.group('').resource('pods').check('create').allowed()")]
    [InlineData("!has(object.metadata.finalizers) || object.metadata.finalizers.size() < 3")]
    public void Validation_that_lets_finalizers_go_is_not_warned_of(string validation) => Quiet(Update, validation);

    [Theory]
    [InlineData("request.operation != 'UPDATE' || object.?spec != oldObject.?spec")]
    [InlineData("!has(object.metadata.deletionTimestamp)")]
    [InlineData("oldObject == null || object.spec.template != oldObject.spec.template || object.spec.replicas != oldObject.spec.replicas")]
    [InlineData("!request.userInfo.groups.exists(g, g == 'system:serviceaccounts:kube-system')")]
    public void Condition_that_leaves_removing_finalizers_out_is_understood(string condition) =>
        Quiet(Update, Tags, $"matchConditions: [{{name: a, expression: \"{condition}\"}}]");

    [Theory]
    [InlineData("object.metadata.labels.team == 'a'", "mode: Enforce", true)]
    [InlineData("object.metadata.annotations['example.com/team'] == 'a'", "mode: Enforce", true)]
    [InlineData("object.metadata.labels.team == 'a'", "mode: Warn", false)]
    [InlineData("object.metadata.labels.team == 'a'", "failurePolicy: Ignore", false)]
    [InlineData("object.metadata.?labels[?'team'].orValue('') == 'a'", "mode: Enforce", false)]
    [InlineData("'team' in object.metadata.labels && object.metadata.labels.team == 'a'", "mode: Enforce", false)]
    public void Condition_that_fails_for_objects_without_a_label_is_warned_of(string condition, string rest, bool warned)
    {
        var findings = TestFiles
            .Render(Rule(Deployments + Update, "true", $"matchConditions: [{{name: a, expression: \"{condition}\"}}]", rest))
            .Findings;
        Assert.Equal(
            warned, findings.Any(finding => finding is { Level: FindingLevel.Warning, Field: "spec.match.matchConditions[0].expression" }));
    }

    [Theory]
    [InlineData("jsonPatch", "[JSONPatch{op: 'add', path: '/metadata/finalizers', value: ['example.com/keep']}]", true)]
    [InlineData(
        "jsonPatch",
        "'a/b' in object.metadata.?finalizers.orValue([]) ? [] : [JSONPatch{op: 'add', path: '/metadata/finalizers/-', value: 'a/b'}]",
        true)]
    [InlineData(
        "jsonPatch",
        "has(object.metadata.deletionTimestamp) ? [] : [JSONPatch{op: 'add', path: '/metadata/finalizers', value: ['a/b']}]",
        false)]
    [InlineData("jsonPatch", "[JSONPatch{op: 'remove', path: '/metadata/finalizers'}]", false)]
    [InlineData("applyConfiguration", "Object{metadata: Object.metadata{finalizers: ['a/b']}}", true)]
    public void Mutation_that_adds_finalizers_back_is_warned_of(string kind, string expression, bool warned)
    {
        var findings = TestFiles
            .Render(Rule(Deployments + Update, "true", "", $"mutations: [{{{kind}: {{expression: \"{expression}\"}}}}]"))
            .Findings;
        Assert.Equal(warned, findings.Any(finding => finding is { Level: FindingLevel.Warning, Field: "spec.mutations[0]" }));
    }

    [Fact]
    public void Variables_are_followed()
    {
        const string variables =
            "variables: [{name: old, expression: 'oldObject == null ? null : oldObject.spec'}, {name: same, expression: variables.old == object.spec}, {name: ok, expression: \""
            + Tags
            + "\"}]";
        Quiet(Update, "variables.same || variables.ok", rest: variables);
        Warned(Update, "variables.ok", Finalizer, variables);
        Warned(Update, "object.spec.replicas in variables.allowed", Finalizer, "params: {values: [{name: allowed, value: [1, 2]}]}");
    }

    [Theory]
    [InlineData("operations: [CREATE]", "mode: Enforce")]
    [InlineData(Update, "mode: Warn")]
    [InlineData(Update, "mode: Audit")]
    public void Rule_that_refuses_no_update_is_not_warned_of(string operations, string mode) => Quiet(operations, Tags, rest: mode);

    [Theory]
    [InlineData("!('keep' in oldObject.metadata.?labels.orValue({}))", Terminating)]
    [InlineData("request.userInfo.groups.exists(g, g == 'admins')", Terminating)]
    [InlineData("object.metadata.name != 'db'", "fails on every DELETE, where object is null")]
    [InlineData("!has(object.metadata.labels)", "fails on every DELETE, where object is null")]
    public void Validation_that_keeps_objects_or_namespaces_from_being_deleted_is_warned_of(string validation, string says) =>
        Warned(Delete, validation, says);

    [Theory]
    [InlineData("object == null || object.metadata.name != 'db'")]
    [InlineData(
        "request.userInfo.username == 'system:serviceaccount:kube-system:namespace-controller' || !('keep' in oldObject.metadata.labels)")]
    [InlineData("has(namespaceObject.metadata.deletionTimestamp) || !('keep' in oldObject.metadata.labels)")]
    public void Validation_that_lets_namespaces_be_deleted_is_not_warned_of(string validation) => Quiet(Delete, validation);

    [Fact]
    public void Protecting_namespaces_themselves_is_not_warned_of() =>
        Assert.Empty(
            TestFiles
                .Render(
                    Rule(
                        "apiGroups: [''], resources: [namespaces], " + Delete,
                        "!('keep' in oldObject.metadata.?labels.orValue({}))",
                        "",
                        ""))
                .Findings);

    [Theory]
    [InlineData("{name: limits}", Update, true)]
    [InlineData("{name: limits}", Delete, true)]
    [InlineData("{name: limits, parameterNotFoundAction: Allow}", Update, false)]
    [InlineData("{name: limits, namespace: policies}", Update, false)]
    [InlineData("{name: limits}", "operations: [CREATE]", false)]
    public void Parameters_that_are_deleted_with_their_namespace_are_warned_of(string configMap, string operations, bool warned)
    {
        var findings = TestFiles.Render(Rule(Deployments + operations, "true", "", $"params: {{configMap: {configMap}}}")).Findings;
        Assert.Equal(
            warned,
            findings.Any(finding => finding is { Level: FindingLevel.Warning, Field: "spec.params.configMap.parameterNotFoundAction" }));
    }

    private const string Deployments = "apiGroups: [apps], resources: [deployments, deployments/scale], ";

    private static void Warned(string operations, string validation, string says, string rest = "")
    {
        var finding = Assert.Single(TestFiles.Render(Rule(Deployments + operations, validation, "", rest)).Findings);
        Assert.Equal((FindingLevel.Warning, "spec.validations[0].expression"), (finding.Level, finding.Field));
        Assert.Contains(says, finding.Message, StringComparison.Ordinal);
    }

    private static void Quiet(string operations, string validation, string match = "", string rest = "") =>
        Assert.Empty(TestFiles.Render(Rule(Deployments + operations, validation, match, rest)).Findings);

    private static string Rule(string resources, string validation, string match, string rest) =>
        $"{{apiVersion: daytwo.dev/v1alpha1, kind: AdmissionRule, metadata: {{name: r}}, spec: {{match: {{resourceRules: [{{apiVersions: [v1], {resources}}}], {match}}}, validations: [{{expression: \"{validation}\", message: m}}], {rest}}}}}\n";
}
