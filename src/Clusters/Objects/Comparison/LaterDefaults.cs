using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Comparison;

/// <summary>
/// Gives saved custom resources the defaults that their definitions gained after they were stored. The API adds those whenever it is
/// asked, so they are no change. Neither is the loss of a stored field that the API had already stopped showing.
/// </summary>
public sealed class LaterDefaults
{
    private readonly Dictionary<string, JsonObject> _definitions = new(StringComparer.Ordinal);

    /// <summary>The definition that each object had when it was saved.</summary>
    private readonly Dictionary<ObjectKey, Lazy<OfflineApi>> _former = [];

    /// <summary>Notes the definitions that objects had at a revision of their snapshot. The first note of an object counts.</summary>
    public void AddFormer(SavedCluster snapshot, IEnumerable<(ObjectKey Key, long Revision)> objects)
    {
        var apis = new Dictionary<long, Lazy<OfflineApi>>();
        foreach (var moment in objects.Where(one => !SavedCluster.IsBuiltIn(one.Key)).GroupBy(one => (one.Key.Definition, one.Revision)))
        {
            if (snapshot.At(moment.Key.Definition, moment.Key.Revision) is { Json: { } json } definition)
            {
                apis.TryAdd(definition.Revision, new(() => new OfflineApi([json])));
                moment.ToList().ForEach(one => _former.TryAdd(one.Key, apis[definition.Revision]));
            }
        }
    }

    /// <summary>Takes definitions of snapshots. Of several with one name, the first counts.</summary>
    public void Add(IEnumerable<JsonObject> definitions)
    {
        foreach (var definition in definitions)
        {
            _definitions.TryAdd(definition.Map("metadata").Text("name"), definition);
        }
    }

    /// <summary>Takes the definitions of these objects from the cluster instead, where it shows them.</summary>
    public async Task Ask(LiveLookup cluster, IEnumerable<SavedObject> objects, CancellationToken ct)
    {
        foreach (var (key, found) in await cluster.Find(Needed(objects).Select(key => (key, "apiextensions.k8s.io/v1")), ct))
        {
            _definitions[key.Name] = found.Json;
        }
    }

    /// <returns>The objects in the same order.</returns>
    public IReadOnlyList<SavedObject> Fill(IReadOnlyCollection<SavedObject> objects)
    {
        var api = new OfflineApi(Needed(objects).Select(key => _definitions.GetValueOrDefault(key.Name)).OfType<JsonObject>());
        return [.. objects.Select(saved => SavedCluster.IsBuiltIn(saved.Key) ? saved : Filled(saved, api))];
    }

    private static IEnumerable<ObjectKey> Needed(IEnumerable<SavedObject> objects) =>
        objects.Where(saved => !SavedCluster.IsBuiltIn(saved.Key)).Select(saved => saved.Key.Definition).Distinct();

    private SavedObject Filled(SavedObject saved, OfflineApi api)
    {
        if (saved.Json is not { } json)
        {
            return saved;
        }

        var filled = (JsonObject)json.DeepClone();
        var read = api.Read(json).Json;
        AddMissing(filled, read);
        if (!JsonNode.DeepEquals(filled, read) && _former.TryGetValue(saved.Key, out var former))
        {
            DropUnseen(filled, read, former.Value.Read(json).Json);
            filled["metadata"] = json["metadata"]?.DeepClone();
        }

        return saved with { Json = filled };
    }

    private static void DropUnseen(JsonNode? saved, JsonNode? now, JsonNode? then)
    {
        if (saved is JsonArray entries && now is JsonArray nowEntries && then is JsonArray thenEntries)
        {
            entries.Zip(nowEntries, thenEntries).ToList().ForEach(entry => DropUnseen(entry.First, entry.Second, entry.Third));
        }
        else if (saved is JsonObject fields && now is JsonObject nowFields && then is JsonObject thenFields)
        {
            fields.Drop([.. fields.Select(field => field.Key).Except(nowFields.Concat(thenFields).Select(field => field.Key))]);
            fields.ToList().ForEach(field => DropUnseen(field.Value, nowFields[field.Key], thenFields[field.Key]));
        }
    }

    /// <summary>A field that the definition has lost since stays, so that its loss is reported.</summary>
    private static void AddMissing(JsonNode? saved, JsonNode? read)
    {
        if (saved is JsonArray entries && read is JsonArray readEntries)
        {
            entries.Zip(readEntries).ToList().ForEach(pair => AddMissing(pair.First, pair.Second));
        }
        else if (saved is JsonObject fields && read is JsonObject readFields)
        {
            foreach (var (name, value) in readFields)
            {
                AddMissing(fields[name] ??= value?.DeepClone(), value);
            }
        }
    }
}
