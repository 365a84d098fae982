namespace Daytwo.Status.Notifications;

/// <summary>Decides which concerns have begun or ended. Pure.</summary>
/// <remarks>
/// Guarantees: the notifications of a concern alternate, from a begin; nothing ends while a part of the cluster cannot be read; the ledger
/// fits into a ConfigMap. What does not fit stays a change, and is queued once there is room.
/// </remarks>
internal static class NotificationDecisions
{
    public const int MaxQueued = 100;
    public const int MaxOpen = 1000;

    /// <summary>The kinds are read one after the other, so a single look may show what never was.</summary>
    private const int LooksToBegin = 2;

    /// <summary>More, so that a service that crashes again and again is one concern.</summary>
    private const int LooksToEnd = 5;

    /// <param name="changes">What the last decision returned.</param>
    public static NotificationDecision Decide(Ledger ledger, IReadOnlyDictionary<ConcernKey, int> changes, Look look, DateTimeOffset now)
    {
        var (open, queue) = (ledger.Open.ToList(), ledger.Queue.ToList());
        var waiting = new Dictionary<ConcernKey, int>();
        var needsAnotherLook = false;

        // Begins come first: where one concern replaces another, the end must not say that none is left.
        var known = open.Select(concern => concern.Key).ToHashSet();
        foreach (var concern in look.Concerns.DistinctBy(KeyOf).Where(concern => !known.Contains(KeyOf(concern))))
        {
            if (IsDue(KeyOf(concern), LooksToBegin, hasRoom: open.Count < MaxOpen))
            {
                open.Add(new OpenConcern(KeyOf(concern), now));
                queue.Add(Begin(concern, now) with { Open = open.Count });
            }
        }

        var shown = look.Concerns.Select(KeyOf).ToHashSet();
        foreach (var gone in ledger.Open.Where(concern => CanSee(concern.Key) && !shown.Contains(concern.Key)))
        {
            if (IsDue(gone.Key, LooksToEnd, hasRoom: true))
            {
                open.Remove(gone);
                var unannounced = shown.Count(key => !open.Exists(concern => concern.Key == key));
                queue.Add(new Notification(gone.Key, gone.Since) { Until = now, Open = open.Count + unannounced });
            }
        }

        var next = queue.Count == ledger.Queue.Count ? ledger : ledger with { Open = open, Queue = queue };
        return new NotificationDecision(next, waiting, needsAnotherLook);

        // The faults of a machine leave the report when it falls silent.
        bool CanSee(ConcernKey key) => look.IsComplete && !shown.Contains(key with { Reason = ConcernReasons.Silent });

        bool IsDue(ConcernKey key, int needed, bool hasRoom)
        {
            var looks = Math.Min(changes.GetValueOrDefault(key) + 1, needed);
            if (looks == needed && hasRoom && queue.Count < MaxQueued)
            {
                return true;
            }

            waiting[key] = looks;
            needsAnotherLook |= looks < needed;
            return false;
        }
    }

    /// <summary>A program that is starting, then unhealthy, then crashing has one fault.</summary>
    private static ConcernKey KeyOf(Concern concern) => new(concern.Kind, concern.Name, concern.Part ?? concern.Reason);

    private static Notification Begin(Concern concern, DateTimeOffset now) => new(KeyOf(concern), now)
    {
        Problem = ChatText.Plain(concern.Problem, 600),
        Command = ChatText.Plain(concern.Command, 300),
        Cause = concern.Cause is { } cause ? ChatText.Plain(cause, 100) : null,
    };
}

/// <param name="Ledger">The same instance when nothing has begun or ended.</param>
/// <param name="Changes">The concerns whose begin or end is not queued yet, each with the number of looks in a row that showed it.</param>
/// <param name="NeedsAnotherLook">Whether one of them waits to be confirmed.</param>
internal sealed record NotificationDecision(Ledger Ledger, IReadOnlyDictionary<ConcernKey, int> Changes, bool NeedsAnotherLook);
