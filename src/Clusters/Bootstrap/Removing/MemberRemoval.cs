using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Removing;

/// <summary>Removes the etcd member of a controller, through the other controllers.</summary>
internal sealed class MemberRemoval : IAsyncDisposable
{
    private readonly MachineSpec _machine;
    private readonly List<HostSession> _sessions = [];
    private readonly List<MemberFacts> _members = [];
    private readonly List<string> _faults = [];

    private MemberRemoval(MachineSpec machine) => _machine = machine;

    /// <summary>Checks that etcd will be able to remove the member, and locks a controller that can ask for it. Changes nothing.</summary>
    /// <param name="isGone">Whether the machine is lost already. Then etcd's own refusal comes early enough.</param>
    /// <exception cref="BootstrapException">It will not be able to.</exception>
    public static async Task<MemberRemoval> Prepare(
        ClusterSpec spec,
        MachineSpec machine,
        bool isGone,
        Func<MachineSpec, CancellationToken, Task<HostSession>> open,
        CancellationToken ct)
    {
        var removal = new MemberRemoval(machine);
        try
        {
            foreach (var other in spec.Controllers.Where(other => other != machine))
            {
                await removal.Read(other, open, ct);
            }

            var peers = await removal.WithAny(session => LockAndList(session, ct));
            removal.CheckSpace();
            if (!isGone && peers.Contains(EtcdMember.PeerAddress(machine)))
            {
                removal.CheckQuorum(peers.Length);
            }

            return removal;
        }
        catch
        {
            await removal.DisposeAsync();
            throw;
        }
    }

    /// <exception cref="BootstrapException">etcd refuses, as when too few members would be left.</exception>
    public Task Run(CancellationToken ct) => WithAny(async session =>
    {
        await session.Ask(Verbs.RemoveMember, EtcdMember.PeerAddress(_machine), ct);
        // The spec may have the address of its successor already.
        return await session.Ask(Verbs.RemoveMember, _machine.Name, ct);
    });

    public async ValueTask DisposeAsync() => await Task.WhenAll(_sessions.Select(session => session.DisposeAsync().AsTask()));

    private static async Task<string[]> LockAndList(HostSession session, CancellationToken ct)
    {
        await MachineLock.Take(session, ct);
        return await session.Ask(Verbs.ListMembers, Nothing.Value, ct);
    }

    private async Task Read(MachineSpec other, Func<MachineSpec, CancellationToken, Task<HostSession>> open, CancellationToken ct)
    {
        try
        {
            _sessions.Add(await open(other, ct));
            var member = await _sessions[^1].Ask(Verbs.ReadMember, Nothing.Value, ct);
            if (member.LacksLeader)
            {
                _faults.Add($"{other.Name}: {member.Fault}");
            }
            else
            {
                _members.Add(member);
            }
        }
        catch (HostException e)
        {
            _faults.Add(e.Message);
        }
    }

    /// <summary>The member stops before it is removed, so the others alone must be the majority that agrees to it.</summary>
    private void CheckQuorum(int members)
    {
        var learners = _members.Count(member => member.Role == "Learner");
        var (voters, working) = (members - learners, _members.Count - learners);
        var needed = (voters / 2) + 1;
        if (working < needed)
        {
            var problem = $"etcd would have no quorum without {_machine.Name}: it needs {needed} of its {voters} members, and {working} "
                + "of the others can be seen to work. Repair or add the others first. Nothing was changed";
            throw new BootstrapException(string.Join('\n', [problem, .. _faults]));
        }
    }

    /// <summary>The alarms of the removed member go with it. That of another one would keep the API from taking the last steps.</summary>
    private void CheckSpace()
    {
        var alarms = _members.SelectMany(member => member.Alarms);
        if (alarms.Any(alarm => alarm.Name == MemberAlarm.NoSpace && _members.Any(member => member.Id == alarm.Member)))
        {
            throw new BootstrapException(
                $"etcd is full (alarm NOSPACE), so the API could not record that {_machine.Name} has left: "
                + "run 'daytwo etcd defragment' first. Nothing was changed");
        }
    }

    private async Task<T> WithAny<T>(Func<HostSession, Task<T>> work)
    {
        var faults = new List<string>(_faults);
        foreach (var session in _sessions)
        {
            try
            {
                return await work(session);
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
            }
        }

        var problem = $"no other control plane machine can remove {_machine.Name} from etcd:";
        throw new BootstrapException(string.Join('\n', [problem, .. faults.Distinct()]));
    }
}
