using System.Globalization;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Storage;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Restores from what a controller still has, when there are too few of them for etcd to work.</summary>
internal static class RestoreFromHost
{
    /// <param name="host">The controller whose data is to be restored.</param>
    /// <param name="members">By machine.</param>
    /// <exception cref="BootstrapException">It has no data, or another one has newer data.</exception>
    public static RestoreSource Choose(string host, IReadOnlyDictionary<string, RestorableMember> members, DateTimeOffset now)
    {
        if (!members.TryGetValue(host, out var member))
        {
            throw new BootstrapException($"'{host}' is not one of the remaining control plane machines: choose one of {string.Join(", ", members.Keys)}");
        }

        // Once the exchange has begun, etcd may have the restored data already, and it is prepared everywhere.
        if (RestoreDecisions.Begun(members.Values) is { Order: var begun } && begun.Host == host)
        {
            return Source(begun.Snapshot, begun.Revision - begun.RevisionRaise, DateTimeOffset.FromUnixTimeSeconds(begun.Epoch));
        }

        var newest = members.MaxBy(other => other.Value.Revision ?? -1);
        return (member.Revision, newest.Value.Revision) switch
        {
            (null, null) => throw new BootstrapException($"{host} has no readable etcd data, nor has another control plane machine: restore a backup (--store)"),
            (null, _) => throw new BootstrapException($"{host} has no readable etcd data, but {newest.Key} has: use --from-host {newest.Key}"),
            ({ } own, { } best) when own < best => throw new BootstrapException(string.Create(
                CultureInfo.InvariantCulture, $"{newest.Key} has newer data than {host}: revision {best:n0} instead of {own:n0}; use --from-host {newest.Key}")),
            ({ } own, _) => Source(host + now.UtcDateTime.ToString("'-'yyyyMMdd't'HHmmss'z'", CultureInfo.InvariantCulture), own, now),
        };

        // What only the snapshot itself can tell is filled in when it is taken.
        RestoreSource Source(string id, long revision, DateTimeOffset taken) => new(
            new SnapshotManifest
            {
                Id = id,
                CreatedAt = taken,
                CompletedAt = taken,
                Origin = new SnapshotOrigin(
                    member.Live?.Cluster ?? "", member.Live?.Id ?? "", member.Name, member.Peers.Split(',')[0], member.Version),
                Revision = revision,
                Plain = new PlainBytes(member.DataBytes, ""),
                Stored = new StoredBytes("", 0, ""),
                Compression = Compression.None,
                Tool = "daytwo restore",
                Trigger = SnapshotTrigger.Manual,
            },
            revision)
        {
            Host = host,
        };
    }
}

/// <summary>The snapshot that a machine took of its own data, read through the connection to it.</summary>
internal sealed class HostSnapshotStream(HostSession machine, string restore, long length) : ReadOnlyStream
{
    private ReadOnlyMemory<byte> _piece;
    private long _read;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_piece.IsEmpty && _read < length)
        {
            _piece = await machine.Ask(Verbs.ReadSnapshot, new SnapshotPart(restore, _read), cancellationToken);
            _read += _piece.Length;
        }

        var count = Math.Min(buffer.Length, _piece.Length);
        _piece[..count].CopyTo(buffer);
        _piece = _piece[count..];
        return count;
    }
}
