using System.Text.Json.Nodes;
using Daytwo.Objects.Helm;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>
/// Knows the teardowns in one snapshot: the deletions that take other objects with them, and change some of those first. A Job fails
/// because its pod is gone, a finalizer scales a StatefulSet to zero, Helm marks its record.
/// </summary>
/// <param name="until">Later changes are left out.</param>
/// <param name="timeOf">When a revision was.</param>
internal sealed class Teardowns(SavedCluster cluster, long until, Func<long, DateTimeOffset> timeOf)
{
    /// <summary>By this much the times of the leases and those in objects may disagree.</summary>
    public static readonly TimeSpan ClockError = TimeSpan.FromSeconds(10);

    /// <summary>An owner or a release can be stuck for months while people go on using and changing its objects.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    private readonly Dictionary<ObjectKey, Ending[]> _endings = [];
    private readonly Dictionary<HelmRelease, Ending[]> _uninstalls = [];
    private readonly Dictionary<string, Ending[]> _finalizations = new(StringComparer.Ordinal);

    private ILookup<HelmRelease?, ObjectKey> Records => field ??= cluster.AllKeys.ToLookup(HelmRelease.OfRecord);

    private ILookup<string?, ObjectKey> CustomResources =>
        field ??= cluster.AllKeys.Where(key => !SavedCluster.IsBuiltIn(key)).ToLookup(key => key.Namespace);

    /// <summary>When the deletion of a terminating object was asked for; null for another object.</summary>
    public static DateTimeOffset? AskedAt(SavedObject state)
    {
        var metadata = state.Json.Map("metadata");
        var grace = TimeSpan.FromSeconds(Math.Clamp(metadata.Number("deletionGracePeriodSeconds") ?? 0, 0, int.MaxValue));
        return RevisionClock.Time(metadata?["deletionTimestamp"]) - grace;
    }

    /// <summary>The start of the first teardown that an object was part of at a revision; null when there was none.</summary>
    public Deletion? Of(SavedObject state, long at) => Of(state, at, []);

    /// <summary>
    /// A guess for an object that no teardown is known to have deleted. Not every operator makes its resource the owner, so what goes
    /// while a finalizer in its namespace is briefly at work is taken for its work.
    /// </summary>
    public Deletion? OfFinalizer(ObjectKey key, long deletedAt)
    {
        if (key.Namespace is not { } ns)
        {
            return null;
        }

        if (!_finalizations.TryGetValue(ns, out var endings))
        {
            _finalizations[ns] = endings = [.. CustomResources[ns].SelectMany(Endings).Where(IsBriefFinalization)];
        }

        var working = endings.Where(ending => ending.State.Key != key && ending.IsUnderWay(deletedAt));
        return Earliest(working.Select(ending => StartOf(ending, [key])));

        bool IsBriefFinalization(Ending ending) =>
            ending.State.IsTerminating && ending.End <= until && timeOf(ending.End) - ending.Start.By <= DeletionWindow.Together;
    }

    /// <summary>Whether all that is in a namespace was bound to go at a revision.</summary>
    public bool IsEmptied(string? ns, long at) => ns is not null && Endings(ObjectKey.OfNamespace(ns)).Any(ending => ending.IsUnderWay(at));

    private static Deletion? Earliest(IEnumerable<Deletion?> starts) => starts.OfType<Deletion>().MinBy(start => start.Revision);

    /// <param name="path">The objects that led here. Owners can form a circle.</param>
    private Deletion? Of(SavedObject state, long at, HashSet<ObjectKey> path)
    {
        if (!path.Add(state.Key))
        {
            return null;
        }

        var key = state.Key;
        var ofNamespace = key.Namespace is { } ns ? OfContainer(ObjectKey.OfNamespace(ns), at, path) : null;
        var ofDefinition = SavedCluster.IsBuiltIn(key) ? null : OfContainer(key.Definition, at, path);
        Deletion?[] others = [ofDefinition, OfOwners(state, at, path), OfRelease(state, at)];
        path.Remove(key);
        return Earliest(others.Where(start => IsRecent(start, at)).Append(ofNamespace));
    }

    private bool IsRecent(Deletion? start, long at) =>
        start is not null && timeOf(Math.Max(at, cluster.FirstRevision)) - start.By <= Longest;

    /// <summary>A namespace or a definition ends only after all of its objects.</summary>
    private Deletion? OfContainer(ObjectKey key, long at, HashSet<ObjectKey> path) =>
        Endings(key).FirstOrDefault(ending => ending.IsUnderWay(at)) is { } found ? StartOf(found, path) : null;

    /// <summary>An object stays as long as one of its owners does.</summary>
    private Deletion? OfOwners(SavedObject state, long at, HashSet<ObjectKey> path)
    {
        Deletion?[] starts = [.. state.Json.Map("metadata").Items("ownerReferences").Select(owner => OfOwner(owner, state.Key, at, path))];
        return starts.Contains(null) ? null : starts.MaxBy(start => start!.Revision);
    }

