using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Snapshots;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Converts between a stored copy and the status of its EtcdSnapshot.</summary>
internal static class SnapshotStatus
{
    private const string Archived = "Archived";

    public static EtcdSnapshotStatus Of(StoredSnapshot copy, string address, EtcdSnapshot? existing, DateTimeOffset now) => copy.Facts with
    {
        ObservedGeneration = existing?.Metadata.Generation,
        Conditions = Conditions(copy, existing, now),
        DatabaseSize = copy.Facts.DatabaseBytes is { } database ? Human.Bytes(database) : null,
        StoredSize = copy.Facts.StoredBytes is { } stored ? Human.Bytes(stored) : null,
        Location = $"{address.Split(' ')[0].TrimEnd('/')}/{SnapshotLayout.Root}{copy.Id}",
    };

    /// <summary>The copy that an EtcdSnapshot shows.</summary>
    public static StoredSnapshot Read(EtcdSnapshot mirror) => new()
    {
        Id = mirror.Spec.Id,
        IsOwn = mirror.Metadata.Name == mirror.Spec.Id,
        Health = Enum.TryParse<SnapshotHealth>(HealthReason(mirror), out var health) ? health : SnapshotHealth.Unknown,
        Facts = mirror.Status,
    };

    public static bool IsArchived(EtcdSnapshot mirror) => Find(mirror, ConditionTypes.Ready)?.Reason == Archived;

    /// <summary>The health that an EtcdSnapshot shows.</summary>
    public static string? HealthReason(EtcdSnapshot mirror) => Find(mirror, ConditionTypes.Verified)?.Reason;

    private static Condition? Find(EtcdSnapshot mirror, string type) => mirror.Status.Conditions?.FirstOrDefault(c => c.Type == type);

    private static IReadOnlyList<Condition> Conditions(StoredSnapshot copy, EtcdSnapshot? existing, DateTimeOffset now)
    {
        var (verified, usable, message) = copy.Health switch
        {
            SnapshotHealth.Verified => (ConditionStatus.True, true, "The stored copy was read back and agrees with its manifest"),
            SnapshotHealth.Unknown => (ConditionStatus.Unknown, true, "The stored copy was never read back; run 'daytwo backup verify'"),
            SnapshotHealth.Damaged => (
                ConditionStatus.False,
                false,
                $"The stored copy does not agree with its manifest; do not rely on it. {copy.Damage}".TrimEnd()),
            _ => (ConditionStatus.False, false, "The manifest is not signed with the key in use"),
        };
        var reason = copy.Health.ToString();
        var conditions = new ConditionList(existing?.Status.Conditions, existing?.Metadata.Generation ?? 0, now).Set(
            ConditionTypes.Verified, verified, reason, message);
        return (copy.Archive is { } remedy
            ? conditions.Set(ConditionTypes.Ready, ConditionStatus.False, Archived, remedy)
            : conditions.Set(ConditionTypes.Ready, usable ? ConditionStatus.True : ConditionStatus.False, reason, message))
            .StalledIf(needsPerson: true)
            .ToList();
    }
}
