using Daytwo.Etcd.Grpc;
using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;
using Daytwo.Etcd.Snapshots;
using Daytwo.Etcd.Watching;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using static Etcdserverpb.Cluster;
using static Etcdserverpb.KV;
using static Etcdserverpb.Lease;
using static Etcdserverpb.Maintenance;

namespace Daytwo.Etcd;

/// <summary>Speaks etcd's v3 API to the members of one cluster. May be used by several callers at once.</summary>
/// <remarks>
/// Every failure is an <see cref="EtcdException"/> that names endpoint and cause; only a cancellation by the caller is
/// not. Calls without an endpoint ask one after another until one answers; a write is tried elsewhere only when it
/// surely did not happen.
/// </remarks>
public sealed class EtcdClient : IDisposable
{
    private const int MostElections = 3;

    private readonly List<EtcdChannel> _channels;

    /// <exception cref="ArgumentException">No endpoint, or one that is no http or https address.</exception>
    public EtcdClient(EtcdClientOptions options)
    {
        if (options.Endpoints.Count == 0)
        {
            throw new ArgumentException("no etcd endpoint is given; give at least one, such as https://10.0.0.1:2379", nameof(options));
        }

        if (options.Endpoints.FirstOrDefault(e => !e.IsAbsoluteUri || e.Scheme is not ("http" or "https")) is { } wrong)
        {
            throw new ArgumentException($"etcd endpoint {wrong} is not an address of the form https://HOST:PORT", nameof(options));
        }

        _channels = [.. options.Endpoints.Distinct().Select(e => new EtcdChannel(e, options))];
    }

    public IEnumerable<Uri> Endpoints => _channels.Select(c => c.Endpoint);

    /// <summary>What the member behind one endpoint says of itself. Needs no quorum.</summary>
    public async ValueTask<MemberStatus> Status(Uri endpoint, CancellationToken ct) => Answers.Status(await Channel(endpoint)
        .Unary("Maintenance/Status", (c, o) => new MaintenanceClient(c).StatusAsync(new(), o), ct).ConfigureAwait(false));

    /// <summary>The members as the first answering one knows them. Needs no quorum.</summary>
    public async ValueTask<MemberList> Members(CancellationToken ct)
    {
        var answer = await Anywhere("Cluster/MemberList", (c, o) => new ClusterClient(c).MemberListAsync(new(), o), ct)
            .ConfigureAwait(false);
        return Answers.Members(answer.Header, answer.Members);
    }

    /// <summary>
    /// Adds a member, which must then be started. A learner has no vote until it is promoted, so that nothing depends on it.
    /// </summary>
    /// <returns>All members; the new one has no name yet.</returns>
    public async ValueTask<MemberList> AddMember(Uri peer, bool learner, CancellationToken ct)
    {
        var request = new MemberAddRequest { PeerURLs = { peer.ToString().TrimEnd('/') }, IsLearner = learner };
        var answer = await Once("Cluster/MemberAdd", (c, o) => new ClusterClient(c).MemberAddAsync(request, o), ct)
            .ConfigureAwait(false);
        return Answers.Members(answer.Header, answer.Members);
    }

    /// <summary>Gives a learner its vote. Refused until it has nearly caught up.</summary>
    public async ValueTask<MemberList> PromoteMember(ulong member, CancellationToken ct)
    {
        var answer = await Once("Cluster/MemberPromote", (c, o) => new ClusterClient(c).MemberPromoteAsync(new() { ID = member }, o), ct)
            .ConfigureAwait(false);
        return Answers.Members(answer.Header, answer.Members);
    }

    /// <summary>Removes a member for good: it stops, and cannot come back with its data.</summary>
    public async ValueTask<MemberList> RemoveMember(ulong member, CancellationToken ct)
    {
        var answer = await Once("Cluster/MemberRemove", (c, o) => new ClusterClient(c).MemberRemoveAsync(new() { ID = member }, o), ct)
            .ConfigureAwait(false);
        return Answers.Members(answer.Header, answer.Members);
    }

    /// <summary>Asks every endpoint at once; faults become part of the view. The input of <see cref="MemberChoice"/>.</summary>
    public ValueTask<ClusterView> View(CancellationToken ct) => ClusterViewing.Observe(this, ct);