    private Deletion? OfOwner(JsonObject reference, ObjectKey owned, long at, HashSet<ObjectKey> path)
    {
        if (cluster.KeyOf(reference, owned.Namespace) is not { } key)
        {
            return null;
        }

        if (Endings(key).FirstOrDefault(ending => ending.Uid == reference.Text("uid") && ending.Begun <= at) is { } found)
        {
            return found.State.Json.Map("metadata").Texts("finalizers").Contains("orphan") ? null : StartOf(found, path);
        }

        return cluster.At(key, at) is { } owner && owner.Json.Map("metadata").Text("uid") == reference.Text("uid") ? Of(owner, at, path) : null;
    }

    private Deletion? OfRelease(SavedObject state, long at)
    {
        if (HelmRelease.Of(state) is not { } release)
        {
            return null;
        }

        if (!_uninstalls.TryGetValue(release, out var uninstalls))
        {
            _uninstalls[release] = uninstalls = [.. Records[release].SelectMany(Uninstalls)];
        }

        // Where the release has gone on, the mark on its old record is true history.
        return uninstalls.FirstOrDefault(one => one.IsUnderWay(at) && !(one.IsOvertaken && one.State.Key == state.Key))?.Start;
    }

    /// <summary>A deletion may itself be part of a greater teardown.</summary>
    private Deletion StartOf(Ending ending, HashSet<ObjectKey> path) => Earliest([Of(ending.State, ending.Begun, path), ending.Start])!;

    /// <summary>The deletions of an object, each from the request to its end.</summary>
    private Ending[] Endings(ObjectKey key)
    {
        if (_endings.TryGetValue(key, out var known))
        {
            return known;
        }

        var endings = new List<Ending>();
        foreach (var (deletedAt, states) in cluster.LivesOf(key, until))
        {
            if (states.TakeWhile(state => state.IsTerminating).LastOrDefault() is { } first)
            {
                var start = Deletion.At(AskedAt(first) ?? timeOf(first.Revision), first.Revision);
                endings.Add(new Ending(first, start, deletedAt ?? long.MaxValue));
            }
            else if (deletedAt is { } end && states.FirstOrDefault() is { } last)
            {
                endings.Add(new Ending(last, Deletion.At(timeOf(end), end), end));
            }
        }

        return _endings[key] = [.. endings];
    }

    /// <summary>Each from Helm's first mark on a record until that is deleted, has another status, or is followed by another.</summary>
    private IEnumerable<Ending> Uninstalls(ObjectKey record)
    {
        foreach (var (deletedAt, states) in cluster.LivesOf(record, until))
        {
            SavedObject[] marked = [.. states.TakeWhile(state => HelmRelease.HasEnded(record, state.Json))];
            if (marked.Length == 0)
            {
                continue;
            }

            var start = Deletion.At(TimeOfMark(marked[^1]), marked[^1].Revision) with { IsUninstall = true };
            var kept = marked.LastOrDefault(state => HelmRelease.IsUninstalled(state.Json));
            // History that is deleted long after its uninstall was history by then.
            if (kept is null || deletedAt is null || timeOf(deletedAt.Value) - start.By <= DeletionWindow.Together)
            {
                var (end, next) = (kept?.Revision ?? deletedAt ?? long.MaxValue, NextRecordAt(marked[^1], deletedAt));
                yield return new Ending(marked[^1], start, Math.Min(end, next - 1 ?? end)) { IsOvertaken = next is not null };
            }
        }
    }

    /// <returns>When a rollback or an installation made a later record beside a marked one; null when none did.</returns>
    private long? NextRecordAt(SavedObject marked, long? deletedAt) => Records[HelmRelease.OfRecord(marked.Key)]
        .Where(other => HelmRelease.NumberOf(other) > HelmRelease.NumberOf(marked.Key))
        .SelectMany(cluster.ChangesOf)
        .Where(change => change.Read is not null && change.Revision > marked.Revision && change.Revision <= (deletedAt ?? until))
        .Min(change => (long?)change.Revision);

    /// <summary>The leases tell nothing of the time before etcd's compaction.</summary>
    private DateTimeOffset TimeOfMark(SavedObject record)
    {
        var latest = timeOf(Math.Max(record.Revision, cluster.FirstRevision));
        return record.Revision < cluster.FirstRevision && HelmRelease.ModifiedAt(record.Json) is { } said && said < latest ? said : latest;
    }

    /// <param name="State">The object as it was when it began.</param>
    /// <param name="End">Its last revision.</param>
    private sealed record Ending(SavedObject State, Deletion Start, long End)
    {
        /// <summary>Whether it is an uninstall after which the release went on.</summary>
        public bool IsOvertaken { get; init; }

        public long Begun => Start.Revision!.Value;

        public string Uid => State.Json.Map("metadata").Text("uid");

        public bool IsUnderWay(long at) => Begun <= at && at <= End;
    }
}
