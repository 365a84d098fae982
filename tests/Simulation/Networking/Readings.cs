using System.Buffers.Text;
using Daytwo.Embedded.Store;
using Daytwo.Simulation.Kubernetes;

namespace Daytwo.Simulation.Networking;

/// <summary>How far the lists and watches of one process have come. Judges hold it to what it could have read, and to no more.</summary>
internal sealed class Readings(World world)
{
    private Dictionary<string, Position> _delivered = [];

    /// <summary>Computing takes no virtual time, so no decision is older than the last moment without an open request.</summary>
    private Dictionary<string, Position> _atRest = [];

    private int _openRequests;
    private TimeSpan _answeredAt;

    private static ReadOnlySpan<byte> Field => "\"resourceVersion\":\""u8;

    public void BeginRequest()
    {
        if (_openRequests++ == 0 && world.Scheduler.Now > _answeredAt)
        {
            _atRest = _delivered;
        }
    }

    public void EndRequest() => (_openRequests, _answeredAt) = (_openRequests - 1, world.Scheduler.Now);

    /// <param name="json">A list, or events of a watch, as they have reached the process.</param>
    public void Note(Source source, ReadOnlySpan<byte> json)
    {
        var revision = _delivered.TryGetValue(source.Collection, out var known) && known.Data == source.Data ? known.Revision : 0;
        for (var at = json.IndexOf(Field); at >= 0; at = json.IndexOf(Field))
        {
            json = json[(at + Field.Length)..];
            revision = Utf8Parser.TryParse(json, out long number, out _) ? Math.Max(revision, number) : revision;
        }

        if (revision > 0)
        {
            _delivered = new(_delivered) { [source.Collection] = new Position(source.Data, revision) };
        }
    }

    /// <summary>What a decision may rest on: the objects at its earliest begin, as they have arrived, or as they are.</summary>
    /// <returns>For each of these, a function that lists a collection.</returns>
    public IEnumerable<Func<string, StoredObject[]>> Views(ApiObjects present) =>
        [collection => Read(_atRest, collection, present), collection => Read(_delivered, collection, present), present.All];

    private static StoredObject[] Read(Dictionary<string, Position> positions, string collection, ApiObjects present) =>
        positions.TryGetValue(collection, out var position) ? position.Data.AllAt(collection, position.Revision) : present.All(collection);

    private readonly record struct Position(ApiObjects Data, long Revision);
}

/// <summary>Where the objects of an answer come from.</summary>
internal sealed record Source(ApiObjects Data, string Collection)
{
    /// <returns>Null unless the request lists or watches Nodes, or one of Daytwo's kinds.</returns>
    public static Source? Of(HttpRequestMessage request, IServer server)
    {
        var collection = request.RequestUri!.AbsolutePath.Split('/') switch
        {
            ["", "api", "v1", "nodes"] => "nodes",
            ["", "apis", "daytwo.dev", _, var plural] => plural + ".daytwo.dev",
            _ => null,
        };
        var isRead = request.Method == HttpMethod.Get && collection is not null;
        return isRead && server is Services.ApiServer api ? new Source(api.Objects, collection!) : null;
    }
}
