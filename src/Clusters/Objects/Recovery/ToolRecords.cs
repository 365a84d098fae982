using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>
/// What Helm, Argo CD, Flux and kubectl note about the objects that they may delete. In a copy, such a list would name the original's
/// objects, and such a mark would let the original's tool prune the copy.
/// </summary>
internal static class ToolRecords
{
    public const string ArgoTracking = "argocd.argoproj.io/tracking-id";

    private const string Instance = "app.kubernetes.io/instance";

    private static readonly (string Tool, string Part, string[] Names)[] Marks =
    [
        ("Helm", "annotations", [HelmRelease.NameAnnotation, HelmRelease.NamespaceAnnotation]),
        ("Argo CD", "annotations", [ArgoTracking, "argocd.argoproj.io/installation-id"]),
        ("Argo CD", "labels", ["argocd.argoproj.io/instance"]),
        ("Flux", "labels", ["kustomize.toolkit.fluxcd.io/name", "kustomize.toolkit.fluxcd.io/namespace"]),
        ("Flux", "labels", ["helm.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/namespace"]),
        ("kubectl's apply set", "labels", ["applyset.kubernetes.io/part-of", "applyset.kubernetes.io/id"]),
        ("kubectl's apply set", "annotations", ["applyset.kubernetes.io/tooling", "applyset.kubernetes.io/additional-namespaces"]),
        ("kubectl's apply set", "annotations", ["applyset.kubernetes.io/contains-group-kinds", "applyset.kubernetes.io/contains-group-resources"]),
    ];

    /// <returns>Why a copy has no such object; null when it has.</returns>
    public static string? LeftOut(ObjectKey key, JsonObject json)
    {
        var tool = json.Kind() switch
        {
            _ when HelmRelease.OfRecord(key) is not null || json.Text("type") == "helm.sh/release.v1" => "Helm",
            ("helm.cattle.io", "HelmChart") => "Helm",
            ("argoproj.io", "Application" or "ApplicationSet") => "Argo CD",
            ("kustomize.toolkit.fluxcd.io", "Kustomization") or ("helm.toolkit.fluxcd.io", "HelmRelease") => "Flux",
            ("fluxcd.controlplane.io", "FluxInstance" or "ResourceSet") => "Flux",
            _ => null,
        };
        return tool is null ? null : $"with this record in a copy, {tool} would change and delete the original's objects";
    }

    /// <summary>Takes the marks from an object of a copy.</summary>
    public static void Remove(ObjectDraft draft)
    {
        foreach (var (tool, part, names) in IsTrackedByInstance(draft.Former) ? [.. Marks, ("Argo CD", "labels", [Instance])] : Marks)
        {
            if (draft.Metadata.Map(part).Drop(names))
            {
                draft.Say($"it loses the marks of {tool}", names.Select(name => FieldPath.Of($"metadata.{part}", name)));
            }
        }
    }

    /// <summary>Argo CD 2 marks objects with a label that selectors use too. It prunes nothing that has an owner.</summary>
    private static bool IsTrackedByInstance(JsonObject json) =>
        json.Controller() is null && json.Kind() is not ("", "Pod")
        && FieldManagers.Names(json).Any(manager => manager.StartsWith("argocd", StringComparison.Ordinal));
}
