using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Cli.Demo;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Rules;

/// <summary>Names of fields, checked without a cluster.</summary>
public sealed class RulesExplainTests
{
    private const string Both = "pods, deployments";

    private const string Widgets = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Widget, plural: widgets}
          versions:
            - name: v1
              served: true
              storage: true
              subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
                        odd-name: {type: string}
                        parts: {type: object, additionalProperties: {type: object, properties: {colour: {type: string}}}}
                        values: {type: object, x-kubernetes-preserve-unknown-fields: true}
        """;

    [Theory]
    [InlineData("deployments", "object.spec.templte.spec.hostPID", "'templte' in deployments (apps/v1); did you mean 'template'?")]
    [InlineData("deployments", "!has(object.spec.hostPID)", "mean 'template.spec.hostPID'?")]
    [InlineData("deployments", "oldObject.?spec.?pausd.orValue(false)", "mean 'paused'?")]
    [InlineData("deployments", "dyn(object)['spce'].paused", "mean 'spec'?")]
    [InlineData("deployments", "'pausd' in object.spec", "mean 'paused'?")]
    [InlineData("pods", "object.spec.containers.filter(c, c.tty).map(c, c.resources).all(r, has(r.limts))", "mean 'limits'?")]
    [InlineData("pods", "object.spec.containers.all(i, c, c.imag != '')", "mean 'image'?")]
    [InlineData("pods", "object.spec.containers.sortBy(c, c.name)[0].imag != ''", "mean 'image'?")]
    [InlineData("pods", "object.spec.containers.map(c, c.ports).flatten().all(p, p.hostport == 0)", "mean 'hostPort'?")]
    [InlineData("pods", "object.spec.?securityContext.optMap(s, s.runAsUsr).hasValue()", "mean 'runAsUser'?")]
    [InlineData("pods", "object.spec.containers.image != ''", "it is a list")]
    [InlineData("pods", "params.dta.x == ''", "mean 'data'?")]
    [InlineData("pods", "request.userInfo.usrname == ''", "mean 'username'?")]
    [InlineData("pods", "has(namespaceObject.metadata.lables)", "mean 'labels'?")]
    [InlineData("pods/exec", "object.comand == []", "mean 'command'?")]
    [InlineData("pods/eviction", "has(object.deleteOption)", "mean 'deleteOptions'?")]
    [InlineData("deployments/scale", "object.spec.paused", "it has replicas.")]
    [InlineData("widgets", "object.spec.parts.all(k, object.spec.parts[k].color != '')", "mean 'colour'?")]
    [InlineData("widgets", "object.spec.odd__dash__name != ''", "write ['odd-name']")]
    [InlineData("widgets/scale", "object.spec.replica > 0", "mean 'replicas'?")]
    [InlineData("'*'", "has(object.metadata.lables)", "mean 'labels'?")]
    [InlineData(Both, "object.spec.replicas < 5", "in pods (v1), although it has in deployments (apps/v1); guard it")]
    [InlineData(Both, "object.kind == 'Pod' || has(object.spec.containers)", "mean 'template.spec.containers'?")]
    [InlineData(Both, "(has(object.spec.template) ? object.spec.template.spec : object.spec).hostPid", "mean 'hostPID'?")]
    public async Task Field_that_does_not_exist_is_a_warning_with_advice(string resources, string expression, string advice)
    {
        var finding = Assert.Single(Mistakes(await Explain(resources, Validation(expression))));

        Assert.Equal(("Warning", "spec.validations[0].expression"), ((string?)finding["level"], (string?)finding["field"]));
        Assert.Contains(advice, (string?)finding["message"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Both, "object.kind != 'Deployment' || object.spec.replicas < 5")]
    [InlineData(Both, "object.spec.replicas < 5 || request.resource.resource in ['pods']")]
    [InlineData(Both, "object.kind.startsWith('P') || object.spec.replicas < 5")]
    [InlineData(Both, "['Pod'].exists(k, k == object.kind) || object.spec.replicas < 5")]
    [InlineData(Both, "object.?spec.replicas.orValue(1) < 5")]
    [InlineData(Both, "has(object.spec.template) ? object.spec.template.spec.hostPID : object.spec.hostPID")]
    [InlineData(Both, "size(object.spec.?containers.orValue(object.spec.template.spec.containers)) < 5")]
    [InlineData("deployments, deployments/scale", "request.?subResource.orValue('') == 'scale' || object.spec.paused")]
    [InlineData("pods", "object.kind == 'CronJob' ? has(object.spec.jobTemplate) : object.metadata.labels.anything == params.data.any")]
    [InlineData("pods", "object.spec.containers.all(object, object.image != '') && object.spec.hostPID")]
    [InlineData("pods", "object.spec.containers.map(c, {'n': c.name}).all(c, c.n != dyn(namespaceObject).metadata.uid)")]
    [InlineData("pods", "['livenessProbe', 'readinessProbe'].all(p, object.spec.containers.all(c, p in c && has(c[p].httpGet)))")]
    public async Task Correct_or_guarded_field_is_no_mistake(string resources, string expression)
    {
        var explained = await Explain(resources, Validation(expression));

        Assert.Empty(Mistakes(explained));
        Assert.Empty(explained["notChecked"]!.AsArray());
    }

    [Theory]
    [InlineData("", "variables.few", 1)]
    [InlineData("", "variables.isPod || variables.few", 0)]
    [InlineData("matchConditions: [{name: a, expression: 'has(object.spec.replicas)'}]", "variables.few", 0)]
    [InlineData("matchConditions: [{name: a, expression: '!has(object.metadata.deletionTimestamp)'}]", "variables.few", 1)]
    public async Task Guards_reach_from_one_expression_into_another(string match, string expression, int mistakes)
    {
        const string Variables = """
            variables: [{name: few, expression: object.spec.replicas < 5}, {name: isPod, expression: "object.kind == 'Pod'"}]
            """;

        Assert.Equal(mistakes, Mistakes(await Explain(Both, $"{Variables}\n{Validation(expression)}", match)).Count());
    }

    [Fact]
    public async Task Every_sort_of_expression_is_checked_and_the_rule_can_still_be_served()
    {
        const string Spec = """
            variables: [{name: size, expression: object.spec.sise}]
            validations: [{expression: variables.size > 0, message: m, messageExpression: string(object.spec.sise)}]
            auditAnnotations: [{key: k, valueExpression: string(object.spec.sise)}]
            mutations:
              - jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/' + 'sise', value: 1}]"}
              - jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec', value: {'sise': 1}}]"}
              - applyConfiguration: {expression: "Object{spec: Object.spec{sise: 1}}"}
            """;

        var explained = await Explain("widgets", Spec, "matchConditions: [{name: a, expression: 'has(object.spec.sise)'}]");

        Assert.Equal(7, Mistakes(explained).Count(one => one["message"]!.ToString().Contains("mean 'size'?", StringComparison.Ordinal)));
        Assert.True((bool)explained["servable"]!);
    }

    [Theory]
    [InlineData("widgets", "the fields below object.spec.values in widgets (example.com/v1): any field is allowed there")]
    [InlineData("gadgets", "the fields of gadgets: its schema is not built in; add its CRD")]
    public async Task What_has_no_schema_is_said_to_be_unchecked(string resource, string said)
    {
        var explained = await Explain(resource, Validation("object.spec.values.some.thing"));

        Assert.Empty(Mistakes(explained));
        Assert.StartsWith(said, (string?)Assert.Single(explained["notChecked"]!.AsArray()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rules_of_the_demo_have_no_findings() =>
        Assert.Equal([0, 0], (await Explain(DemoManifests.Rules)).Select(rule => rule!["findings"]!.AsArray().Count));

    private static string Validation(string expression) => $$"""validations: [{expression: "{{expression}}", message: m}]""";

    private static IEnumerable<JsonNode> Mistakes(JsonNode explained) => explained["findings"]!.AsArray().OfType<JsonNode>()
        .Where(finding => finding["message"]!.ToString().Contains("has no field", StringComparison.Ordinal));

    [Theory]
    [InlineData("hostNetwork", ExitCode.Success), InlineData("hostNetwrok", ExitCode.Failed)]
    public async Task Rule_that_would_never_fire_fails_the_command(string field, int code)
    {
        var rule = $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: a}
            spec:
              match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
              validations: [{expression: "!has(object.spec.{{field}})", message: m}]
            """;

        Assert.Equal(code, (await DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(rule)), ["rules", "explain", "-f", "-"])).Code);
    }

    private static async Task<JsonNode> Explain(string resources, string spec, string match = "") => (await Explain($$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: a}
        spec:
          match:
            resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE, UPDATE, CONNECT], resources: [{{resources}}]}]
            {{match}}
          params:
            configMap: {name: a, namespace: b}
          {{spec.ReplaceLineEndings("\n  ")}}
        ---
        {{(resources.StartsWith("widgets", StringComparison.Ordinal) ? Widgets : "")}}
        """))[0]!;

    private static async Task<JsonArray> Explain(string yaml)
    {
        var ran = await DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(yaml)), ["rules", "explain", "-f", "-", "-o", "json"]);
        Assert.Equal("", ran.Error);
        return JsonNode.Parse(ran.Output)!.AsArray();
    }
}
