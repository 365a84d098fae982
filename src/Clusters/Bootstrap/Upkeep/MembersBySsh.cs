using System.Collections.Concurrent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Reaches each member of a cluster's etcd on its own machine, which has the certificates and can restart services.</summary>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class MembersBySsh(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    Action<string, string> progress) : IEtcdMembers
{
    private readonly ConcurrentDictionary<string, HostSession> _sessions = new(StringComparer.Ordinal);

    public async Task<IReadOnlyList<SeenMember>> Read(CancellationToken ct) =>
        [.. (await Task.WhenAll(ExternalEtcd.ControlPlane(spec).Select(machine => Read(machine, ct)))).OfType<SeenMember>()];

    public Task Forget(SeenMember member, long revision, CancellationToken ct) => Ask(member, Verbs.ForgetHistory, revision, ct);

    public Task Defragment(SeenMember member, CancellationToken ct) => Ask(member, Verbs.Defragment, member.Facts!.Id, ct);

    public Task MakeRoom(SeenMember member, CancellationToken ct) => Ask(member, Verbs.MakeRoom, Nothing.Value, ct);

    public Task AllowWrites(SeenMember member, CancellationToken ct) => Ask(member, Verbs.AllowWrites, Nothing.Value, ct);

    public async ValueTask DisposeAsync() => await Task.WhenAll(_sessions.Values.Select(session => session.DisposeAsync().AsTask()));

    private async Task Ask<TOrder, TAnswer>(SeenMember member, Verb<TOrder, TAnswer> verb, TOrder order, CancellationToken ct)
    {
        var session = _sessions[member.Address];
        await Introduction.Run(spec, session, await session.Ask(Verbs.Facts, Nothing.Value, ct), ct);
        await session.Ask(verb, order, ct, what => progress(member.Name, what));
    }

    /// <returns>Null for a controller that is not known to have a member.</returns>
    private async Task<SeenMember?> Read(MachineSpec machine, CancellationToken ct)
    {
        var hasMember = ExternalEtcd.IsListed(spec, machine.Name);
        try
        {
            if (!_sessions.TryGetValue(machine.Name, out var session))
            {
                _sessions[machine.Name] = session = await open(machine, ct);
            }

            hasMember = hasMember || await ExternalEtcd.HasMember(session, profile: null, ct);
            return hasMember
                ? new SeenMember(machine.Name, machine.Name, await session.Ask(Verbs.ReadMember, Nothing.Value, ct), null)
                : null;
        }
        catch (HostException e)
        {
            return hasMember ? new SeenMember(machine.Name, machine.Name, null, e.Blocker) : null;
        }
    }
}
