namespace Daytwo.Soak.Verdicts;

/// <summary>An object whose creation the API has acknowledged. Nothing changes or deletes it.</summary>
/// <param name="Key">Its resource and name, such as <c>secrets/w7</c>.</param>
/// <param name="Revision">Its resourceVersion, which is the revision of etcd.</param>
internal sealed record Write(string Key, string Value, long Revision, DateTimeOffset Sent);

/// <summary>A restore, and what it said that it would keep.</summary>
/// <param name="Revision">The last revision that it keeps.</param>
/// <param name="Reached">The highest revision that was acknowledged before it began.</param>
/// <param name="Ended">Null while it is under way.</param>
internal sealed record Restore(long Revision, long Reached, DateTimeOffset Begun, DateTimeOffset? Ended = null)
{
    /// <summary>Half of what a restore adds to the revision: far more than is written while it runs, and far less than the jump.</summary>
    private const long Jump = 500_000_000;

    /// <summary>The API is back before the command ends. What it acknowledges then has a raised revision, and must stay.</summary>
    public bool Announced(Write write) =>
        write.Revision > Revision && write.Revision < Reached + Jump && (Ended is null || write.Sent < Ended);
}

/// <summary>No acknowledged write is lost, apart from what a restore announced.</summary>
internal static class WriteVerdict
{
    /// <param name="writes">Acknowledged before <paramref name="found"/> was read.</param>
    /// <param name="found">Values by key.</param>
    public static IEnumerable<string> Of(
        IReadOnlyList<Write> writes, IReadOnlyList<Restore> restores, IReadOnlyDictionary<string, string> found)
    {
        var owed = Owed(writes, restores);
        if (owed.Count == 0)
        {
            yield return "no write was acknowledged and kept, so the run shows nothing";
        }

        if (Named([.. owed.Where(write => !found.ContainsKey(write.Key))]) is { } lost)
        {
            yield return $"acknowledged writes are lost: {lost}";
        }

        if (Named([.. writes.Where(write => found.TryGetValue(write.Key, out var value) && value != write.Value)]) is { } changed)
        {
            yield return $"acknowledged writes have another value: {changed}";
        }
    }

    public static IReadOnlyList<Write> Owed(IEnumerable<Write> writes, IReadOnlyList<Restore> restores) =>
        [.. writes.Where(write => !restores.Any(restore => restore.Announced(write)))];

    /// <returns>Null for none.</returns>
    public static string? Named(IReadOnlyList<Write> writes)
    {
        if (writes.Count == 0)
        {
            return null;
        }

        var first = writes[0];
        return $"{writes.Count}, first {first.Key} (revision {first.Revision}, sent at {first.Sent:HH:mm:ss})";
    }
}
