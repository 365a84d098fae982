namespace Daytwo.Backup.Pruning;

/// <summary>Applies the rules of a policy to the snapshots of one owner, for <see cref="Deletions"/>. Pure.</summary>
/// <remarks>
/// Guarantees: the newest verified snapshot is always kept, and the newest of all while none is verified; damaged and untrusted snapshots
/// never displace good ones, nor any other snapshot a scheduled one; the order of the input does not matter; deciding again at the same
/// time after deleting deletes nothing more.
/// </remarks>
internal static class Retention
{
    /// <param name="isOfSideBranch">Whether a snapshot has data that the present cluster never had, such as that of a clone.</param>
    /// <returns>One decision for each snapshot, newest first.</returns>
    public static IReadOnlyList<RetentionDecision> Choose(
        IEnumerable<RetainedSnapshot> snapshots,
        RetentionPolicy policy,
        DateTimeOffset now,
        Func<RetainedSnapshot, bool>? isOfSideBranch = null)
    {
        var all = NewestFirst(snapshots);
        var good = Array.FindAll(all, s => s.IsGood);
        var direct = Array.FindAll(good, s => isOfSideBranch?.Invoke(s) != true);
        var guarded = direct.Concat(good).FirstOrDefault(s => s.Health == SnapshotHealth.Verified) ?? all.FirstOrDefault();
        var kept = RulesThatKeep(policy, all, good, direct, Array.FindAll(direct, s => s.IsScheduled));
        return [.. all.Select(s => Decide(s, s == guarded, kept.GetValueOrDefault(s.Id) ?? [], policy, now))];
    }

    public static RetainedSnapshot[] NewestFirst(IEnumerable<RetainedSnapshot> snapshots) =>
        [.. snapshots.OrderByDescending(s => s.CreatedAt).ThenByDescending(s => s.Id)];

    private static RetentionDecision Decide(
        RetainedSnapshot snapshot, bool guarded, List<string> rules, RetentionPolicy policy, DateTimeOffset now)
    {
        var tooOld = policy.MaxAge is { } limit && now - snapshot.CreatedAt > limit;
        List<string> keep = tooOld ? [] : rules;
        if (guarded)
        {
            keep = [.. keep, snapshot.Health == SnapshotHealth.Verified ? "newest verified" : "newest"];
        }

        return keep.Count > 0
            ? new RetentionDecision(snapshot, true, keep)
            : new RetentionDecision(snapshot, false, [tooOld ? $"older than {Describe(policy.MaxAge!.Value)}" : "no rule keeps it"]);
    }

    /// <summary>
    /// The snapshots of each rank are chosen as if the lower ones did not exist. Those are kept where the rules would keep them among all,
    /// so they can be examined or restored, and still displace no better one.
    /// </summary>
    /// <param name="ranks">Each is a part of the one before.</param>
    private static Dictionary<SnapshotId, List<string>> RulesThatKeep(RetentionPolicy policy, params RetainedSnapshot[][] ranks)
    {
        var kept = new Dictionary<SnapshotId, List<string>>();
        foreach (var (id, reasons) in ranks.DistinctBy(rank => rank.Length).SelectMany(rank => Apply(rank, policy)))
        {
            kept[id] = reasons;
        }

        return kept;
    }

    private static Dictionary<SnapshotId, List<string>> Apply(RetainedSnapshot[] newestFirst, RetentionPolicy policy)
    {
        var kept = new Dictionary<SnapshotId, List<string>>();
        var rules = RetentionTier.Of(policy);
        if (rules.Count == 0)
        {
            foreach (var snapshot in newestFirst)
            {
                kept[snapshot.Id] = [policy.MaxAge is { } age ? $"younger than {Describe(age)}" : "no rule deletes"];
            }
        }

        foreach (var rule in rules)
        {
            foreach (var (snapshot, reason) in rule.Keep(newestFirst))
            {
                (kept.TryGetValue(snapshot.Id, out var reasons) ? reasons : kept[snapshot.Id] = []).Add(reason);
            }
        }

        return kept;
    }

    private static string Describe(TimeSpan age) =>
        age.Ticks % TimeSpan.TicksPerDay == 0 ? $"{age.Days} days"
        : age.Ticks % TimeSpan.TicksPerHour == 0 ? $"{(long)age.TotalHours} hours"
        : age.ToString();
}

/// <summary>One rule of a policy: the newest snapshot of each of the newest <paramref name="count"/> periods.</summary>
/// <param name="period">Two snapshots with the same value fall into one period.</param>
internal sealed class RetentionTier(string name, int count, Func<RetainedSnapshot, object> period)
{
    public static IReadOnlyList<RetentionTier> Of(RetentionPolicy policy)
    {
        var tiers = new List<RetentionTier>();
        Add("last", policy.Last, s => s.Id);
        Add("hourly", policy.Hourly, s => Local(s) is var t ? (t.Date, t.Hour, t.Offset) : default);
        Add("daily", policy.Daily, s => Local(s).Date);
        Add("weekly", policy.Weekly, s => Monday(Local(s).Date));
        Add("monthly", policy.Monthly, s => Local(s) is var t ? (t.Year, t.Month) : default);
        return tiers;

        void Add(string name, int? count, Func<RetainedSnapshot, object> period)
        {
            if (count is > 0)
            {
                tiers.Add(new RetentionTier(name, count.Value, period));
            }
        }

        DateTimeOffset Local(RetainedSnapshot s) => TimeZoneInfo.ConvertTime(s.CreatedAt, policy.TimeZone);
    }

    /// <returns>The snapshots kept, each with its reason (<c>daily 3 of 7</c>).</returns>
    public IEnumerable<(RetainedSnapshot Snapshot, string Reason)> Keep(RetainedSnapshot[] newestFirst)
    {
        var periods = new HashSet<object>();
        foreach (var snapshot in newestFirst)
        {
            if (periods.Count < count && periods.Add(period(snapshot)))
            {
                yield return (snapshot, $"{name} {periods.Count} of {count}");
            }
        }
    }

    private static DateTime Monday(DateTime date) => date.AddDays(-(((int)date.DayOfWeek + 6) % 7));
}