    /// <summary>The alarms of all members. Needs a quorum.</summary>
    public ValueTask<IReadOnlyList<Alarm>> Alarms(CancellationToken ct) => Alarms(new AlarmRequest(), ct);

    /// <summary>Ends an alarm; the answer lists the alarm ended, if it was on.</summary>
    public ValueTask<IReadOnlyList<Alarm>> Disarm(Alarm alarm, CancellationToken ct)
    {
        var type = (Etcdserverpb.AlarmType)alarm.Type;
        return Alarms(new() { Action = AlarmRequest.Types.AlarmAction.Deactivate, MemberID = alarm.MemberId, Alarm = type }, ct);
    }

    /// <summary>Gives back to the disk what one member's database does not use. The member answers nobody meanwhile.</summary>
    public async ValueTask Defragment(Uri endpoint, CancellationToken ct) => await Channel(endpoint)
        .Unary("Maintenance/Defragment", (c, o) => new MaintenanceClient(c).DefragmentAsync(new(), o), ct).ConfigureAwait(false);

    /// <summary>Gives the leadership to another voting member; only the leader's own endpoint takes the call.</summary>
    public async ValueTask MoveLeader(Uri leader, ulong successor, CancellationToken ct) => await Channel(leader)
        .Unary("Maintenance/MoveLeader", (c, o) => new MaintenanceClient(c).MoveLeaderAsync(new() { TargetID = successor }, o), ct)
        .ConfigureAwait(false);

    /// <summary>What the member behind one endpoint has measured since it started.</summary>
    /// <exception cref="EtcdException">It serves its measurements elsewhere (<c>--listen-client-http-urls</c>), or does not answer.</exception>
    public async ValueTask<MemberMeasurements> Measurements(Uri endpoint, CancellationToken ct) =>
        MeasurementText.Parse(await Channel(endpoint).Page("/metrics", ct).ConfigureAwait(false));

    /// <summary>One member's hash over its records up to a revision; 0 for the latest. It reads the whole database.</summary>
    public async ValueTask<KeyValueHash> HashKv(Uri endpoint, long revision, CancellationToken ct)
    {
        var answer = await Channel(endpoint)
            .Unary("Maintenance/HashKV", (c, o) => new MaintenanceClient(c).HashKVAsync(new() { Revision = revision }, o), ct)
            .ConfigureAwait(false);
        return Answers.Hash(answer, revision);
    }

    /// <summary>Starts a snapshot of the member behind one endpoint; its first bytes are there when this returns.</summary>
    public async ValueTask<SnapshotStream> Snapshot(Uri endpoint, CancellationToken ct)
    {
        var answer = await Channel(endpoint)
            .Stream("Maintenance", "Snapshot", new SnapshotRequest(), new SnapshotPiece().Read, null, ct).ConfigureAwait(false);
        return await SnapshotStream.Open(answer, ct).ConfigureAwait(false);
    }

    /// <summary>Follows every change from a revision on, as the member behind one endpoint sees them.</summary>
    /// <param name="from">The first revision wanted. One that does not exist yet is awaited in silence.</param>
    public async ValueTask<ChangeStream> Watch(Uri endpoint, long from, CancellationToken ct)
    {
        var all = KeyRange.All();
        // Large answers come in fragments, so that none is longer than a request may be.
        var create = new WatchCreateRequest { Key = all.Key, RangeEnd = all.RangeEnd, StartRevision = from, Fragment = true };
        // With this, a member that has lost the others ends the call, and does not stay silent.
        var headers = new Metadata { { "hasleader", "true" } };
        var answers = await Channel(endpoint)
            .Stream("Watch", "Watch", new WatchRequest { CreateRequest = create }, Parse, headers, ct).ConfigureAwait(false);
        return await ChangeStream.Open(answers, ct).ConfigureAwait(false);

        static WatchResponse Parse(DeserializationContext message) => WatchResponse.Parser.ParseFrom(message.PayloadAsReadOnlySequence());
    }

