using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;
using Daytwo.Bootstrap.Restoring;

namespace Daytwo.Cli.Restoring;

/// <summary>The database of a moment, which a restore takes as it takes a snapshot.</summary>
internal sealed class MomentSource(Moment moment, MomentDatabase database) : IDisposable
{
    public Moment Moment => moment;

    /// <param name="history">What is stored: clients may have seen its highest revision.</param>
    public RestoreSource ToRestore(IReadOnlyList<HistoryLine> history) => new(
        Manifest(moment.Snapshot.Manifest), history.Max(line => line.Last));

    public Stream OpenRead() => database.OpenRead();

    public void Dispose() => database.Dispose();

    private SnapshotManifest Manifest(SnapshotManifest snapshot) => snapshot with
    {
        Id = moment.Name,
        CreatedAt = moment.At ?? snapshot.CreatedAt,
        Revision = moment.Revision,
        Content = null,
        Plain = new PlainBytes(database.Length, database.Sha256),
    };
}
