using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Checking;

public sealed class CheckedObjectTests
{
    private const string Gitops = "managedFields: [{manager: gitops, operation: Apply, fieldsV1: {'f:data': {}}}]";

    [Theory]
    [InlineData("metadata: {uid: a, generation: 4}, status: {a: 1}", "metadata: {uid: b, generation: 1, labels: {}}", "Same")]
    [InlineData("data: {a: b}", null, "Missing!")]
    [InlineData("data: {a: b}", "metadata: {deletionTimestamp: now}, data: {a: b}", "Missing!")]
    [InlineData("data: {a: b}", "data: {a: c}", "Different! data.a")]
    [InlineData("data: {a: b}", "data: {a: b}, metadata: {labels: {added: x}}", "Different! metadata.labels.added")]
    [InlineData("ports: [{name: a, nodePort: 1}]", "ports: [{name: a, nodePort: 2}]", "Different ports[a].nodePort")]
    [InlineData("ports: [{name: a, port: 1}]", "ports: [{name: a, port: 2}]", "Different! ports[a].port")]
    [InlineData("env: [{name: a}, {name: b}]", "env: [{name: b}, {name: a}]", "Different! env")]
    [InlineData("metadata: {ownerReferences: [{name: o, uid: old}]}", "metadata: {ownerReferences: [{name: o, uid: new}]}", "Same")]
    [InlineData("metadata: {ownerReferences: [{name: o, uid: old}]}", "metadata: {ownerReferences: [{name: o, uid: old}]}", "Different! metadata.ownerReferences[o].uid")]
    [InlineData($"metadata: {{{Gitops}}}", $"metadata: {{{Gitops}}}", "Same")]
    [InlineData($"metadata: {{{Gitops}}}", "metadata: {managedFields: [{manager: other}]}", "Different! metadata.managedFields")]
    [InlineData("metadata: {}", "metadata: {managedFields: [{manager: daytwo-recover}]}", "Different! metadata.managedFields")]
    public void Object_that_was_created_fails_by_what_the_plan_had_not_announced(string saved, string? found, string expected) =>
        Assert.Equal(expected, Show(Check(Step(saved), RecoveryOutcome.Created, found)));

    [Fact]
    public void Object_that_somebody_else_created_first_is_judged_without_the_plan()
    {
        var found = Check(Step("ports: [{name: a, nodePort: 1}]"), RecoveryOutcome.Existed, "ports: [{name: a, nodePort: 2}]");

        Assert.Equal(("Different! ports[a].nodePort", "somebody else created it first"), (Show(found), found.Reason));
    }

    [Theory]
    [InlineData("Bound", "Same")]
    [InlineData("Pending", "Different! status.phase")]
    public void Claim_must_be_bound_to_the_volume_that_the_plan_promised(string phase, string expected) => Assert.Equal(
        expected,
        Show(Check(Step("spec: {volumeName: v}") with { PromisedVolume = "v" }, RecoveryOutcome.Created, $"spec: {{volumeName: v}}, status: {{phase: {phase}}}")));

    [Theory]
    [InlineData(null, "LeftOut")]
    [InlineData("metadata: {labels: {controller-revision-hash: new}}", "LeftOut")]
    [InlineData("metadata: {labels: {controller-revision-hash: old}}", "Same")]
    [InlineData("metadata: {labels: {controller-revision-hash: old, added: x}}", "Different! metadata.labels.added")]
    public void Pod_may_be_replaced_by_the_rollout_that_the_plan_announced_but_not_be_refused(string? found, string expected)
    {
        var step = Step("metadata: {labels: {controller-revision-hash: old}}") with { AwaitsRollout = true };
        var refusal = new RecoveryResult(step.Key, RecoveryOutcome.Refused, "forbidden");

        Assert.Equal(expected, Show(Check(step, RecoveryOutcome.Created, found)));
        Assert.Equal("Missing!", Show(CheckedObject.Of(step, refusal, null, new Dictionary<string, string>())));
    }

    [Fact]
    public void Values_of_a_secret_are_hidden_also_where_kubectl_repeats_them()
    {
        const string Applied = "kubectl.kubernetes.io/last-applied-configuration";

        var found = Check(
            Step($"data: {{a: old}}, metadata: {{annotations: {{{Applied}: old}}}}"),
            RecoveryOutcome.Created,
            $"data: {{a: new}}, metadata: {{annotations: {{{Applied}: new}}}}");

        Assert.Equal(["(hidden)", "(hidden)"], found.Fields.Select(field => (string)field.Change.Before!));
    }

    private static RecoveryStep Step(string saved)
    {
        var key = new ObjectKey("", "secrets", "shop", "a");
        return new RecoveryStep(key, RecoveryAction.Create, [])
        {
            Saved = new SavedObject(key, 7, Json(saved), null) { IsNew = false },
            Announced = [new Announcement("ports[*].nodePort", "it is taken")],
        };
    }

    private static CheckedObject Check(RecoveryStep step, RecoveryOutcome outcome, string? found) => CheckedObject.Of(
        step, new RecoveryResult(step.Key, outcome, null), found is null
            ? null
            : Json(found), new Dictionary<string, string> { ["old"] = "new" });

    private static JsonObject Json(string fields) =>
        (JsonObject)YamlReader.ReadAll($"{{apiVersion: v1, kind: Secret, {fields}}}", "test").Single();

    private static string Show(CheckedObject found) =>
        string.Join(' ', found.Fields.Select(field => field.Change.Path).Prepend($"{found.Verdict}{(found.IsFailure ? "!" : "")}"));
}
