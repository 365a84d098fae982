using Daytwo.Cloud.Placement.Pods;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cloud.Placement.Topology;

/// <summary>Pods by namespaces and labels, and the tallies that have to do with them.</summary>
/// <param name="terms">All must hold.</param>
internal sealed class PodSelection(IReadOnlyList<SelectionTerm> terms)
{
    /// <summary>Tallies that count the selected pods.</summary>
    public List<Tally> Selected { get; } = [];

    /// <summary>Tallies that count pods that the selected ones must not run near, because these want none of them.</summary>
    public List<(string Key, Tally Tally)> Repelling { get; } = [];

    public bool Selects(PodKind kind)
    {
        foreach (var term in terms)
        {
            if (!term.Selects(kind))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>The same for selections that select the same.</summary>
    public static string KeyOf(IReadOnlyList<SelectionTerm> terms) =>
        string.Join(';', terms.Select(term => term.Key).Order(StringComparer.Ordinal));
}

/// <param name="Namespaces">Null for all.</param>
/// <param name="Labels">Null selects nothing.</param>
internal sealed record SelectionTerm(IReadOnlyList<string>? Namespaces, LabelSelector? Labels)
{
    public string Key => $"{(Namespaces is null ? "*" : string.Join(',', Namespaces))}/{Labels?.ToQuery() ?? "none"}";

    /// <summary>What a spread constraint counts: pods of the same namespace, and like the pod itself in some labels.</summary>
    public static SelectionTerm Of(PodKind kind, TopologySpreadConstraint constraint)
    {
        var same = (constraint.MatchLabelKeys ?? [])
            .Where(key => kind.Example.Metadata.Labels?.ContainsKey(key) == true)
            .Select(key => new LabelSelectorRequirement { Key = key, Operator = "In", Values = [kind.Example.Metadata.Labels![key]] })
            .ToArray();
        return new SelectionTerm(
            [kind.Namespace],
            constraint.LabelSelector is { } selector && same.Length > 0
                ? selector with { MatchExpressions = [.. selector.MatchExpressions ?? [], .. same] }
                : constraint.LabelSelector);
    }

    public static SelectionTerm Of(PodKind kind, PodAffinityTerm term, IReadOnlyList<Namespace> namespaces) => new(
        term switch
        {
            { Namespaces: null or [], NamespaceSelector: null } => [kind.Namespace],
            { NamespaceSelector: { MatchLabels: null or { Count: 0 }, MatchExpressions: null or [] } } => null,
            _ =>
            [
                .. (term.Namespaces ?? [])
                    .Concat(
                        from known in namespaces
                        where term.NamespaceSelector?.Matches(known.Metadata.Labels) == true
                        select known.Metadata.Name)
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ],
        },
        term.LabelSelector);

    public bool Selects(PodKind kind) =>
        (Namespaces is null || Namespaces.Contains(kind.Namespace)) && Labels?.Matches(kind.Example.Metadata.Labels) == true;
}
