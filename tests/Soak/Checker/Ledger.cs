using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Checker;

/// <summary>Holds the API to the writes that it has acknowledged, and knows what restores have announced.</summary>
internal sealed class Ledger(Writer writer)
{
    private readonly List<Restore> _restores = [];
    private readonly List<string> _problems = [];

    public IReadOnlyList<Restore> Restores => _restores;

    public IReadOnlyList<string> Problems => _problems;

    /// <summary>At the end, and before each restore, which could hide an earlier loss.</summary>
    public async Task Audit(CancellationToken ct)
    {
        var writes = writer.Acknowledged;
        var found = await Clock.Retry(() => writer.Read(ct), TimeSpan.FromMinutes(5), _ => { }, ct);
        foreach (var problem in WriteVerdict.Of(writes, _restores, found).Except(_problems).ToList())
        {
            Clock.Say($"checker: {problem}");
            _problems.Add(problem);
        }
    }

    /// <param name="revision">The last one that the restore says it keeps.</param>
    public void RestoreBegins(long revision) =>
        _restores.Add(new Restore(revision, writer.Acknowledged.Select(write => write.Revision).DefaultIfEmpty().Max(), Clock.Now));

    public void RestoreEnded() => _restores[^1] = _restores[^1] with { Ended = Clock.Now };
}
