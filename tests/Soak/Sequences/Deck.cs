namespace Daytwo.Soak.Sequences;

/// <summary>Deals every card once before it deals any again, so that a run of an hour misses little.</summary>
internal sealed class Deck<T>(Random random, params T[] cards)
{
    private readonly List<T> _left = [];

    public T Draw()
    {
        if (_left.Count == 0)
        {
            _left.AddRange(cards);
        }

        var index = random.Next(_left.Count);
        var card = _left[index];
        _left.RemoveAt(index);
        return card;
    }
}
