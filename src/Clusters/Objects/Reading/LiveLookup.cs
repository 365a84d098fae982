using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Reading;

/// <summary>Reads certain objects of a cluster with few requests. It asks for each only once.</summary>
public sealed class LiveLookup(KubernetesClient client)
{
    private const int PageSize = 500;

    /// <summary>Up to this many objects of a resource are read by their names, which takes fewer rights than a list.</summary>
    private const int Few = 4;

    /// <summary>Each failure may take as long as the timeout of a webhook.</summary>
    private const int FailuresOfOneResource = 3;

    private readonly Dictionary<(ResourceType Type, ObjectKey Key), DynamicObject?> _known = [];
    private readonly Dictionary<ObjectKey, Exception> _unread = [];
    private ResourceCatalog? _catalog;

    /// <summary>The objects of which the API did not tell whether they exist, each with its failure.</summary>
    public IReadOnlyDictionary<ObjectKey, Exception> Unread => _unread;

    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    public async Task<ResourceCatalog> Catalog(CancellationToken ct) =>
        _catalog ??= (await new DiscoveryClient(client.Transport).Discover(ct)).Required();

    /// <param name="wanted">Each with the version to read it in. Where that is not served, another is taken.</param>
    /// <returns>Those that are seen to exist. One that cannot be read stops no other, and is among the <see cref="Unread"/>.</returns>
    /// <exception cref="ApiErrorException">The API does not know the user.</exception>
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

    /// <summary>As <see cref="Find"/>, before a recovery. Without namespaces and data, others would start with nothing.</summary>
    /// <exception cref="ApiErrorException">The API does not show such an object.</exception>
    public async Task<Dictionary<ObjectKey, DynamicObject>> FindNeeded(
        IEnumerable<(ObjectKey Key, string ApiVersion)> wanted, CancellationToken ct)
    {
        (ObjectKey Key, string ApiVersion)[] all = [.. wanted];
        var found = await Find(all, ct);
        var needed = all.Select(one => one.Key).Where(key => key.IsNamespace || key.IsVolume || key.HoldsData);
        return needed.FirstOrDefault(_unread.ContainsKey) is { } unread ? throw _unread[unread] : found;
    }

    /// <summary>Makes <see cref="Find"/> ask again. What the API serves stays known.</summary>
    public void ForgetObjects()
    {
        _known.Clear();
        _unread.Clear();
    }

    /// <summary>Whether a failure may concern one resource alone. Custom resources can depend on a webhook that never answers.</summary>
    public static bool IsOfResource(Exception failure, ResourceType type) => failure switch
    {
        ApiErrorException refusal => refusal.Error.Kind != ApiErrorKind.Unauthorized,
        ApiUnreachableException => !SavedCluster.IsBuiltIn(ObjectKey.Of(type, null, "")),
        _ => false,
    };

    /// <returns>Null when the user may not list them.</returns>
    /// <exception cref="ApiErrorException">The API refuses for another reason.</exception>
    public async Task<List<DynamicObject>?> List(ResourceType type, string? ns, CancellationToken ct, string? labels = null)
    {
        var answer = await AllPages(type, ns, ct, labels);
        if (answer.Error is { Kind: ApiErrorKind.Forbidden })
        {
            return null;
        }

        return answer.OrNull() ?? [];
    }

    /// <returns>The objects of all pages, or the first refusal.</returns>
    public async Task<ApiResult<List<DynamicObject>>> AllPages(ResourceType type, string? ns, CancellationToken ct, string? labels = null)
    {
        var objects = new List<DynamicObject>();
        var request = new ListRequest { Namespace = ns, Limit = PageSize, LabelSelector = labels };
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
        var byName = keys.Length > Few ? await ListByName(type, keys[0].Namespace, ct) : null;
        var failures = new List<Exception>();
        foreach (var key in keys)
        {
            _known[(type, key)] = byName?.GetValueOrDefault(key.Name);
            if (failures.Count >= FailuresOfOneResource)
            {
                _unread[key] = failures[^1];
            }
            else if (byName is null && await ReadOne(type, key, ct) is { } failure)
            {
                failures.Add(_unread[key] = failure);
            }
        }
    }

    /// <returns>Null when the list fails. One object that cannot be converted fails it, while the others can be read by name.</returns>
    private async Task<Dictionary<string, DynamicObject>?> ListByName(ResourceType type, string? ns, CancellationToken ct)
    {
        try
        {
            return (await List(type, ns, ct))?.ToDictionary(item => item.Metadata.Name, StringComparer.Ordinal);
        }
        catch (Exception e) when (IsOfResource(e, type))
        {
            return null;
        }
    }

    /// <returns>Null when the API has told.</returns>
    private async Task<Exception?> ReadOne(ResourceType type, ObjectKey key, CancellationToken ct)
    {
        try
        {
            _known[(type, key)] = (await client.Get(DynamicObject.Resource(type), key.Namespace, key.Name, ct)).OrNull();
            return null;
        }
        catch (Exception e) when (IsOfResource(e, type))
        {
            return e;
        }
    }
}
