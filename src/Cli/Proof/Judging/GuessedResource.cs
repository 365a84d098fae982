using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Judging;

/// <summary>Custom resources whose definition is missing.</summary>
internal static class GuessedResource
{
    /// <summary>
    /// The resource of a kind, named as the rules for its group name it, or by the usual plural. It is assumed to be namespaced.
    /// </summary>
    public static ResourceType Of(string apiVersion, string kind, IEnumerable<AdmissionRule> rules)
    {
        var (group, version) = apiVersion.Split('/') is [var g, var v] ? (g, v) : ("", apiVersion);
        var named = rules
            .SelectMany(rule => rule.Spec.Match.ResourceRules)
            .Where(match => match.ApiGroups.Contains(group))
            .SelectMany(match => match.Resources)
            .Select(resource => resource.Split('/')[0])
            .ToList();
        var usual = Plural(kind);
        return new ResourceType(
            group, version, named.Contains(usual) ? usual : named.Find(name => MayBePluralOf(name, kind)) ?? usual, kind, Namespaced: true);
    }

    /// <summary>A namespace as the API would have made it.</summary>
    public static JsonObject Namespace(string name, JsonObject? labels)
    {
        var all = labels?.DeepClone().AsObject() ?? [];
        all["kubernetes.io/metadata.name"] = name;
        return new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Namespace",
            ["metadata"] = new JsonObject { ["name"] = name, ["labels"] = all },
        };
    }

    private static string Plural(string kind)
    {
        var lower = kind.ToLowerInvariant();
        return lower switch
        {
            _ when lower.EndsWith("person", StringComparison.Ordinal) => lower[..^"person".Length] + "people",
            _ when lower.EndsWith('s') || lower.EndsWith('x') || lower.EndsWith("ch", StringComparison.Ordinal) => lower + "es",
            _ when lower.EndsWith('y')
                    && !lower.EndsWith("ey", StringComparison.Ordinal)
                    && !lower.EndsWith("ay", StringComparison.Ordinal) => lower[..^1] + "ies",
            _ => lower + "s",
        };
    }

    /// <summary>
    /// Whether a name is an unusual plural, such as <c>network-attachment-definitions</c>, <c>indices</c> or <c>mongodb</c>.
    /// </summary>
    private static bool MayBePluralOf(string name, string kind)
    {
        const int longestEnding = 3;
        var (letters, lower) = (name.Replace("-", "", StringComparison.Ordinal), kind.ToLowerInvariant());
        return letters.AsSpan().CommonPrefixLength(lower) >= Math.Max(lower.Length - 2, 2)
            && letters.Length - lower.Length is >= -1 and <= longestEnding;
    }
}
