using System.Runtime.CompilerServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.Etcd;
using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;
using Daytwo.Etcd.Tls;
using Daytwo.Waiting;
using Google.Protobuf;
using Mvccpb;

namespace Daytwo.Agent.Machines.Members;

/// <summary>The machine's own member of etcd, and through it the others.</summary>
internal sealed class LocalMember : IDisposable
{
    /// <summary>So many of the largest values fit into one answer.</summary>
    private const int Page = 40;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan JoinLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan HashLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan DefragmentLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly EtcdAccess _access;
    private readonly EtcdTls? _tls;
    private readonly TimeProvider _time;
    private readonly Uri _address;
    private readonly EtcdClient _client;

    private LocalMember(EtcdAccess access, EtcdTls? tls, TimeProvider time)
    {
        _access = access;
        _tls = tls;
        _time = time;
        _address = new Uri(access.Address);
        _client = Client([_address]);
    }

    /// <summary>Those of the machine that asks.</summary>
    public required MachineFiles Files { get; init; }

    /// <summary>Does something with the member.</summary>
    /// <exception cref="HostException">There is none, or it does not answer.</exception>
    public static Task<T> Use<T>(MachineFiles files, TimeProvider time, Func<LocalMember, Task<T>> work) =>
        UseAt(MemberAccess.Found(files), files, time, work);

    /// <summary>What the member says of itself, also on a machine that is not Daytwo's yet.</summary>
    /// <inheritdoc cref="Use{T}(MachineFiles, TimeProvider, Func{LocalMember, Task{T}})"/>
    public static async Task<MemberFacts> Describe(MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        var facts = await Use(files, time, member => member.Describe(ct));
        return facts with { FreeDiskBytes = MemberSpace.FreeBytes(files, ClusterProcesses.FlagsOf("etcd", files)) };
    }

    /// <summary>Does something with an etcd as another client than usual.</summary>
    /// <param name="certificate">PEM, as is <paramref name="key"/>.</param>
    /// <inheritdoc cref="Use{T}(MachineFiles, TimeProvider, Func{LocalMember, Task{T}})"/>
    public static Task<T> UseAs<T>(
        EtcdAccess access, MachineFiles files, TimeProvider time, string certificate, string key, Func<LocalMember, Task<T>> work) =>
        Use(access, () => EtcdTls.FromPem(files.Read(access.Authority), certificate, key), files, time, work);

    /// <summary>Does something with another etcd than this machine's member.</summary>
    /// <inheritdoc cref="Use{T}(MachineFiles, TimeProvider, Func{LocalMember, Task{T}})"/>
    public static Task<T> UseAt<T>(EtcdAccess access, MachineFiles files, TimeProvider time, Func<LocalMember, Task<T>> work) =>
        Use(access, () => MemberAccess.Tls(access, files), files, time, work);

    /// <summary>How many keys it had at a revision.</summary>
    public async Task<long> Count(long revision, CancellationToken ct)
    {
        using var patient = Client([_address], HashLimit);
        return (await patient.Range(new(KeyRange.All()) { CountOnly = true, Revision = revision }, ct)).Count;
    }

    public async Task Put(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value, CancellationToken ct) => await _client.Put(key, value, ct);

    /// <returns>Empty when there is no such key.</returns>
    public async Task<ReadOnlyMemory<byte>> Get(string key, CancellationToken ct) =>
        (await _client.Range(KeyRange.One(key), ct)).Kvs is [var pair, ..] ? pair.Value.Memory : default;

    /// <summary>Everything below a folder that ends with a slash, page by page.</summary>
    public async IAsyncEnumerable<KeyValue> Scan(string folder, [EnumeratorCancellation] CancellationToken ct)
    {
        using var patient = Client([_address], HashLimit);
        var request = KeyRange.One(folder);
        (request.RangeEnd, request.Limit) = (ByteString.CopyFromUtf8(folder[..^1] + "0"), Page);
        while (await patient.Range(request, ct) is { Kvs: [.., var last] page })
        {
            foreach (var pair in page)
            {
                yield return pair;
            }

            request.Key = ByteString.CopyFrom((byte[])[.. last.Key.Span, 0]);
        }
    }

    public async Task<long> Revision(CancellationToken ct) => await _client.Revision("health", ct);

    /// <summary>Reads something that most members must agree to.</summary>
    public async Task<bool> Works(CancellationToken ct)
    {
        await Revision(ct);
        return true;
    }

    public Task<MemberFacts> Describe(CancellationToken ct) => MemberFacts.Read(_client, _address, ct);

    /// <summary>The hash over its data up to a revision; 0 for the latest. It reads everything.</summary>
    public async Task<KeyValueHash> Hash(long revision, CancellationToken ct)
    {
        using var patient = Client([_address], HashLimit);
        return await patient.HashKv(_address, revision, ct);
    }

