using System.Text;
using Daytwo.Etcd.Bolt;

namespace Daytwo.Etcd.Inspection;

/// <summary>The version that all members of a cluster have agreed on. An etcd of a lower minor release refuses the data.</summary>
public sealed class ClusterVersion : IBucketVisitor
{
    private bool _isCluster;
    private string? _version;

    /// <returns>Such as <c>3.6.0</c>; null when the database has none.</returns>
    /// <exception cref="Snapshots.SnapshotDamagedException">The bytes are not an intact etcd database.</exception>
    public static string? Read(IPageSource source, CancellationToken ct)
    {
        var visitor = new ClusterVersion();
        BoltWalker.Walk(source, visitor, ct);
        return visitor._version;
    }

    public void Bucket(ReadOnlySpan<byte> name) => _isCluster = name.SequenceEqual("cluster"u8);

    public void Entry(ReadOnlySpan<byte> page, LeafElement entry, long offset)
    {
        if (_isCluster && entry.Key(page).SequenceEqual("clusterVersion"u8))
        {
            _version = Encoding.UTF8.GetString(entry.Value(page));
        }
    }
}
