using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Rules.Rendering;

namespace Daytwo.Rules.Webhooks;

/// <summary>Writes the entries of a webhook configuration, the API's defaults written out; pure.</summary>
public static class EntryRendering
{
    /// <summary>The name of both configurations, which exist from installation on; only their entries change.</summary>
    public const string ConfigurationName = "daytwo-webhooks";

    /// <summary>
    /// The entries of one phase's configuration: those of rules, and where there are any, the canary that shows them in force.
    /// </summary>
    /// <param name="authorities">Certificates that apiservers are to trust, PEM; order and repetition do not matter.</param>
    /// <param name="closed">
    /// Whether entries that are to fail closed may do so. Not before every apiserver has reached the webhooks (<see cref="WebhookReach"/>):
    /// one that never can would refuse everything.
    /// </param>
    public static JsonArray Render(AdmissionPhase phase, EntryPlan plan, WebhookTarget target, IEnumerable<string> authorities, bool closed)
    {
        var entries = Entries(phase, plan, closed);
        if (entries.Count == 0)
        {
            return [];
        }

        var (canary, canaryPath) = WebhookCanary.Render(phase, entries);
        var bundle = Convert.ToBase64String(Encoding.ASCII.GetBytes(Bundle(authorities)));
        var paths = Ordered(phase, plan).Select(from => from.Entry.Path);
        foreach (var (entry, path) in entries.Zip(paths).Append((canary, canaryPath)))
        {
            entry["clientConfig"] = target.ClientConfig(path, bundle);
        }

        return Json.Array(entries.Append(canary));
    }

    /// <summary>The entries of rules, without the address they are called at.</summary>
    internal static IReadOnlyList<JsonObject> Entries(AdmissionPhase phase, EntryPlan plan, bool closed) =>
        [.. Ordered(phase, plan).Select(planned => Entry(planned, closed, plan.HasWrittenConditions))];

    /// <summary>In the order of <see cref="Entries"/>.</summary>
    internal static IEnumerable<PlannedEntry> Ordered(AdmissionPhase phase, EntryPlan plan) =>
        plan.Planned.Where(one => one.Entry.Phase == phase).OrderBy(one => one.Entry.FailurePolicy).ThenBy(one => one.Entry.Lane);

    /// <summary>PEM texts in one order, each once.</summary>
    private static string Bundle(IEnumerable<string> authorities) =>
        string.Concat(authorities.Select(pem => pem.Trim() + "\n").Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private static JsonObject Entry(PlannedEntry planned, bool closed, bool withWritten)
    {
        var (entry, role, scope, rules) = planned;

        // Copies for a comparison concern nobody else, and silence would look like agreement.
        var failurePolicy = closed || role == EntryRole.Compared ? entry.FailurePolicy : WebhookFailurePolicy.Ignore;

        // An entry that is still open would be skipped when a condition fails, although the rule refuses such a request.
        var conditions = scope.Conditions.Where(condition => !condition.IsWritten || (closed && withWritten));
        var json = new JsonObject
        {
            ["name"] = entry.Name,
            ["rules"] = Json.Array(Resources(rules, entry.Phase)),
            ["failurePolicy"] = failurePolicy.ToString(),
            ["matchPolicy"] = scope.MatchPolicy.ToString(),
            ["namespaceSelector"] = MatchRendering.NamespaceSelector(scope.Namespaces),
            ["objectSelector"] = MatchRendering.Selector(scope.Objects, []),
            ["sideEffects"] = "None",
            ["timeoutSeconds"] = rules.Max(rule => (rule.Spec.Webhook ?? new RuleWebhook()).TimeoutSeconds),
            ["admissionReviewVersions"] = Json.Texts(["v1"]),
        };
        json.Put(
            "matchConditions",
            Json.AnyOf([
                .. AlwaysExcluded.EntryConditions(
                    [.. rules.SelectMany(rule => rule.Spec.Match.ResourceRules)], entry.FailurePolicy == WebhookFailurePolicy.Fail),
                .. conditions.Select(condition => new JsonObject { ["name"] = condition.Name, ["expression"] = condition.Expression }),
            ]));
        if (entry.Phase == AdmissionPhase.Mutate)
        {
            // All of an entry agree (EntryPlan).
            json["reinvocationPolicy"] = rules[0].Spec.ReinvocationPolicy.ToString();
        }

        return json;
    }

    /// <summary>What any of the rules may be about; those with the same resources become one, with the operations of all.</summary>
    private static IEnumerable<JsonObject> Resources(IReadOnlyList<AdmissionRule> rules, AdmissionPhase phase) => rules
        .SelectMany(rule => rule.Spec.Match.ResourceRules)
        .Select(resources => (Key: Key(resources), Resources: resources, Operations: Operations(resources, phase)))
        .Where(item => item.Operations.Length > 0)
        .GroupBy(item => item.Key, StringComparer.Ordinal)
        .OrderBy(group => group.Key, StringComparer.Ordinal)
        .Select(group => Resource(group.First().Resources, group.SelectMany(item => item.Operations)));

    private static JsonObject Resource(RuleResources resources, IEnumerable<AdmissionOperation> operations) => new()
    {
        ["apiGroups"] = Json.Texts(resources.ApiGroups),
        ["apiVersions"] = Json.Texts(resources.ApiVersions),
        ["operations"] = Json.Texts(operations.Distinct().Order().Select(operation => operation.ToString().ToUpperInvariant())),
        ["resources"] = Json.Texts(ResourceNames.Of(resources.Resources)),
        ["scope"] = resources.Scope == ResourceScope.Any ? "*" : resources.Scope.ToString(),
    };

    private static AdmissionOperation[] Operations(RuleResources resources, AdmissionPhase phase)
    {
        IEnumerable<AdmissionOperation> operations = resources.Operations.Contains(AdmissionOperation.Any)
            ? [AdmissionOperation.Create, AdmissionOperation.Update, AdmissionOperation.Delete, AdmissionOperation.Connect]
            : resources.Operations;
        return [.. operations.Where(operation => phase == AdmissionPhase.Validate || operation != AdmissionOperation.Delete)];
    }

    private static string Key(RuleResources resources) =>
        $"{string.Join(',', resources.ApiGroups)}/{string.Join(',', resources.ApiVersions)}/{string.Join(',', resources.Resources)}/{resources.Scope}";
}