    /// <summary>Writes a snapshot of its data, as etcd sends it. It needs no other member.</summary>
    public async Task<bool> Snapshot(Stream target, CancellationToken ct)
    {
        await using var snapshot = await _client.Snapshot(_address, ct);
        await using var content = snapshot.AsStream();
        await content.CopyToAsync(target, ct);
        return true;
    }

    /// <summary>Ends alarms that came with restored data. One that is right comes back with the next write.</summary>
    public async Task<bool> EndAlarms(AlarmType type, CancellationToken ct)
    {
        foreach (var alarm in (await _client.Alarms(ct)).Where(alarm => alarm.Type == type))
        {
            await _client.Disarm(alarm, ct);
        }

        return true;
    }

    /// <summary>Waits until the compactions that the member has begun are over, such as that of restored data.</summary>
    /// <remarks>etcd queues a request for a revision that is compacted already behind them, and forgets nothing more.</remarks>
    public Task AwaitCompaction(CancellationToken ct) => Compact(1, ct);

    /// <summary>
    /// Defragments the database if the cluster takes no writes for want of space, or soon would. Restored data can be above the quota
    /// without an alarm, which only the first write raises. The member does not answer meanwhile.
    /// </summary>
    /// <param name="configuredQuota">Counts where etcd does not report its quota, as below 3.6.</param>
    /// <param name="freeDiskBytes">Null when unknown.</param>
    /// <exception cref="HostException">etcd would take no writes: the disk has no room for that, or it does not help.</exception>
    public async Task<bool> MakeRoom(long configuredQuota, long? freeDiskBytes, Action<string> progress, CancellationToken ct)
    {
        using var patient = Client([_address], DefragmentLimit);
        var status = await patient.Status(_address, ct);
        var quota = status.DatabaseQuotaBytes > 0 ? status.DatabaseQuotaBytes : configuredQuota;
        var isFull = (await patient.Alarms(ct)).Any(alarm => alarm.Type == AlarmType.NoSpace);
        if (!isFull && !new DatabaseSpace(status.DatabaseBytes, status.DatabaseBytesInUse, quota).IsNearlyFull)
        {
            return true;
        }

        await AwaitCompaction(ct);
        if (MemberSpace.ObjectionToDefragment((await patient.Status(_address, ct)).DatabaseBytesInUse, freeDiskBytes) is { } objection)
        {
            if (isFull || status.DatabaseBytes >= quota)
            {
                throw new HostException(objection);
            }

            // It still takes writes, so a restore goes on.
            progress("etcd's database is near its quota, and was not defragmented: " + objection);
            return true;
        }

        progress("etcd's database is at its quota or near it: defragment it");
        await patient.Defragment(_address, ct);
        var size = (await patient.Status(_address, ct)).DatabaseBytes;
        return size < quota
            ? true
            : throw new HostException(
                $"etcd's database has {size >> 20} MiB, and its quota is {quota >> 20}: "
                + "raise --quota-backend-bytes on every member");
    }

    /// <summary>
    /// Gives back to the disk what the database does not use. The member answers nobody meanwhile, so another one leads the cluster first.
    /// </summary>
    public async Task<bool> Defragment(CancellationToken ct)
    {
        await GiveUpLeadership(ct);
        using var patient = Client([_address], DefragmentLimit);
        await patient.Defragment(_address, ct);
        return true;
    }

    /// <summary>Lets another member lead, if this one does and another is fit.</summary>
    public async Task<bool> GiveUpLeadership(CancellationToken ct)
    {
        using var all = await Everyone(ct);
        await Leadership.Leave(all, (await _client.Status(_address, ct)).MemberId, ct);
        return true;
    }

    /// <summary>Forgets what keys were before a revision, and waits until that is gone from this member's database.</summary>
    public async Task<bool> Compact(long revision, CancellationToken ct)
    {
        using var patient = Client([_address], DefragmentLimit);
        await History.Forget(patient, revision, ct);
        return true;
    }

    /// <summary>The peer addresses of all members.</summary>
    public async Task<string[]> Peers(CancellationToken ct) =>
        [.. (await _client.Members(ct)).Members.SelectMany(member => member.PeerUrls)];

    /// <summary>The same with one entry for each member, whose addresses are separated by commas.</summary>
    public async Task<string[]> PeersByMember(CancellationToken ct) =>
        [.. (await _client.Members(ct)).Members.Select(member => string.Join(',', member.PeerUrls))];

    /// <summary>The peer addresses of the members that have ever started. It needs a quorum.</summary>
    public async Task<string[]> StartedPeers(CancellationToken ct)
    {
        await Works(ct);
        return [.. (await _client.Members(ct)).Members.Where(member => member.ClientUrls.Count > 0).SelectMany(member => member.PeerUrls)];
    }

    /// <summary>All members, as this one knows them. It needs no quorum.</summary>
    public async Task<IReadOnlyList<Member>> List(CancellationToken ct) => (await _client.Members(ct)).Members;

    public async Task<bool> HasLeader(CancellationToken ct) => (await _client.Status(_address, ct)).Leader != 0;

