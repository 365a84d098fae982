using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Backup.Ownership;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Names runs, and with them snapshots: <c>NAME-20260131-0300-1a2b3c4d</c>. The same object and scheduled time always give the same name,
/// so that a repeat after a crash finds what the first attempt left. The last part derives from the object's UID and, after a restore,
/// from its generation: a clone must not take a snapshot of the original for its own, nor the other way round.
/// </summary>
internal static class RunId
{
    private const int NameLength = 100;
    private const int TagBytes = 4;

    /// <param name="scheduledFor">The scheduled time; null for a one-off.</param>
    public static string Of(ObjectMeta owner, string? generation, DateTimeOffset? scheduledFor) =>
        WithTime(owner, generation, scheduledFor?.UtcDateTime.ToString("-yyyyMMdd-HHmm", CultureInfo.InvariantCulture));

    /// <summary>With the seconds, so that it is never that of a scheduled run.</summary>
    public static string OfRequest(ObjectMeta owner, string? generation, DateTimeOffset requestedAt) =>
        WithTime(owner, generation, requestedAt.UtcDateTime.ToString("-yyyyMMdd-HHmmss", CultureInfo.InvariantCulture));

    /// <summary>Whether one of these runs has served a request, in whichever generation.</summary>
    public static bool AnyIsOfRequest(IEnumerable<string?> ids, ObjectMeta owner, DateTimeOffset requestedAt)
    {
        var untagged = OfRequest(owner, generation: null, requestedAt)[..^(2 * TagBytes)];
        return ids.Any(id => id?.StartsWith(untagged, StringComparison.Ordinal) == true);
    }

    private static string WithTime(ObjectMeta owner, string? generation, string? time)
    {
        var life = generation is null || Generation.IsFirst(generation) ? "" : generation;
        var name = owner.Name.Length <= NameLength ? owner.Name : owner.Name[..NameLength].TrimEnd('-', '.');
        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(owner.Uid + life)).AsSpan(0, TagBytes));
        return $"{name}{time}-{tag}";
    }
}

/// <summary>
/// Names the EtcdSnapshot of a copy: the run's id, which is unique to its object. Several EtcdBackups that share a store may see a copy
/// that none of them ordered; then each has an EtcdSnapshot of its own.
/// </summary>
internal static class SnapshotName
{
    public static string Of(ObjectMeta owner, StoredSnapshot copy) => copy.IsOwn ? copy.Id : $"{owner.Name}.{copy.Id}";
}
