using System.Text.Json.Nodes;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Tells whether an object probably belongs to others: one names the other, or both are of one application.</summary>
/// <remarks>It is a guess from what tenants can write, so it only leads to advice.</remarks>
internal sealed class Kinship
{
    private static readonly string[] ApplicationLabels =
    [
        "app", "app.kubernetes.io/name", "app.kubernetes.io/instance", "app.kubernetes.io/part-of", "applyset.kubernetes.io/part-of",
        "kustomize.toolkit.fluxcd.io/name", "argocd.argoproj.io/instance",
    ];

    private readonly HashSet<ObjectKey> _keys;
    private readonly HashSet<ObjectKey> _named;
    private readonly HashSet<string?> _namespaces;
    private readonly HashSet<HelmRelease> _releases;
    private readonly HashSet<(string Mark, string Value)> _applications;

    public Kinship(IReadOnlyCollection<SavedObject> objects)
    {
        _keys = [.. objects.Select(saved => saved.Key)];
        _named = [.. objects.SelectMany(NamedBy)];
        _namespaces = [null, .. objects.Select(saved => saved.Key.Namespace)];
        _releases = [.. objects.Select(HelmRelease.Of).OfType<HelmRelease>()];
        _applications = [.. objects.SelectMany(saved => Applications(saved.Json))];
    }

    /// <summary>Whether an object is worth reading. Controllers make most objects of a cluster.</summary>
    public bool MayHave(ObjectKey key)
    {
        if (key.IsNamespace || key.IsVolume || key.Plural is "events" or "leases" or "pods" or "replicasets" or "endpointslices" or "nodes")
        {
            return false;
        }

        return _releases.Count > 0 || _namespaces.Contains(key.Namespace) || key.Group == "rbac.authorization.k8s.io";
    }

    public bool Has(SavedObject other)
    {
        if (_named.Contains(other.Key) || (HelmRelease.Of(other) is { } release && _releases.Contains(release)))
        {
            return true;
        }

        // Two namespaces may each have their own "web".
        return Served(other).Any(_keys.Contains)
            || (_namespaces.Contains(other.Key.Namespace) && Applications(other.Json).Any(_applications.Contains));
    }

    /// <summary>What an object does not work without.</summary>
    public static IEnumerable<ObjectKey> NamedBy(SavedObject saved)
    {
        if (saved.Json is not { } json)
        {
            return [];
        }

        var named = ClusterReference.In(json).Select(reference => reference.Key).ToList();
        if (!SavedCluster.IsBuiltIn(saved.Key))
        {
            named.Add(saved.Key.Definition);
        }

        if (json.Map("roleRef").Text("kind") == "Role")
        {
            named.Add(saved.Key with { Plural = "roles", Name = json.Map("roleRef").Text("name") });
        }

        string[] ofPods = ["configmaps", "secrets", "persistentvolumeclaims", "serviceaccounts"];
        return named.Concat(json.PodSpec().AllTexts().SelectMany(name => ofPods.Select(plural => new ObjectKey("", plural, saved.Key.Namespace, name))));
    }

    /// <summary>The accounts to which an object grants rights, and the Services to which it sends the API's requests.</summary>
    private static IEnumerable<ObjectKey> Served(SavedObject saved)
    {
        var (json, spec) = (saved.Json, saved.Json.Map("spec"));
        var accounts = json.Items("subjects").Where(subject => subject.Text("kind") == "ServiceAccount");
        JsonObject?[] callers = [.. json.Items("webhooks"), spec.Map("conversion").Map("webhook")];
        var services = callers.Select(caller => caller.Map("clientConfig").Map("service")).Append(spec.Map("service")).OfType<JsonObject>();
        return accounts.Select(account => Key("serviceaccounts", account)).Concat(services.Select(service => Key("services", service)));

        ObjectKey Key(string plural, JsonObject reference) =>
            new("", plural, reference.Text("namespace") is { Length: > 0 } ns ? ns : saved.Key.Namespace, reference.Text("name"));
    }

    private static IEnumerable<(string Mark, string Value)> Applications(JsonObject? json) =>
        ApplicationLabels.Select(label => (Mark: label, Value: json.Label(label)))
            .Append((Mark: ToolRecords.ArgoTracking, Value: json.Annotation(ToolRecords.ArgoTracking).Split(':')[0]))
            .Where(application => application.Value.Length > 0);
}
