using System.Text.Json;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Streams;

namespace Daytwo.Rules.Schemas;

/// <summary>
/// Reads the document of a group version when it is first needed, and again when the index shows that it has changed. What cannot be read
/// is a problem in the result, never an exception: a rule is served whether or not it can be checked. For one caller at a time.
/// </summary>
public sealed class SchemaCache(ISchemaSource source, TimeProvider time)
{
    /// <summary>As for one object from the API.</summary>
    private const int MaxDocumentBytes = 32 << 20;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private readonly Dictionary<GroupVersion, Document> _documents = [];
    private readonly HashSet<GroupVersion> _used = [];
    private Dictionary<GroupVersion, string?> _index = [];
    private Fetched<ResourceCatalog>? _catalog;

    /// <summary>Why the last <see cref="ReadIndex"/> failed. What was read before still counts.</summary>
    public string? IndexProblem { get; private set; }

    /// <summary>Whether the index has changed or something has failed since <see cref="Prune"/>, so that answers may differ now.</summary>
    public bool HasNews { get; private set; }

    /// <summary>Whether a resource that is missing here is missing in the cluster.</summary>
    public bool IsComplete => source is ClusterSchemas && IndexProblem is null && _index.Count > 0;

    public string WhyMissing => IndexProblem ?? source.WhyMissing;

    public IEnumerable<GroupVersion> Versions => _index.Keys;

    public async Task ReadIndex(CancellationToken ct)
    {
        (var body, IndexProblem) = await Try(limit => Read("", limit), ct).ConfigureAwait(false);
        if (body is null)
        {
            return;
        }

        var index = new Dictionary<GroupVersion, string?>();
        foreach (var (path, item) in body.Paths ?? [])
        {
            if (GroupVersion.OfPath(path) is { } version)
            {
                index[version] = item?.Address;
            }
        }

        if (index.Count != _index.Count || index.Any(entry => _index.GetValueOrDefault(entry.Key) != entry.Value))
        {
            (_catalog, HasNews) = (null, true);
        }

        _index = index;
    }

    /// <param name="version">One of <see cref="Versions"/>.</param>
    public async Task<Fetched<IReadOnlyList<ServedResource>>> Resources(GroupVersion version, CancellationToken ct)
    {
        _used.Add(version);
        if (!_documents.TryGetValue(version, out var document) || document.Address != _index[version])
        {
            document = _documents[version] = new Document(_index[version], await Try(Convert, ct).ConfigureAwait(false));
        }

        return document.Resources;

        async Task<IReadOnlyList<ServedResource>> Convert(CancellationToken limit) =>
            new OpenApiDocument(await Read(version.Path, limit).ConfigureAwait(false)).Resources(version);
    }

    public async Task<Fetched<ResourceCatalog>> Catalog(CancellationToken ct) =>
        _catalog ??= await Try(limit => source.Discover(limit).AsTask(), ct).ConfigureAwait(false);

    /// <summary>Forgets failures, so that they are tried again, and documents that nobody has asked for since the last call.</summary>
    public void Prune()
    {
        foreach (var (version, document) in _documents)
        {
            if (document.Resources.Problem is not null || !_used.Contains(version))
            {
                _documents.Remove(version);
            }
        }

        _used.Clear();
        (_catalog, HasNews) = (null, false);
    }

    private async Task<OpenApiBody> Read(string path, CancellationToken ct)
    {
        var name = $"/openapi/v3/{path}".TrimEnd('/');
        await using var response = await source.OpenApi(path, ct).ConfigureAwait(false);
        if (response.StatusCode != 200)
        {
            throw new IOException($"the API answers GET {name} with status {response.StatusCode}");
        }

        var limit = new SizeLimit(name, MaxDocumentBytes, "check the rule with 'daytwo rules explain -f RULE -f CRD'");
        var body = await limit.ReadAll(response.Body, ct).ConfigureAwait(false);
        return JsonSerializer.Deserialize(body, OpenApiJson.Default.OpenApiBody) ?? new();
    }

    private async Task<Fetched<T>> Try<T>(Func<CancellationToken, Task<T>> read, CancellationToken ct) where T : class
    {
        using var timeout = new CancellationTokenSource(Patience, time);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            return new(await read(both.Token).ConfigureAwait(false), null);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            HasNews = true;
            var why = timeout.IsCancellationRequested ? $"the API did not answer within {Patience.Seconds} seconds" : e.Message;
            return new(null, $"its schema cannot be read: {why}");
        }
    }

    private sealed record Document(string? Address, Fetched<IReadOnlyList<ServedResource>> Resources);
}

/// <summary>What was read, or why it could not be.</summary>
public sealed record Fetched<T>(T? Value, string? Problem) where T : class;
