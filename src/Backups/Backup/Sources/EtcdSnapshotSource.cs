using System.Globalization;
using Daytwo.Etcd;
using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;

namespace Daytwo.Backup.Sources;

/// <summary>Snapshots of a cluster, taken from the healthy voting follower closest to the leader.</summary>
/// <param name="client">Stays the caller's.</param>
public sealed class EtcdSnapshotSource(EtcdClient client) : ISnapshotSource
{
    /// <summary>
    /// For a person: what the last <see cref="Open"/> found to be wrong with the cluster, though a
    /// snapshot could be begun; null when nothing.
    /// </summary>
    public string? Concern { get; private set; }

    /// <summary>The endpoint of a member that has just failed to deliver a snapshot. Another one is preferred if there is one.</summary>
    public Uri? Avoided { get; init; }

    /// <summary>The endpoint that last served a snapshot; null before the first.</summary>
    public Uri? Asked { get; private set; }

    public async ValueTask<SnapshotTransfer> Open(CancellationToken ct)
    {
        try
        {
            var (endpoint, member, status) = await Choose(ct);
            var origin = new SnapshotOrigin(
                Hexadecimal(status.ClusterId),
                Hexadecimal(member.Id),
                member.Name,
                endpoint.GetLeftPart(UriPartial.Authority),
                status.Version);
            Asked = endpoint;
            return new EtcdSnapshotTransfer(await client.Snapshot(endpoint, ct), origin);
        }
        catch (EtcdException e)
        {
            throw EtcdFailures.Describe(e);
        }
    }

    /// <summary>Finds out whether a member can serve now, without taking a snapshot.</summary>
    /// <exception cref="SnapshotSourceException">No member can or may serve.</exception>
    public async ValueTask Check(CancellationToken ct) => await Choose(ct);

    /// <summary>The cluster's id, and a revision that no snapshot exceeds: it is read through the leader.</summary>
    /// <exception cref="SnapshotSourceException">The cluster does not answer.</exception>
    public async Task<(string ClusterId, long Revision)> Position(CancellationToken ct)
    {
        try
        {
            var (_, _, status) = await Choose(ct);
            return (Hexadecimal(status.ClusterId), await client.Revision("\0", ct));
        }
        catch (EtcdException e)
        {
            throw EtcdFailures.Describe(e);
        }
    }

    internal async ValueTask<(Uri Endpoint, Member Member, MemberStatus Status)> Choose(CancellationToken ct)
    {
        var view = await client.View(ct);
        var choice = MemberChoice.From(view, Avoided);
        if (choice is not { Endpoint: { } endpoint, Member: { } member, Status: { } status })
        {
            throw UnfitCluster.Describe(view, choice);
        }

        Concern = SpaceAlarm.Describe(choice);
        return (endpoint, member, status);
    }

    internal static string Hexadecimal(ulong id) => id.ToString("x", CultureInfo.InvariantCulture);
}
