using System.Text.Json.Nodes;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.History;

/// <summary>Puts the states of objects from any number of snapshots into the order in which they happened.</summary>
/// <remarks>Snapshots give that order, and revisions only within one: after a restore, revisions and states come again.</remarks>
public sealed class ObjectTimelines
{
    /// <summary>The oldest first.</summary>
    private readonly List<Part> _snapshots = [];
    private readonly HashSet<ObjectKey> _selected = [];

    /// <summary>Takes the next snapshot, which is older than the one before.</summary>
    /// <param name="until">Later changes are left out.</param>
    public void Add(SavedCluster cluster, ObjectSelection selection, long until)
    {
        var states = cluster.Keys(selection)
            .ToDictionary(key => key, key => cluster.States(key).TakeWhile(state => state.Revision <= until).ToArray());
        Add(cluster.FirstRevision, cluster.Clock.At(cluster.FirstRevision), states, selection.Filter);
    }

    /// <param name="first">The first revision of which the snapshot has every change.</param>
    /// <param name="firstAt">When that was.</param>
    /// <param name="filter">An object is told of if any of its states fits.</param>
    public void Add(long first, DateTimeOffset? firstAt, Dictionary<ObjectKey, ObjectState[]> states, Predicate<JsonObject>? filter)
    {
        _snapshots.Insert(0, new Part(first, firstAt, states));
        _selected.UnionWith(states.Where(one => one.Value.Any(Fits)).Select(one => one.Key));

        bool Fits(ObjectState state) => filter is null || (state.Object?.Json is { } json && filter(json));
    }

    /// <summary>What happened to each object, oldest first.</summary>
    public IEnumerable<ObjectChange> Changes(bool withStatus) =>
        _selected.SelectMany(key => Changes(key, withStatus))
            .OrderBy(one => one.Snapshot)
            .ThenBy(one => one.Order)
            .ThenBy(one => one.Change.Key, ObjectKey.Order)
            .Select(one => one.Change);

    private static bool IsSame(ObjectState one, ObjectState other) =>
        one.Revision == other.Revision && !one.IsLatest && JsonNode.DeepEquals(one.Object?.Json, other.Object?.Json);

    private static string Uid(ObjectState state) => state.Object?.Json.Map("metadata").Text("uid") ?? "";

    private IEnumerable<(int Snapshot, long Order, ObjectChange Change)> Changes(ObjectKey key, bool withStatus)
    {
        var told = new List<ObjectState>();
        DateTimeOffset? last = null;
        foreach (var (index, snapshot) in _snapshots.Index())
        {
            var order = 0L;
            foreach (var (state, isRestored) in News(snapshot, snapshot.States.GetValueOrDefault(key, []), [.. told]))
            {
                if (ObjectChanges.Between(key, told.LastOrDefault(), state, withStatus) is { } change)
                {
                    told.Add(state);
                    order = Math.Max(order, change.Revision);
                    // A time that comes from the leases is up to ten seconds early.
                    last = change.At < last ? last : change.At;
                    var kind = isRestored ? ChangeKind.Restored : change.Kind;
                    yield return (index, order, change with { Kind = kind, At = isRestored ? null : last });
                }
            }
        }
    }

    /// <summary>The states of a snapshot that follow those which older snapshots had.</summary>
    private static IEnumerable<(ObjectState State, bool IsRestored)> News(Part snapshot, ObjectState[] states, ObjectState[] told)
    {
        if (told is not [.., var last])
        {
            return states.Select(state => (state, false));
        }

        if (Array.FindIndex(states, state => IsSame(last, state)) is >= 0 and var known)
        {
            return states[(known + 1)..].Select(state => (state, false));
        }

        var byRevision = told.ToLookup(state => state.Revision);
        var shared = Array.FindLastIndex(states, state => byRevision[state.Revision].Any(earlier => IsSame(earlier, state)));
        var wentBack = shared >= 0 || (states is [var first, ..] && first.Revision <= last.Revision && !last.IsLatest);
        if (wentBack)
        {
            return states[Math.Max(shared, 0)..].Select((state, index) => (state, index == 0 && state.Object is not null));
        }

        // A snapshot without an object, or with another of that name, proves its deletion, though compaction took the record of it.
        var isGone = states is [] || (Uid(last).Length > 0 && Uid(states[0]).Length > 0 && Uid(states[0]) != Uid(last));
        var goneBy = states is [var next, ..] ? Math.Min(next.Revision, snapshot.First) : snapshot.First;
        ObjectState[] absence = isGone ? [new ObjectState(goneBy, null, snapshot.FirstAt) { IsLatest = true }] : [];
        return absence.Concat(states).Select(state => (state, false));
    }

    private sealed record Part(long First, DateTimeOffset? FirstAt, Dictionary<ObjectKey, ObjectState[]> States);
}
