namespace Daytwo.Unit.Tests.Backup.Pruning.Histories;

/// <summary>Judges deletions by what really happened, and by the promises of the manual.</summary>
internal sealed class Judge(Truth truth)
{
    private static readonly TimeSpan Week = TimeSpan.FromDays(7);

    /// <summary>Asked before anything is deleted.</summary>
    /// <param name="cuts">For each line that loses files, its new first revision.</param>
    /// <returns>The promises that would be broken.</returns>
    public IEnumerable<string> Broken(Actor actor, IReadOnlyList<Snapshot> deleted, IReadOnlyDictionary<Line, long> cuts)
    {
        if (deleted.Count + cuts.Count == 0)
        {
            yield break;
        }

        var own = truth.Snapshots.Where(snapshot => Owns(actor, snapshot)).ToArray();
        foreach (var snapshot in deleted)
        {
            if (WhyItStays(actor, snapshot, own) is { } promise)
            {
                yield return $"{promise}: {snapshot.Id}";
            }
        }

        foreach (var line in truth.Lines)
        {
            var isOwn = Owns(actor, line);
            if (!isOwn && cuts.ContainsKey(line))
            {
                yield return "changes of another";
            }

            var since = isOwn ? truth.Now - actor.Rules?.Window ?? DateTimeOffset.MaxValue : DateTimeOffset.MinValue;
            var before = FirstRestorable(line, line.First, truth.Snapshots);
            var after = FirstRestorable(line, cuts.GetValueOrDefault(line, line.First), truth.Snapshots.Except(deleted));
            // Without continuous, changes last only as long as the snapshots of their EtcdBackup.
            var isKept = !isOwn || actor.Rules?.Window is not null;
            if (isKept && line.Moments.Any(moment => moment.At >= since && moment.Revision >= before && moment.Revision < after))
            {
                yield return "kept moment";
            }

            if (line.Writer != actor.Life && truth.Snapshots.Any(one => one.StaysUntil > truth.Now
                && FirstRestorable(line, line.First, [one]) is var start && start < after && start < line.Moments[^1].Revision))
            {
                yield return "moment before a restore";
            }
        }
    }

    /// <summary>Asked after a long time in which only this actor has worked, with one run a day.</summary>
    /// <returns>What is still there although nothing keeps it.</returns>
    public IEnumerable<string> Hoarded(Actor actor)
    {
        var own = truth.Snapshots.Where(snapshot => Owns(actor, snapshot)).ToArray();
        var rules = actor.Rules!;
        var kept = Math.Max(Math.Max(rules.Last, rules.Daily), (rules.Window?.Days ?? 0) + 2);
        var ownLines = truth.Lines.FindAll(line => Owns(actor, line));
        var longest = (2 * rules.Window) + TimeSpan.FromDays(2);
        var outdated = own.SkipLast(Math.Max(rules.Last, rules.Daily)).Where(one => truth.Now - one.At > longest).Union(own.SkipLast(kept));
        foreach (var snapshot in outdated.Where(one => !one.IsPinned && !(one.IsRequested && truth.Now - one.At <= Week)))
        {
            if (!truth.Lines.Where(line => !ownLines.Contains(line) || IsContested(line))
                .Any(line => line.Writer.Etcd == snapshot.Taker.Etcd && snapshot.At >= line.Since))
            {
                yield return $"snapshot for ever: {snapshot.Id}";
            }
        }

        var oldest = own.Min(snapshot => snapshot.At);
        if (ownLines.Any(line => line.Moments[^1].At < (truth.Now - rules.Window ?? oldest) && !IsContested(line)))
        {
            yield return "changes for ever";
        }

        // A line names no cluster: beside the snapshots of a namesake with the same etcd id, its owner is in doubt.
        bool IsContested(Line line) => truth.Snapshots.Except(own).Any(other => other.Taker.Etcd == line.Writer.Etcd
            && (other.Name == line.Name || !own.Any(one => one.Taker.Etcd == line.Writer.Etcd)));
    }

    private static long FirstRestorable(Line line, long first, IEnumerable<Snapshot> snapshots) => snapshots
        .Where(one => one.Taker == line.Writer && one.Key == line.Key && one.At >= line.Since)
        .Select(one => one.Revision).Where(revision => revision >= first && revision <= line.Moments[^1].Revision)
        .DefaultIfEmpty(long.MaxValue).Min();

    private (Life Life, string Name, DateTimeOffset Since) HeirOf(Life taker, string name) =>
        truth.Heirs.GetValueOrDefault((taker.Cluster, name), (taker, name, DateTimeOffset.MinValue));

    private bool Owns(Actor actor, Line line) =>
        HeirOf(line.Writer, line.Name) is var heir && (heir.Life, heir.Name) == (actor.Life, actor.Name);

    private bool Owns(Actor actor, Snapshot snapshot)
    {
        if (actor.Name is null || snapshot.Name is null)
        {
            return actor.Name == snapshot.Name && snapshot.Taker.Etcd == actor.Life.Etcd && snapshot.Key == actor.Key;
        }

        var heir = HeirOf(snapshot.Taker, snapshot.Name);
        if (snapshot.TakenBy == (actor.Life.Cluster, actor.Name) && HeirOf(actor.Life, actor.Name).Life == actor.Life)
        {
            return true;
        }

        return heir.Life == actor.Life && heir.Name == actor.Name && (snapshot.Taker == actor.Life || snapshot.At <= heir.Since);
    }

    private string? WhyItStays(Actor actor, Snapshot snapshot, Snapshot[] own)
    {
        if (!own.Contains(snapshot))
        {
            return "snapshot of another";
        }

        if (snapshot.IsPinned)
        {
            return "pin";
        }

        if (snapshot.StaysUntil > truth.Now)
        {
            return "30 days after a restore";
        }

        var requested = own.Where(one => one.IsRequested).ToArray();
        var hour = (snapshot.At.Date, snapshot.At.Hour);
        var isFirstOfHour = !requested.Any(one => one.At < snapshot.At && (one.At.Date, one.At.Hour) == hour);
        if (snapshot.IsRequested && truth.Now - snapshot.At <= Week && (isFirstOfHour || requested.TakeLast(24).Contains(snapshot)))
        {
            return "7 days of backup now";
        }

        return actor.Rules is { } rules && IsRetained(actor, rules, snapshot, own) ? "retention" : null;
    }

    private bool IsRetained(Actor actor, Rules rules, Snapshot snapshot, Snapshot[] own)
    {
        var usable = own.Where(one => one.Key == actor.Key && (actor.Name is null || actor.Life.DescendsFrom(one.Taker))).ToArray();
        var counted = usable.Where(one => actor.Name is null || one.Cause == Cause.Schedule).ToArray();
        var isRuled = counted.TakeLast(rules.Last).Contains(snapshot)
            || counted.GroupBy(one => one.At.Date).TakeLast(rules.Daily).Any(day => day.Last() == snapshot);
        var isCovered = actor.Name is null || actor.Life.HadDataOf(snapshot);
        return isCovered && (snapshot == usable.LastOrDefault() || (isRuled && !(truth.Now - snapshot.At > rules.MaxAge)));
    }
}
