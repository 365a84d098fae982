using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Snapshots;
using Daytwo.Etcd.Watching;

namespace Daytwo.Etcd.Rebuilding;

/// <summary>
/// Makes the database that etcd had at a later moment out of a snapshot and the changes since. Nothing is replayed: each record gets the
/// place and the bytes that etcd gave it, so that revisions, versions and order are etcd's own.
/// </summary>
internal static class DatabaseRebuild
{
    /// <summary>Writes the database from front to back, except for its first pages.</summary>
    /// <param name="snapshot">The database to continue.</param>
    /// <param name="changes">Whole revisions without a gap, from the last one of the snapshot on, up to the wanted one.</param>
    /// <param name="leases">
    /// The seconds of each lease that a changed key belongs to. A key whose lease is missing would never expire.
    /// </param>
    /// <param name="write">Gets what follows the first pages.</param>
    /// <returns>The first pages. etcd's own tools also want the SHA-256 of everything at the end.</returns>
    /// <exception cref="SnapshotDamagedException">
    /// The snapshot is damaged, the changes have a gap, or both have the same revision with different content.
    /// </exception>
    public static byte[] Write(
        IPageSource snapshot,
        IEnumerable<ChangedRevision> changes,
        IReadOnlyDictionary<long, long> leases,
        Action<ReadOnlySpan<byte>> write,
        CancellationToken ct)
    {
        var visitor = new RebuildVisitor(new BoltWriter(MetaPages.Read(snapshot).PageSize, write), changes, leases, ct);
        BoltWalker.Walk(snapshot, visitor, ct);
        return visitor.Complete();
    }
}
