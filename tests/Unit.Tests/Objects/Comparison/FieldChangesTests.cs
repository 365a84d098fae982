using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Objects.Comparison;

namespace Daytwo.Unit.Tests.Objects.Comparison;

public sealed class FieldChangesTests
{
    [Theory]
    [InlineData("{spec: {replicas: 1}}", "{spec: {replicas: 2}}", "spec.replicas: 1 > 2")]
    [InlineData(
        "{spec: {containers: [{name: a, image: x}, {name: b}]}}",
        "{spec: {containers: [{name: b}, {name: a, image: z}]}}",
        "spec.containers[a].image: \"x\" > \"z\", spec.containers: \"in the order a, b\" > \"in the order b, a\"")]
    [InlineData("{spec: {args: [a, b]}}", "{spec: {args: [a, c]}}", "spec.args[1]: \"b\" > \"c\"")]
    [InlineData("{spec: {args: [a]}}", "{spec: {args: [a, c]}}", "spec.args: [\"a\"] > [\"a\",\"c\"]")]
    [InlineData("{metadata: {}}", "{metadata: {labels: {app.io/a: b}}}", "metadata.labels[app.io/a]:  > \"b\"")]
    [InlineData("{metadata: {resourceVersion: '1', uid: a, managedFields: []}}", "{metadata: {resourceVersion: '2', uid: b}}", "")]
    [InlineData("{status: {a: 1}}", "{status: {a: 2}}", "")]
    public void Changed_fields_have_their_path(string before, string after, string expected) =>
        Assert.Equal(expected, Changes(before, after));

    [Fact]
    public void Values_of_secrets_stay_hidden_wherever_they_are()
    {
        const string applied = "metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: hunter2}}";
        Assert.Equal(
            "data.a: \"(hidden)\" > \"(hidden)\", data.b:  > \"(hidden)\"",
            Changes("{kind: Secret, data: {a: aHVudGVyMg==}}", $"{{kind: Secret, data: {{a: aHVudGVyMw==, b: aHVudGVyNA==}}, {applied}}}"));
        Assert.Equal("data.a:  > \"(hidden)\"", Changes("{kind: Secret}", $"{{kind: Secret, data: {{a: aHVudGVyMw==}}, {applied}}}"));
    }

    [Theory]
    [InlineData("{kind: Secret}", "")]
    [InlineData("{kind: Secret, metadata: {name: a}}", "")]
    [InlineData("{kind: Secret, metadata: {annotations: {kapp.k14s.io/original: hunter1}}}", "\"(hidden)\"")]
    public void Annotations_of_secrets_show_only_their_names(string before, string shownBefore) => Assert.EndsWith(
        $"metadata.annotations[kapp.k14s.io/original]: {shownBefore} > \"(hidden)\"",
        Changes(before, "{kind: Secret, metadata: {annotations: {kapp.k14s.io/original: hunter2}}}"),
        StringComparison.Ordinal);

    private static string Changes(string before, string after) => string.Join(
        ", ",
        FieldChanges.Between(Json(before), Json(after), withStatus: false)
            .Select(change => $"{change.Path}: {change.Before?.ToJsonString()} > {change.After?.ToJsonString()}"));

    private static JsonObject Json(string yaml) => (JsonObject)YamlReader.ReadAll(yaml, "test").Single();
}
