using Daytwo.ApiModel.Offline;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Naming;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Judging;

/// <summary>Finds resources that a rule names but Kubernetes does not serve: the rule would never match them.</summary>
internal static class UnknownResources
{
    /// <returns>Fields of the rule, each with what is wrong; groups of custom resources are not checked.</returns>
    public static IEnumerable<(string Field, string Message)> Of(RuleMatch match, OfflineApi api) =>
        from rule in match.ResourceRules.Index()
        where rule.Item.ApiGroups.All(api.KnowsAllOf)
        from resource in rule.Item.Resources.Index()
        let problem = Problem(rule.Item, resource.Item, api)
        where problem is not null
        select ($"spec.match.resourceRules[{rule.Index}].resources[{resource.Index}]", problem);

    private static string? Problem(RuleResources rule, string resource, OfflineApi api)
    {
        var (plural, subresource) = resource.Split('/') is [var p, var s] ? (p, s) : (resource, "*");
        if (plural == "*")
        {
            return null;
        }

        ResourceType[] inGroups = [.. rule.ApiGroups.SelectMany(api.ResourcesOf)];
        ResourceType[] named = [.. inGroups.Where(type => type.Plural == plural)];
        if (named.Length == 0)
        {
            var groups = api.Named(plural).Select(type => Name(type.Group)).Distinct().ToList();
            var meant =
                groups.Count > 0 ? $"; it is in {string.Join(" and ", groups)}"
                : NearestWord.To(plural, inGroups.Select(type => type.Plural)) is { } near ? $"; did you mean {near}?"
                : "";
            return $"there is no resource {plural} in {string.Join(", ", rule.ApiGroups.Select(Name))}{meant}";
        }

        if (!rule.ApiVersions.Contains("*") && !Array.Exists(named, type => rule.ApiVersions.Contains(type.Version)))
        {
            return $"{plural} is served in {string.Join(", ", named.Select(type => type.Version).Distinct())}, not in {string.Join(", ", rule.ApiVersions)}";
        }

        return subresource == "*" || Array.Exists(named, type => api.HasSubresource(type, subresource))
            ? null
            : $"{plural} has no subresource {subresource}";
    }

    private static string Name(string group) => group.Length == 0 ? "the core group" : group;
}
