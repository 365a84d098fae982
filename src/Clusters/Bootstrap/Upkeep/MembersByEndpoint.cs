using System.Globalization;
using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;
using Daytwo.Etcd;
using Daytwo.Etcd.Maintenance;
using Daytwo.Etcd.Membership;
using Daytwo.Etcd.Tls;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Reaches etcd as its clients do, by the addresses of its members. No machine and no Kubernetes is needed.</summary>
public sealed class MembersByEndpoint : IEtcdMembers
{
    /// <summary>Of a call that reads or writes a whole database.</summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromMinutes(10);

    private readonly EtcdClient _all;
    private readonly Dictionary<Uri, EtcdClient> _patient;

    private readonly EtcdTls? _tls;

    /// <param name="options">One endpoint for each member. Certificates are disposed with this.</param>
    public MembersByEndpoint(EtcdClientOptions options)
    {
        _tls = options.Tls;
        _all = new EtcdClient(options);
        _patient = _all.Endpoints.ToDictionary(
            endpoint => endpoint, endpoint => new EtcdClient(options with { Endpoints = [endpoint], CallTimeout = CallTimeout }));
    }

    public async Task<IReadOnlyList<SeenMember>> Read(CancellationToken ct)
    {
        var found = await Task.WhenAll(_all.Endpoints.Select(endpoint => Read(endpoint, ct)));
        IReadOnlyList<Member> members;
        try
        {
            members = (await _all.Members(ct)).Members;
        }
        catch (EtcdException e)
        {
            // Without the list, members that no endpoint names would go unseen. Where none answers, each has said why.
            return found.All(member => member.Facts is null)
                ? found
                : [.. found, new SeenMember("other members", "", null, new Blocker("etcd does not list them: " + e.Cause))];
        }

        return
        [
            .. found.DistinctBy(member => member.Facts?.Id ?? member.Address)
                .Select(member => members.FirstOrDefault(known => Id(known) == member.Facts?.Id) is { Name.Length: > 0 } known
                    ? member with { Name = known.Name }
                    : member),
            .. members
                .Where(member => found.All(other => other.Facts?.Id != Id(member) && !member.ClientUrls.Contains(other.Address)))
                .Select(Missing),
        ];
    }

    public Task Forget(SeenMember member, long revision, CancellationToken ct) => History.Forget(Patient(member), revision, ct);

    public async Task Defragment(SeenMember member, CancellationToken ct)
    {
        await Leadership.Leave(_all, ulong.Parse(member.Facts!.Id, NumberStyles.HexNumber, CultureInfo.InvariantCulture), ct);
        await Patient(member).Defragment(new Uri(member.Address), ct);
    }

    public async Task MakeRoom(SeenMember member, CancellationToken ct) => await Patient(member).Defragment(new Uri(member.Address), ct);

    public async Task AllowWrites(SeenMember member, CancellationToken ct)
    {
        foreach (var alarm in (await _all.Alarms(ct)).Where(alarm => alarm.Type == AlarmType.NoSpace))
        {
            await _all.Disarm(alarm, ct);
        }
    }

    public ValueTask DisposeAsync()
    {
        _all.Dispose();
        foreach (var client in _patient.Values)
        {
            client.Dispose();
        }

        _tls?.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string Id(Member member) => member.Id.ToString("x", CultureInfo.InvariantCulture);

    private static SeenMember Missing(Member member) => new(
        member.Name.Length > 0 ? member.Name : member.PeerUrls[0],
        member.ClientUrls.Count > 0 ? member.ClientUrls[0] : "",
        null,
        new Blocker(member.ClientUrls.Count > 0 ? $"add {member.ClientUrls[0]} to the endpoints" : "it was never started"));

    private EtcdClient Patient(SeenMember member) => _patient[new Uri(member.Address)];

    private async Task<SeenMember> Read(Uri endpoint, CancellationToken ct)
    {
        var address = endpoint.GetLeftPart(UriPartial.Authority);
        try
        {
            return new SeenMember(address, address, await MemberFacts.Read(_all, endpoint, ct), null);
        }
        catch (EtcdException e)
        {
            return new SeenMember(address, address, null, new Blocker(e.Cause));
        }
    }
}
