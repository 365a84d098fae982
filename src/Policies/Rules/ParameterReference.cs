using Daytwo.Admission.Policies;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Rules;

/// <summary>Which ConfigMaps a rule may ask for.</summary>
/// <param name="Namespace">Null for that of the request, whichever it is.</param>
/// <param name="FieldSelector">Null for any name.</param>
/// <param name="LabelSelector">Null for any labels.</param>
public sealed record ParameterReference(string? Namespace, string? FieldSelector, string? LabelSelector)
{
    /// <summary>What the rule refers to; null when it has no such parameters.</summary>
    public static ParameterReference? Of(AdmissionRule rule) =>
        rule.Spec.Params?.ConfigMap is { } map ? Of(map.Namespace, map.Name, map.Selector) : null;

    /// <summary>What a binding refers to: the same as the rule that it was rendered from.</summary>
    public static ParameterReference OfBinding(ParamRef reference) => Of(reference.Namespace, reference.Name, reference.Selector);

    private static ParameterReference Of(string? ns, string? name, LabelSelector? selector) =>
        new(string.IsNullOrEmpty(ns) ? null : ns, string.IsNullOrEmpty(name) ? null : $"metadata.name={name}", Query(selector));

    private static string? Query(LabelSelector? selector) => selector?.ToQuery() is { Length: > 0 } query ? query : null;
}
