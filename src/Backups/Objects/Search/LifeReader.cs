using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Reads the lives of objects in one snapshot. It decodes only the last states of each.</summary>
/// <param name="revision">Later changes are left out.</param>
/// <param name="takenAt">Stands for times that the leases in the snapshot do not tell.</param>
internal sealed class LifeReader(string name, SavedCluster cluster, long revision, DateTimeOffset takenAt)
{
    /// <summary>The changes of each namespace, newest first.</summary>
    private readonly Dictionary<string, (long Revision, bool IsTerminating)[]> _namespaces = new(StringComparer.Ordinal);

    public StoredSpan Span => new(TimeOf(cluster.FirstRevision), TimeOf(revision));

    /// <returns>The newest first.</returns>
    public IEnumerable<SavedLife> Of(ObjectKey key)
    {
        var (end, isFound) = (revision, false);
        Deletion? deletion = null;
        SavedObject? terminating = null;
        foreach (var (changedAt, read) in cluster.ChangesOf(key).Where(change => change.Revision <= revision))
        {
            if (read is null)
            {
                (end, isFound, deletion, terminating) = (changedAt - 1, false, Deletion.At(TimeOf(changedAt)), null);
                continue;
            }

            if (isFound)
            {
                continue;
            }

            var state = read();
            if (state.IsTerminating || WasTornDown(key.Namespace, changedAt))
            {
                (end, deletion, terminating) = (changedAt - 1, Deletion.At(AskedAt(state) ?? TimeOf(changedAt)), state);
                continue;
            }

            isFound = true;
            yield return Life(state);
        }

        // etcd has forgotten what it was before.
        if (!isFound && terminating is not null)
        {
            yield return Life(terminating);
        }

        SavedLife Life(SavedObject last) => new(last, name, Math.Min(revision, Math.Max(end, cluster.FirstRevision)), deletion);
    }

    private static DateTimeOffset? AskedAt(SavedObject terminating)
    {
        var metadata = terminating.Json.Map("metadata");
        var grace = TimeSpan.FromSeconds(Math.Clamp(metadata.Number("deletionGracePeriodSeconds") ?? 0, 0, int.MaxValue));
        return RevisionClock.Time(metadata?["deletionTimestamp"]) - grace;
    }

    /// <summary>What controllers write while a namespace is emptied follows from that: a Job fails because its pod is gone.</summary>
    private bool WasTornDown(string? ns, long at)
    {
        if (ns is null)
        {
            return false;
        }

        if (!_namespaces.TryGetValue(ns, out var changes))
        {
            var all = cluster.ChangesOf(ObjectKey.OfNamespace(ns));
            _namespaces[ns] = changes = [.. all.Select(change => (change.Revision, change.Read?.Invoke().IsTerminating == true))];
        }

        return changes.FirstOrDefault(change => change.Revision <= at).IsTerminating;
    }

    private DateTimeOffset TimeOf(long at) => cluster.Clock.At(at) ?? takenAt;
}