    /// <summary>Its own alarms. Asking for those of all members would write to the log of each.</summary>
    public async Task<AlarmType[]> OwnAlarms(CancellationToken ct)
    {
        var status = await _client.Status(_address, ct);
        return [.. status.Alarms.Where(alarm => alarm.MemberId == status.MemberId).Select(alarm => alarm.Type)];
    }

    /// <summary>Whether there are other members.</summary>
    public async Task<bool> HasPeers(CancellationToken ct) => (await _client.Members(ct)).Members.Count > 1;

    /// <summary>Why this member, which <see cref="Works"/>, must not stop now; null when it may.</summary>
    public async Task<string?> ObjectionToStop(CancellationToken ct)
    {
        var own = (await _client.Status(_address, ct)).MemberId;
        using var all = await Everyone(ct);
        var view = await all.View(ct);
        var listening = await PeerPorts.Listening(Quorum.Unseen(view), _time, ct);
        return Quorum.Objection(own, view, listening);
    }

    /// <summary>Lets a new member join, which has no vote yet. One that was added already stays as it is.</summary>
    public async Task<bool> Add(string peer, CancellationToken ct)
    {
        var members = await _client.Members(ct);
        var isNew = Find(members, peer) is null;
        if (isNew)
        {
            if (members.Members.FirstOrDefault(member => member.IsLearner) is { } learner)
            {
                throw new HostException(LeftOver(learner));
            }

            await _client.AddMember(new Uri(peer), learner: true, ct);
        }

        return isNew;
    }

    /// <summary>Gives a new member its vote. etcd refuses until the member has started and caught up.</summary>
    public Task<bool> Promote(string peer, CancellationToken ct) => new Poll(_time, PollInterval, JoinLimit).Retry(
        async () =>
        {
            if (Find(await _client.Members(ct), peer) is { IsLearner: true } learner)
            {
                await _client.PromoteMember(learner.Id, ct);
            }

            return true;
        },
        e => e is EtcdException,
        ct);

    /// <summary>Removes a member for good, and its alarms. One that is gone already is no error.</summary>
    /// <param name="peer">Its peer address, or its name.</param>
    public async Task<bool> Remove(string peer, CancellationToken ct)
    {
        var members = await _client.Members(ct);
        var found = Find(members, peer) ?? members.Members.FirstOrDefault(member => member.Name == peer);
        if (found is not null)
        {
            members = await _client.RemoveMember(found.Id, ct);
        }

        // etcd keeps them, and one of a damaged member would go on keeping the cluster from writing.
        foreach (var alarm in (await _client.Alarms(ct)).Where(alarm => members.Members.All(member => member.Id != alarm.MemberId)))
        {
            await _client.Disarm(alarm, ct);
        }

        return found is not null;
    }

    /// <summary>A client that reaches every member by an address of its own.</summary>
    private async Task<EtcdClient> Everyone(CancellationToken ct) =>
        Client([.. (await _client.Members(ct)).Members.Where(member => member.ClientUrls.Count > 0).Select(Reachable)]);

    /// <summary>Many members also name 127.0.0.1, which is another machine for each who asks.</summary>
    private static Uri Reachable(Member member)
    {
        var addresses = member.ClientUrls.Select(url => new Uri(url)).ToArray();
        return addresses.FirstOrDefault(address => !address.IsLoopback) ?? addresses[0];
    }

    public void Dispose()
    {
        _client.Dispose();
        _tls?.Dispose();
    }

    private static async Task<T> Use<T>(
        EtcdAccess access, Func<EtcdTls?> tls, MachineFiles files, TimeProvider time, Func<LocalMember, Task<T>> work)
    {
        try
        {
            using var member = new LocalMember(access, tls(), time) { Files = files };
            return await work(member);
        }
        catch (Exception e) when (e is EtcdException or EtcdTlsException)
        {
            throw new HostException(e.Message, e);
        }
    }

    /// <summary>etcd takes one new member after the other.</summary>
    private string LeftOver(Member learner) =>
        $"{(learner.Name.Length > 0 ? learner.Name : "a member that never started")} ({string.Join(", ", learner.PeerUrls)}) has begun to join etcd and has "
        + "no vote yet, and etcd takes one new member at a time. If it is no longer being added, remove it on a control plane machine: "
        + $"'etcdctl --endpoints={_address.GetLeftPart(UriPartial.Authority)} --cacert={_access.Authority} --cert={_access.Certificate} "
        + $"--key={_access.Key} member remove {learner.Id:x}'";

    private static Member? Find(MemberList members, string peer) =>
        members.Members.FirstOrDefault(member => member.PeerUrls.Contains(peer));

    private EtcdClient Client(IReadOnlyList<Uri> endpoints, TimeSpan? limit = null) => new(new EtcdClientOptions
    {
        Endpoints = endpoints,
        Tls = _tls,
        Time = _time,
        ConnectTimeout = Timeout,
        CallTimeout = limit ?? Timeout,
    });
}
