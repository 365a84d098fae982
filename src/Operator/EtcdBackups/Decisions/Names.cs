using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Names runs, and with them snapshots: <c>NAME-20260131-0300-1a2b3c4d</c>. The same object and scheduled time always give the same name,
/// so that a repeat after a crash finds what the first attempt left. The last part derives from the object's UID.
/// </summary>
internal static class RunId
{
    private const int NameLength = 100;

    /// <param name="scheduledFor">The scheduled time; null for a one-off.</param>
    public static string Of(ObjectMeta owner, DateTimeOffset? scheduledFor) =>
        WithTime(owner, scheduledFor?.UtcDateTime.ToString("-yyyyMMdd-HHmm", CultureInfo.InvariantCulture));

    /// <summary>With the seconds, so that it is never that of a scheduled run.</summary>
    public static string OfRequest(ObjectMeta owner, DateTimeOffset requestedAt) =>
        WithTime(owner, requestedAt.UtcDateTime.ToString("-yyyyMMdd-HHmmss", CultureInfo.InvariantCulture));

    private static string WithTime(ObjectMeta owner, string? time)
    {
        var name = owner.Name.Length <= NameLength ? owner.Name : owner.Name[..NameLength].TrimEnd('-', '.');
        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(owner.Uid)).AsSpan(0, 4));
        return $"{name}{time}-{tag}";
    }
}

/// <summary>
/// Names the EtcdSnapshot of a copy: the run's id, which is unique to its object. Several EtcdBackups that share a store may see a copy
/// that none of them ordered; then each has an EtcdSnapshot of its own.
/// </summary>
internal static class SnapshotName
{
    public static string Of(ObjectMeta owner, StoredSnapshot copy) => copy.OwnerName is null ? $"{owner.Name}.{copy.Id}" : copy.Id;
}
