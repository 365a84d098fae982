using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Search;

/// <summary>The lives of objects in a row of snapshots, which come newest first.</summary>
internal sealed class LifeHistory
{
    private readonly Dictionary<ObjectKey, List<SavedLife>> _lives = [];

    /// <summary>From the start of the oldest snapshot to the end of the newest; null before the first.</summary>
    public StoredSpan? Span { get; private set; }

    /// <summary>Of each object, the newest life comes first.</summary>
    public IEnumerable<SavedLife> Lives => _lives.Values.SelectMany(lives => lives);

    public void Add(StoredSpan span, IEnumerable<SavedLife> lives)
    {
        foreach (var life in lives)
        {
            if (!_lives.TryGetValue(life.Key, out var known))
            {
                _lives[life.Key] = known = [];
            }

            Add(known, life, span);
        }

        Span = new StoredSpan(span.Start, Span?.End ?? span.End);
    }

    private void Add(List<SavedLife> known, SavedLife life, StoredSpan span)
    {
        var same = known.FindIndex(other => other.Uid == life.Uid && (life.Uid.Length > 0 || life.Deletion is null));
        if (same >= 0)
        {
            if (known[same].Last.IsTerminating && life.Deletion is not null)
            {
                known[same] = life;
            }
            else if (known[same].IsTornDown)
            {
                known[same] = life with { Deletion = life.Deletion ?? known[same].Deletion, PassedOver = known[same].Last };
            }
        }
        else if (life.Deletion is null && Span is { } newer)
        {
            // The newer snapshot has nothing of it, so it went between the two.
            known.Add(life with { Deletion = new Deletion(span.End, newer.Start > span.End ? newer.Start : span.End) });
        }
        else
        {
            known.Add(life);
        }
    }
}
