using Daytwo.ApiModel.Offline;
using Daytwo.Cli.Proof.Corpus;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Judging;

/// <summary>
/// Finds objects that an API converts to another version before it applies a rule. Offline nothing
/// converts them, so the rule would silently not apply.
/// </summary>
internal static class OtherVersion
{
    /// <returns>What is wrong and what to do; null when no conversion is needed.</returns>
    public static string? Needed(RuleMatch match, ResourceType type, OfflineApi api) =>
        match.MatchPolicy == MatchPolicy.Equivalent
        && !MatchedTypes.Has(match, type)
        && api.Named(type.Plural).FirstOrDefault(other => other.Kind == type.Kind && other != type && MatchedTypes.Has(match, other))
            is { } wanted
            ? $"apiVersion: {type.ApiVersion}; the rule matches {wanted.ApiVersion}, to which an API would convert the object: write it in that version"
            : null;
}