    /// <summary>A lease's granted TTL in seconds, not the time left; 0 when it has expired.</summary>
    public async ValueTask<long> LeaseSeconds(long lease, CancellationToken ct)
    {
        var answer = await Anywhere("Lease/LeaseTimeToLive", (c, o) => new LeaseClient(c).LeaseTimeToLiveAsync(new() { ID = lease }, o), ct)
            .ConfigureAwait(false);
        return answer.GrantedTTL;
    }

    public ValueTask<RangeResponse> Range(RangeRequest range, CancellationToken ct) =>
        Anywhere("KV/Range", (c, o) => new KVClient(c).RangeAsync(range, o), ct);

    /// <summary>The cluster's latest revision. Needs a quorum.</summary>
    /// <param name="key">Is read for this, and need not exist.</param>
    public async ValueTask<long> Revision(string key, CancellationToken ct) =>
        Answers.Revision((await Range(KeyRange.One(key), ct).ConfigureAwait(false)).Header);

    /// <returns>The revision after the write.</returns>
    public async ValueTask<long> Put(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value, CancellationToken ct)
    {
        var request = new PutRequest { Key = Bytes(key), Value = Bytes(value) };
        var answer = await Once("KV/Put", (c, o) => new KVClient(c).PutAsync(request, o), ct).ConfigureAwait(false);
        return Answers.Revision(answer.Header);
    }

    /// <summary>Deletes one key, or all up to <paramref name="rangeEnd"/> when that is not empty.</summary>
    /// <returns>The revision after the deletion.</returns>
    public async ValueTask<long> Delete(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd, CancellationToken ct)
    {
        var request = new DeleteRangeRequest { Key = Bytes(key), RangeEnd = Bytes(rangeEnd) };
        var answer = await Once("KV/DeleteRange", (c, o) => new KVClient(c).DeleteRangeAsync(request, o), ct).ConfigureAwait(false);
        return Answers.Revision(answer.Header);
    }

    /// <summary>
    /// Forgets history before a revision; with <paramref name="physical"/> the answer waits until it is gone from the database.
    /// </summary>
    public async ValueTask Compact(long revision, bool physical, CancellationToken ct)
    {
        var request = new CompactionRequest { Revision = revision, Physical = physical };
        await Once("KV/Compact", (c, o) => new KVClient(c).CompactAsync(request, o), ct).ConfigureAwait(false);
    }

    public void Dispose() => _channels.ForEach(c => c.Dispose());

    /// <summary>Makes a call that changes something, so it is tried at the next endpoint only if it was never sent.</summary>
    internal ValueTask<T> Once<T>(string method, UnaryCall<T> call, CancellationToken ct) => Failover(method, call, e => e.NeverSent, ct);

    private static ByteString Bytes(ReadOnlyMemory<byte> bytes) => UnsafeByteOperations.UnsafeWrap(bytes);

    private async ValueTask<IReadOnlyList<Alarm>> Alarms(AlarmRequest request, CancellationToken ct) => Answers.Alarms(
        await Anywhere("Maintenance/Alarm", (c, o) => new MaintenanceClient(c).AlarmAsync(request, o), ct).ConfigureAwait(false));

    private EtcdChannel Channel(Uri endpoint) => _channels.Find(c => c.Endpoint == endpoint)
        ?? throw new ArgumentException($"{endpoint} is not an endpoint of this client", nameof(endpoint));

    private async ValueTask<T> Anywhere<T>(string method, UnaryCall<T> call, CancellationToken ct)
    {
        for (var elections = 0; ; elections++)
        {
            try
            {
                return await Failover(method, call, e => e.Retryable || e.ConcernsOneEndpoint, ct).ConfigureAwait(false);
            }
            catch (EtcdException e) when (e.LeaderChanged && elections < MostElections)
            {
                // etcd drops the reads that wait when a new leader is elected. That one answers at once.
            }
        }
    }

    private async ValueTask<T> Failover<T>(string method, UnaryCall<T> call, Predicate<EtcdException> tryNext, CancellationToken ct)
    {
        foreach (var channel in _channels[..^1])
        {
            try
            {
                return await channel.Unary(method, call, ct).ConfigureAwait(false);
            }
            catch (EtcdException e) when (tryNext(e))
            {
                // The last endpoint's failure is the one reported.
            }
        }

        return await _channels[^1].Unary(method, call, ct).ConfigureAwait(false);
    }
}
