using Daytwo.AgentApi.Keys;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.KeyCopies;

/// <summary>Decides when the sealed copy of the cluster's keys is stored beside the snapshots of a backup.</summary>
/// <remarks>Guarantee: a stored copy counts as current only if a control plane machine reports the very same bytes.</remarks>
internal sealed class KeyCopyDecisions : IRules<KeyCopySeen, StoredKeys, SaveCopy>
{
    /// <summary>How often the store is looked at while no key changes, and how often at most the same copy is stored.</summary>
    public static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);

    public static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    public static Decision<StoredKeys, SaveCopy> Decide(KeyCopySeen seen, DateTimeOffset wall)
    {
        if (seen.Controllers.Count == 0)
        {
            return Wait(seen.Backup.Status.Keys ?? new StoredKeys(), wall + RetryDelay);
        }

        var generation = seen.Backup.Metadata.Generation;
        var wanted = ReportedCopies.Newest(seen.Controllers);
        if (seen.ReadFault is { } fault)
        {
            // After a change of the spec, what is known may be about another store.
            var known = seen.Backup.Status.Keys is { } keys && keys.ObservedGeneration == generation ? keys : new StoredKeys();
            var delay = wanted is null ? CheckInterval : RetryDelay;
            return Wait(known with { ObservedGeneration = generation, Problem = fault }, wall + delay);
        }

        var stored = Parse(seen.Stored?.Text);
        var status = new StoredKeys
        {
            ObservedGeneration = generation,
            File = seen.Stored?.Name,
            SealedAt = stored is null ? null : ApiTime.Of(stored.CreatedAt),
            Contents = ReportedCopies.Of(seen.Controllers).FirstOrDefault(copy => copy.Sealed == seen.Stored?.Text)?.Contents,
        };
        if (wanted is null || status.Contents == wanted.Contents)
        {
            return Wait(status, wall + CheckInterval);
        }

        if (Objection(seen, wanted, stored, wall) is { } objection)
        {
            return Wait(status with { Problem = objection }, wall + RetryDelay);
        }

        return new Decision<StoredKeys, SaveCopy>(status with { Problem = seen.LastSave?.Fault }, new SaveCopy(wanted.Sealed!), null, []);
    }

    /// <returns>Why the copy is not stored now; null when it is.</returns>
    private static string? Objection(KeyCopySeen seen, HostKeyCopy wanted, KeyBackup? stored, DateTimeOffset wall)
    {
        if (Parse(wanted.Sealed) is not { } own)
        {
            return "a control plane machine reports a copy that this operator cannot read: run 'daytwo install --spec cluster.yaml'";
        }

        if (stored is not null && stored.Cluster != own.Cluster)
        {
            return $"{seen.Stored!.Name} has the keys of the cluster '{stored.Cluster}': give each cluster a prefix of its own";
        }

        if (seen.LastSave is { Fault: null } last && last.Text == wanted.Sealed && wall < last.At + CheckInterval)
        {
            return "the copy was stored, but it is no longer the newest there: check that no other cluster writes to this prefix";
        }

        return null;
    }

    private static KeyBackup? Parse(string? text)
    {
        try
        {
            return text is null ? null : KeyBackup.Parse(text);
        }
        catch (FormatException)
        {
            // A damaged copy is like none: the current one is stored after it.
            return null;
        }
    }

    private static Decision<StoredKeys, SaveCopy> Wait(StoredKeys status, DateTimeOffset wakeAt) => new(status, null, wakeAt, []);
}

/// <param name="Controllers">The control plane machines that have reported lately; none while the operator waits after a restore.</param>
internal sealed record KeyCopySeen(EtcdBackup Backup, IReadOnlyList<Host> Controllers)
{
    /// <summary>The newest copy in the store; null when there is none.</summary>
    public StoredCopy? Stored { get; init; }

    /// <summary>Why the store could not be looked at; null when it was.</summary>
    public string? ReadFault { get; init; }

    /// <summary>What this process stored last for this spec; null when it has not tried.</summary>
    public SavedCopy? LastSave { get; init; }
}

/// <param name="Fault">Why it failed; null when it succeeded.</param>
internal sealed record SavedCopy(string Text, DateTimeOffset At, string? Fault = null);

internal sealed record SaveCopy(string Text);
