using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Comparison;

/// <summary>Reads the objects of a cluster as it is.</summary>
public sealed class LiveObjects(KubernetesClient client)
{
    private const int PageSize = 500;

    /// <summary>Gets each resource that was not named and that the user may not list. Without it, that refusal is an exception.</summary>
    internal Action<ResourceType>? Forbidden { get; init; }

    /// <param name="saved">What the snapshot has: its objects are read in the versions they were stored in.</param>
    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    /// <exception cref="UnknownResourceException">The cluster does not know a resource that is selected.</exception>
    public async Task<IReadOnlyList<SavedObject>> Read(
        ObjectSelection selection, IReadOnlyCollection<SavedObject> saved, CancellationToken ct)
    {
        var catalog = (await new DiscoveryClient(client.Transport).Discover(ct)).Required();
        var keys = new KeySelection(selection, catalog);
        var versions = saved.Select(one => (string?)one.Json?["apiVersion"]).ToHashSet();
        var objects = new List<SavedObject>();
        foreach (var resource in catalog.Resources
            .Where(resource => resource.Verbs.Contains("list") && resource.Verbs.Contains("create"))
            .Where(resource => selection.Wanted.Count > 0 || selection.Namespace is null || resource.Type.Namespaced)
            .GroupBy(resource => (resource.Type.Group, resource.Type.Plural))
            .Select(group => (group.FirstOrDefault(resource => versions.Contains(resource.Type.ApiVersion)) ?? group.First()).Type)
            .Where(type => type is not { Group: "events.k8s.io", Plural: "events" } && keys.HasAnyOf(type)))
        {
            await Add(resource, selection, keys, objects, ct);
        }

        return objects;
    }

    private async Task Add(ResourceType type, ObjectSelection selection, KeySelection keys, List<SavedObject> objects, CancellationToken ct)
    {
        var request = new ListRequest { Namespace = type.Namespaced ? selection.Namespace : null, Limit = PageSize };
        do
        {
            var answer = await client.List(DynamicObject.Resource(type), request, ct);
            if (answer.Error is { Kind: ApiErrorKind.Forbidden } && selection.Wanted.Count == 0 && Forbidden is { } tell)
            {
                tell(type);
                return;
            }

            var page = answer.Required();
            foreach (var item in page.Items)
            {
                var key = ObjectKey.Of(type, type.Namespaced ? item.Metadata.Namespace : null, item.Metadata.Name);
                var json = Whole(item.Json, type);
                if (keys.Has(key) && selection.Filter?.Invoke(json) != false)
                {
                    var revision = long.Parse(item.Metadata.ResourceVersion, CultureInfo.InvariantCulture);
                    objects.Add(new SavedObject(key, revision, json, null) { IsNew = false });
                }
            }

            request = request with { Continue = page.Continue };
        }
        while (!string.IsNullOrEmpty(request.Continue));
    }

    /// <summary>The items of a list do not say what they are.</summary>
    private static JsonObject Whole(JsonObject json, ResourceType type)
    {
        json["apiVersion"] = type.ApiVersion;
        json["kind"] = type.Kind;
        return json;
    }
}
