using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>Rules from pieces of YAML. Each piece replaces members of a rule that validates new Deployments in the webhook.</summary>
internal static class InlineRules
{
    public const string Open = "failurePolicy: Ignore";
    public const string Closed = "webhook: {failurePolicy: Fail}";
    public const string Mutates = ", mutations: [{jsonPatch: {expression: '[]'}}]";

    /// <param name="resources">One piece for each resource rule, with | between them.</param>
    public static AdmissionRule Rule(string name, string spec = Closed, string match = "", string resources = "", string status = "")
    {
        const string deployments = "apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]";
        var rule = Yaml($"metadata: {{name: {name}, generation: 2}}, status: {{{status}}}");
        rule["spec"] = Over("outlet: Webhook, validations: [{expression: 'true', message: m}]", spec);
        rule["spec"]!["match"] = Yaml(match);
        rule["spec"]!["match"]!["resourceRules"] = new JsonArray([.. resources.Split('|').Select(piece => Over(deployments, piece))]);
        return rule.Deserialize(CrdsJson.Default.AdmissionRule)!;
    }

    public static JsonObject Yaml(string members) => YamlReader.ReadAll($"{{{members}}}", "test").Single().AsObject();

    private static JsonObject Over(string defaults, string piece) =>
        new(Yaml(piece).UnionBy(Yaml(defaults), member => member.Key).Select(one => KeyValuePair.Create(one.Key, one.Value?.DeepClone())));
}
