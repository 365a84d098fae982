using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Search;

/// <summary>Reads the lives of objects in one snapshot. It decodes only the last states of each.</summary>
internal sealed class LifeReader
{
    private readonly string _name;
    private readonly SavedCluster _cluster;
    private readonly long _revision;
    private readonly DateTimeOffset _takenAt;
    private readonly Teardowns _teardowns;

    /// <param name="revision">Later changes are left out.</param>
    /// <param name="takenAt">Stands for times that the leases in the snapshot do not tell.</param>
    public LifeReader(string name, SavedCluster cluster, long revision, DateTimeOffset takenAt)
    {
        (_name, _cluster, _revision, _takenAt) = (name, cluster, revision, takenAt);
        _teardowns = new Teardowns(cluster, revision, TimeOf);
    }

    public StoredSpan Span => new(TimeOf(_cluster.FirstRevision), TimeOf(_revision));

    /// <returns>The newest first.</returns>
    public IEnumerable<SavedLife> Of(ObjectKey key) =>
        _cluster.LivesOf(key, _revision).Select(life => Read(life.States, life.DeletedAt)).OfType<SavedLife>();

    /// <summary>Goes back to the last state before anything began to tear the object down. All that goes together gets one time.</summary>
    /// <param name="states">The newest first.</param>
    /// <returns>Null when no state is stored, or the teardown itself made the object.</returns>
    private SavedLife? Read(IEnumerable<SavedObject> states, long? deletedAt)
    {
        var end = deletedAt - 1 ?? _revision;
        Deletion? deletion = null;
        Deletion? guessed = null;
        SavedObject? torn = null;
        SavedObject? passedOver = null;
        foreach (var state in states)
        {
            if (deletion is null && deletedAt is { } gone)
            {
                deletion = _teardowns.Of(state, gone);
                guessed = deletion is null ? _teardowns.OfFinalizer(state.Key, gone) : null;
                deletion ??= guessed ?? Deletion.At(TimeOf(gone), gone);
            }

            // A guess is not enough to pass over the creation of an object.
            var teardown = _teardowns.Of(state, state.Revision) ?? (state.Revision > guessed?.Revision && !state.IsNew ? guessed : null);
            if (teardown is null && !state.IsTerminating)
            {
                return Life(state) with { PassedOver = passedOver };
            }

            passedOver ??= state.IsTerminating ? null : state;
            (end, torn, deletion) = (state.Revision - 1, state, EndOf(state, teardown) ?? deletion);
        }

        if (torn is null || (torn.IsNew && deletion is not null))
        {
            return null;
        }

        // etcd has forgotten what it was before.
        return Life(torn) with { IsTornDown = !torn.IsTerminating && !torn.IsNew };

        SavedLife Life(SavedObject last) => new(last, _name, Math.Min(_revision, Math.Max(end, _cluster.FirstRevision)), deletion);
    }

    /// <returns>The deletion that a state is proof of; null when the object may outlive the teardown.</returns>
    private Deletion? EndOf(SavedObject state, Deletion? teardown)
    {
        if (state.IsTerminating)
        {
            var asked = Deletion.At(Teardowns.AskedAt(state) ?? TimeOf(state.Revision), state.Revision);
            return teardown is not null && teardown.By <= asked.By + Teardowns.ClockError ? teardown : asked;
        }

        return _teardowns.IsEmptied(state.Key.Namespace, state.Revision) || HelmRelease.HasEnded(state.Key, state.Json) ? teardown : null;
    }

    private DateTimeOffset TimeOf(long at) => _cluster.Clock.At(at) ?? _takenAt;
}
