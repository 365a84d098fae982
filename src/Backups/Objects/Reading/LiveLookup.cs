using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Reading;

/// <summary>Reads certain objects of a cluster with few requests. It asks for each only once.</summary>
internal sealed class LiveLookup(KubernetesClient client)
{
    private const int PageSize = 500;

    /// <summary>Up to this many objects of a resource are read by their names, which takes fewer rights than a list.</summary>
    private const int Few = 4;

    private readonly Dictionary<(ResourceType Type, ObjectKey Key), DynamicObject?> _known = [];
    private ResourceCatalog? _catalog;

    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    public async Task<ResourceCatalog> Catalog(CancellationToken ct) =>
        _catalog ??= (await new DiscoveryClient(client.Transport).Discover(ct)).Required();

    /// <param name="wanted">Each with the version to read it in. Where that is not served, another is taken.</param>
    /// <returns>Those that exist.</returns>
    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    public async Task<Dictionary<ObjectKey, DynamicObject>> Find(
        IEnumerable<(ObjectKey Key, string ApiVersion)> wanted, CancellationToken ct)
    {
        var served = (await Catalog(ct)).Resources.Select(resource => resource.Type).ToLookup(type => (type.Group, type.Plural));
        var found = new Dictionary<ObjectKey, DynamicObject>();
        foreach (var group in wanted.GroupBy(one => (one.Key.Group, one.Key.Plural, one.Key.Namespace, one.ApiVersion), one => one.Key))
        {
            var versions = served[(group.Key.Group, group.Key.Plural)];
            var type = versions.FirstOrDefault(version => version.ApiVersion == group.Key.ApiVersion) ?? versions.FirstOrDefault();
            if (type is null || type.Namespaced != (group.Key.Namespace is not null))
            {
                continue;
            }

            await Read(type, [.. group.Distinct().Where(key => !_known.ContainsKey((type, key)))], ct);
            foreach (var key in group)
            {
                if (_known[(type, key)] is { } there)
                {
                    found[key] = there;
                }
            }
        }

        return found;
    }

    /// <summary>Makes <see cref="Find"/> ask again. What the API serves stays known.</summary>
    public void ForgetObjects() => _known.Clear();

    /// <returns>Null when the user may not list them.</returns>
    /// <exception cref="ApiErrorException">The API refuses for another reason.</exception>
    public async Task<List<DynamicObject>?> List(ResourceType type, string? ns, CancellationToken ct)
    {
        var answer = await AllPages(type, ns, ct);
        if (answer.Error is { Kind: ApiErrorKind.Forbidden })
        {
            return null;
        }

        return answer.OrNull() ?? [];
    }

    /// <returns>The objects of all pages, or the first refusal.</returns>
    public async Task<ApiResult<List<DynamicObject>>> AllPages(ResourceType type, string? ns, CancellationToken ct)
    {
        var objects = new List<DynamicObject>();
        var request = new ListRequest { Namespace = ns, Limit = PageSize };
        do
        {
            var answer = await client.List(DynamicObject.Resource(type), request, ct);
            if (!answer.Succeeded(out var page))
            {
                return new(null, answer.Error, answer.Warnings);
            }

            objects.AddRange(page.RequireAll());
            request = request with { Continue = page.Continue };
        }
        while (!string.IsNullOrEmpty(request.Continue));

        // The items of a list do not say what they are.
        objects.ForEach(item => (item.Json["apiVersion"], item.Json["kind"]) = (type.ApiVersion, type.Kind));
        return new(objects, null, []);
    }

    private async Task Read(ResourceType type, ObjectKey[] keys, CancellationToken ct)
    {
        var listed = keys.Length > Few ? await List(type, keys[0].Namespace, ct) : null;
        var byName = listed?.ToDictionary(item => item.Metadata.Name, StringComparer.Ordinal);
        foreach (var key in keys)
        {
            _known[(type, key)] = byName is null
                ? (await client.Get(DynamicObject.Resource(type), key.Namespace, key.Name, ct)).OrNull()
                : byName.GetValueOrDefault(key.Name);
        }
    }
}
