using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.History;

/// <summary>One change in the life of an object.</summary>
/// <param name="At">When; null when nothing in the snapshot says so.</param>
/// <param name="Fields">What was changed; empty for creations and deletions, and where the state before is not stored.</param>
public sealed record ObjectChange(ObjectKey Key, long Revision, DateTimeOffset? At, ChangeKind Kind, IReadOnlyList<FieldChange> Fields);

/// <summary>What happened to an object.</summary>
public enum ChangeKind
{
    Created,
    Changed,

    /// <summary>It was changed, and what changed is not known: the state before is no longer stored, or cannot be read.</summary>
    Stored,

    /// <summary>Somebody asked for its deletion, which finalizers or its content delayed.</summary>
    Terminating,
    Deleted,

    /// <summary>It was deleted at this revision or before.</summary>
    Gone,

    /// <summary>It went back to an earlier state, because the cluster was restored.</summary>
    Restored,
}

/// <summary>Tells the life of an object by its states.</summary>
internal static class ObjectChanges
{
    /// <summary>How much two clocks of a cluster may differ.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(15);

    /// <param name="states">Of one object, from any number of snapshots.</param>
    /// <param name="withStatus">Whether to include changes of the status, which controllers write.</param>
    /// <returns>Oldest first.</returns>
    public static IReadOnlyList<ObjectChange> Of(ObjectKey key, IEnumerable<ObjectState> states, bool withStatus = false)
    {
        var changes = new List<ObjectChange>();
        ObjectState? before = null;
        foreach (var state in states.OrderBy(state => state.Revision).ThenBy(state => state.IsLatest).DistinctBy(state => state.Revision))
        {
            if (Between(key, before, state, withStatus) is { } change)
            {
                changes.Add(change);
                before = state;
            }
        }

        return changes;
    }

    /// <param name="before">Null when no earlier state is known.</param>
    /// <returns>Null when the object was gone already.</returns>
    internal static ObjectChange? Between(ObjectKey key, ObjectState? before, ObjectState state, bool withStatus) =>
        state.Object is null && before is { Object: null }
            ? null
            : new ObjectChange(key, state.Revision, Time(state), Kind(before, state), Fields(before, state, withStatus));

    private static ChangeKind Kind(ObjectState? before, ObjectState state) => state switch
    {
        { Object: null, IsLatest: true } => ChangeKind.Gone,
        { Object: null } => ChangeKind.Deleted,
        { Object.IsTerminating: true } when before?.Object is not { IsTerminating: true } => ChangeKind.Terminating,
        _ when before is { Object: null } || state.Object.IsNew => ChangeKind.Created,
        _ => before?.Object?.Json is null || state.Object.Json is null ? ChangeKind.Stored : ChangeKind.Changed,
    };

    private static IReadOnlyList<FieldChange> Fields(ObjectState? before, ObjectState state, bool withStatus) =>
        before?.Object?.Json is { } old && state.Object?.Json is { } now ? FieldChanges.Between(old, now, withStatus) : [];

    /// <summary>What the object says of the change, which is exact to the second, if the leases do not contradict it.</summary>
    private static DateTimeOffset? Time(ObjectState state)
    {
        var own = state.Object?.Json?["metadata"] is JsonObject metadata ? Newest(metadata) : null;
        return own is null || own < state.Clock - Tolerance ? state.Clock : own;
    }

    private static DateTimeOffset? Newest(JsonObject metadata) =>
        (metadata["managedFields"] as JsonArray ?? [])
            .Select(entry => RevisionClock.Time(entry?["time"]))
            .Append(RevisionClock.Time(metadata["creationTimestamp"]))
            .Max();
}
