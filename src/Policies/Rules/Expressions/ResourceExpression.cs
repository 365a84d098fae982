using Daytwo.Crds.Admission;

namespace Daytwo.Rules.Expressions;

/// <summary>Writes as CEL what the resource rules of a policy can say and those of a webhook cannot: names and exclusions.</summary>
internal static class ResourceExpression
{
    private const string Subresource = "request.?subResource.orValue('')";
    private const string IsNamespaced =
        "(request.?namespace.orValue('') != '' && !(request.resource.group == '' && request.resource.resource == 'namespaces'))";

    /// <summary>True for requests that the rule matches as they were sent, not through an equivalent version.</summary>
    public static string AsSent(RuleResources rule) =>
        All([
            OneOf("request.resource.group", rule.ApiGroups),
            OneOf("request.resource.version", rule.ApiVersions),
            .. InAnyVersion(rule),
        ]);

    /// <summary>True for every request that the rule matches, through whichever equivalent group and version.</summary>
    public static string AtLeast(RuleResources rule) => All(InAnyVersion(rule));

    private static string?[] InAnyVersion(RuleResources rule) =>
    [
        $"({string.Join(" || ", rule.Resources.Select(Resource))})",
        rule.Operations.Contains(AdmissionOperation.Any)
            ? null
            : In("request.operation", rule.Operations.Select(operation => operation.ToString().ToUpperInvariant())),
        rule.ResourceNames is { Count: > 0 } names ? In("request.?name.orValue('')", names) : null,
        rule.Scope switch
        {
            ResourceScope.Namespaced => IsNamespaced,
            ResourceScope.Cluster => "!" + IsNamespaced,
            _ => null,
        },
    ];

    private static string Resource(string pattern)
    {
        var parts = pattern.Split('/', 2);
        return All([OneOf("request.resource.resource", [parts[0]]), OneOf(Subresource, [parts.ElementAtOrDefault(1) ?? ""])]);
    }

    private static string? OneOf(string value, IReadOnlyList<string> patterns) => patterns.Contains("*") ? null : In(value, patterns);

    private static string In(string value, IEnumerable<string> allowed) => $"{value} in {CelLiteral.Of(allowed)}";

    /// <param name="terms">Null for one that is always true.</param>
    private static string All(IEnumerable<string?> terms) => $"({string.Join(" && ", terms.OfType<string>().DefaultIfEmpty("true"))})";
}
