using System.Runtime.CompilerServices;
using System.Text;
using Daytwo.Embedded;
using Daytwo.Embedded.Store;
using Daytwo.Kubernetes.Transport;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>The objects in one cluster of etcd. Simulated programs and judges read them directly, which costs no time.</summary>
internal sealed class ApiObjects
{
    private const int KeptChanges = 2000;
    private const string Definitions = "customresourcedefinitions.apiextensions.k8s.io";

    private static readonly Caller System = Caller.Administrator("kubernetes");
    private static readonly ConditionalWeakTable<StoredObject, Record> Records = [];

    private readonly Queue<Change> _history = new();
    private readonly World _world;

    /// <param name="restored">Null for a new cluster.</param>
    public ApiObjects(World world, Content? restored)
    {
        _world = world;
        var clock = new Process(world, null, "etcd");
        Api = new EmbeddedApi(
            new() { Clock = clock, Random = new Random(world.Chance.Next()), History = KeptChanges, ServiceAccounts = false });
        if (restored is not null)
        {
            Load(restored);
        }

        CompactedRevision = Revision;
        Api.Store.Changed += Note;
    }

    public event Action<Change>? Changed;

    public EmbeddedApi Api { get; }

    public long Revision => Api.Store.Revision;

    public long CompactedRevision { get; private set; }

    public IEnumerable<Change> History => _history;

    /// <summary>Counts the changes of what controllers and kubelets act on, so that they can rest.</summary>
    public long WorkloadChanges { get; private set; }

    public static Record RecordOf(StoredObject stored) => Records.GetValue(
        stored, _ => new Record(
            stored.Revision, $"/registry/{FolderOf(stored.Collection)}/{stored.Key}", Encoding.UTF8.GetBytes(stored.Value.ToJsonString())));

    public Content Content() => new(Revision, [.. Api.Store.Everything().Select(RecordOf)]);

    public StoredObject? Find(string collection, string? ns, string name) => Api.Store.Get(collection, ns, name);

    public StoredObject[] All(string collection) => [.. Api.Store.List(collection)];

    /// <summary>The objects as they were at a revision, as far back as the history goes.</summary>
    public StoredObject[] AllAt(string collection, long revision)
    {
        var objects = All(collection).ToDictionary(stored => stored.Key);
        foreach (var change in _history.Where(one => one.Collection == collection && one.Revision > revision).Reverse())
        {
            objects.Remove(change.Object.Key);
            if (change.Previous is { } previous)
            {
                objects[previous.Key] = previous;
            }
        }

        return [.. objects.Values];
    }

    /// <summary>Writes as a controller does, unless that changes nothing.</summary>
    public void Change(StoredObject stored, Action<JsonObject> change)
    {
        if (Find(stored.Collection, stored.Namespace, stored.Name) is not { } current)
        {
            return;
        }

        var changed = current.Value.DeepClone().AsObject();
        change(changed);
        if (!JsonNode.DeepEquals(changed, current.Value))
        {
            Api.Store.Put(stored.Collection, changed);
        }
    }

    /// <summary>Creates an object, unless its namespace is missing.</summary>
    public void Create(string collection, JsonNode created)
    {
        var (code, answer) = Send(HttpMethod.Post, PathOf(collection, created.Text("metadata.namespace")), created.ToJsonString());
        if (code >= 300 && code != 404)
        {
            throw new InvalidOperationException($"{created.ToJsonString()} was refused: {answer}");
        }
    }

    public void Delete(StoredObject stored, bool atOnce = false) => Send(
        HttpMethod.Delete, $"{PathOf(stored.Collection, stored.Namespace)}/{stored.Name}", atOnce ? """{"gracePeriodSeconds": 0}""" : "{}");

    public (int Code, string Answer) Send(HttpMethod method, string path, string body, string type = "application/json")
    {
        var answer = Api.Handle(new ApiRequest(method, path) { ContentType = type, Body = Encoding.UTF8.GetBytes(body) }, System);
        using var reader = new StreamReader(answer.Body);
        return (answer.StatusCode, reader.ReadToEnd());
    }

    public static string PathOf(string collection, string? ns)
    {
        var parts = collection.Split('.', 2);
        var group = parts is [_, var name] ? $"/apis/{name}/{(name == "daytwo.dev" ? "v1alpha1" : "v1")}" : "/api/v1";
        return ns is null ? $"{group}/{parts[0]}" : $"{group}/namespaces/{ns}/{parts[0]}";
    }

    private static string FolderOf(string collection) => collection.Split('.', 2) switch
    {
        ["nodes"] => "minions",
        ["services"] => "services/specs",
        [var plural, "daytwo.dev" or "apiextensions.k8s.io"] parts => $"{parts[1]}/{plural}",
        var parts => parts[0],
    };

    private static string CollectionOf(Record record, JsonObject value)
    {
        var (path, version) = (record.Key.Split('/'), value.Text("apiVersion")!.Split('/'));
        var plural = path[2] switch { "minions" => "nodes", "daytwo.dev" or "apiextensions.k8s.io" => path[3], var usual => usual };
        return version is [var group, _] ? $"{plural}.{group}" : plural;
    }

    private void Load(Content content)
    {
        var objects = content.Records.Select(record => (record, Value: JsonNode.Parse(record.Value)!.AsObject()))
            .Select(one => (one.record.Revision, Collection: CollectionOf(one.record, one.Value), one.Value));
        foreach (var (revision, collection, value) in objects.OrderBy(one => one.Collection != Definitions).ThenBy(one => one.Revision))
        {
            Api.Store.Revision = revision - 1;
            Api.Store.Put(collection, value);
        }

        Api.Store.Revision = content.Revision;
        Api.Compact(content.Revision);
    }

    private void Note(Change change)
    {
        _history.Enqueue(change);
        if (_history.Count > KeptChanges)
        {
            CompactedRevision = _history.Dequeue().Revision;
        }

        if (change.Collection is "pods" or "nodes" or "namespaces" or "configmaps" or "poddisruptionbudgets.policy"
            || change.Collection.EndsWith(".apps", StringComparison.Ordinal))
        {
            WorkloadChanges++;
        }

        _world.NoteChange(change);
        Changed?.Invoke(change);
    }
}
