using System.Globalization;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Comparison;

/// <summary>Reads the objects of a cluster as it is.</summary>
public sealed class LiveObjects(KubernetesClient client)
{
    /// <summary>Gets each resource that cannot be listed, unless it alone was named. Without it, that failure is thrown.</summary>
    public Action<ResourceType, Exception>? Unreadable { get; init; }

    /// <param name="saved">What the snapshot has: its objects are read in the versions they were stored in.</param>
    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    /// <exception cref="UnknownResourceException">The cluster does not know a resource that is selected.</exception>
    public async Task<IReadOnlyList<SavedObject>> Read(
        ObjectSelection selection, IReadOnlyCollection<SavedObject> saved, ResourceCatalog catalog, CancellationToken ct)
    {
        var keys = new KeySelection(selection, catalog);
        var versions = saved.Select(one => (string?)one.Json?["apiVersion"]).ToHashSet();
        var isOneResource = selection.Wanted.DistinctBy(wanted => wanted.Resource).Count() == 1;
        var objects = new List<SavedObject>();
        foreach (var resource in catalog.Resources
            .Where(resource => resource.Verbs.Contains("list") && resource.Verbs.Contains("create"))
            .Where(resource => selection.Wanted.Count > 0 || selection.Namespace is null || resource.Type.Namespaced)
            .GroupBy(resource => (resource.Type.Group, resource.Type.Plural))
            .Select(group => (group.FirstOrDefault(resource => versions.Contains(resource.Type.ApiVersion)) ?? group.First()).Type)
            .Where(type => type is not { Group: "events.k8s.io", Plural: "events" } && keys.HasAnyOf(type)))
        {
            try
            {
                await Add(resource, selection, keys, objects, ct);
            }
            catch (Exception e) when (Unreadable is { } tell && !isOneResource && LiveLookup.IsOfResource(e, resource))
            {
                tell(resource, e);
            }
        }

        return objects;
    }

    private async Task Add(ResourceType type, ObjectSelection selection, KeySelection keys, List<SavedObject> objects, CancellationToken ct)
    {
        var answer = await new LiveLookup(client).AllPages(type, type.Namespaced ? selection.Namespace : null, ct);
        foreach (var item in answer.Required())
        {
            var key = ObjectKey.Of(type, type.Namespaced ? item.Metadata.Namespace : null, item.Metadata.Name);
            if (keys.Has(key) && selection.Filter?.Invoke(item.Json) != false)
            {
                var revision = long.Parse(item.Metadata.ResourceVersion, CultureInfo.InvariantCulture);
                objects.Add(new SavedObject(key, revision, item.Json, null) { IsNew = false });
            }
        }
    }
}
