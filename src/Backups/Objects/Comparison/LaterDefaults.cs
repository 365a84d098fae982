using System.Text.Json.Nodes;
using Daytwo.Embedded.Offline;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Comparison;

/// <summary>
/// Gives saved custom resources the defaults that their definitions gained after they were stored. The API adds those whenever it is
/// asked, so they are no change.
/// </summary>
internal sealed class LaterDefaults
{
    private readonly Dictionary<string, JsonObject> _definitions = new(StringComparer.Ordinal);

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

    private static SavedObject Filled(SavedObject saved, OfflineApi api)
    {
        if (saved.Json is not { } json)
        {
            return saved;
        }

        var filled = (JsonObject)json.DeepClone();
        AddMissing(filled, api.Read(json).Json);
        return saved with { Json = filled };
    }

    /// <summary>A field that the definition has lost stays, so that its loss is reported.</summary>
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
