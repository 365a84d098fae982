using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Restoring;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Makes the etcd of a rebuilt machine a new member in the place of the lost one, through a member that has a quorum.</summary>
internal sealed class MemberReplacement(
    ClusterSpec spec, RebuildPlan plan, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Action<string, string> progress)
{
    private string Name => plan.Machine.Name;

    /// <summary>Changes nothing.</summary>
    /// <exception cref="BootstrapException">etcd could not take the member.</exception>
    public async Task Check(CancellationToken ct)
    {
        if (plan.Copy.Saved.DataFolder is not { } folder)
        {
            return;
        }

        await RefuseDuringRestore(ct);
        await using var witness = await Witness(ct);
        await using var machine = await open(plan.Machine, ct);
        var size = (await witness.Ask(Verbs.DescribeMember, Nothing.Value, ct)).DataBytes;
        if (!plan.Continues
            && MemberSpace.ObjectionToJoin(size, folder, await machine.Ask(Verbs.DescribeDisk, folder, ct)) is { } objection)
        {
            throw new BootstrapException($"{Name} {objection}");
        }
    }

    public async Task Run(CancellationToken ct)
    {
        if (plan.Copy.Saved.DataFolder is null)
        {
            return;
        }

        await using var witness = await Witness(ct);
        await using var machine = await open(plan.Machine, ct);
        var own = await machine.Ask(Verbs.DescribeMember, Nothing.Value, ct);
        var peer = own.Peers.Split(',')[0];
        // A member that has started and has no data is the lost one. The leader remembers what it had confirmed.
        if (own.DataBytes == 0 && (await witness.Ask(Verbs.ListStartedMembers, Nothing.Value, ct)).Contains(peer))
        {
            progress(Name, "remove its lost member from etcd");
            await witness.Ask(Verbs.RemoveMember, peer, ct);
        }

        await witness.Ask(Verbs.AddMember, peer, ct);
        var members = await witness.Ask(RebuildVerbs.PeersByMember, Nothing.Value, ct);
        await machine.Ask(RebuildVerbs.JoinEtcd, members, ct, what => progress(Name, what));
        progress(Name, "give the new member its vote");
        await witness.Ask(Verbs.PromoteMember, peer, ct);
    }

    /// <summary>The members may have different data then, and the new one would follow only some of them.</summary>
    private async Task RefuseDuringRestore(CancellationToken ct)
    {
        foreach (var member in ExternalEtcd.Listed(spec))
        {
            try
            {
                await using var session = await open(member, ct);
                if ((await session.Ask(Verbs.DescribeMember, Nothing.Value, ct)).Restore is { Phase: RestorePhase.Exchanging })
                {
                    throw new BootstrapException(
                        $"a restore is not finished on {member.Name}: repeat 'daytwo restore apply' with this --kit, which also rebuilds {Name}");
                }
            }
            catch (HostException)
            {
                // It is empty or off. Without a quorum of the others, nothing goes on.
            }
        }
    }

    private async Task<HostSession> Witness(CancellationToken ct)
    {
        var (session, faults) = await QuorumWitness.Find(spec, [Name], open, ct);
        var problem = $"no other member of etcd has a quorum, so {Name} cannot join: 'daytwo restore apply' with the same --kit rebuilds it";
        return session ?? throw new BootstrapException(string.Join('\n', [.. faults, problem]));
    }
}
