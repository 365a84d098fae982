using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Makes the etcd of a rebuilt machine a new member in the place of the lost one, through a member that has a quorum.</summary>
/// <remarks>Guarantee: neither the copy nor the rebuilt machine can have another's member removed, or a stranger added.</remarks>
public sealed class MemberReplacement(
    ClusterSpec spec, RebuildPlan plan, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Action<string, string> progress)
{
    private string Name => plan.Machine.Name;

    /// <summary>Changes nothing.</summary>
    /// <returns>What happens to etcd, for the plan; null when the machine has no member.</returns>
    /// <exception cref="BootstrapException">etcd could not take the member.</exception>
    public async Task<string?> Check(CancellationToken ct)
    {
        if (plan.Copy.Saved.DataFolder is not { } folder)
        {
            return null;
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

        var owners = await Owners(witness, ct);
        return owners.Members.Where(peer => owners.IsOf(Name, peer)).ToArray() is [_, ..] lost
            ? $"replace the member of etcd at {string.Join(" or ", lost)}"
            : $"add a member to etcd at {plan.Machine.Address}";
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
        if (!(await Owners(witness, ct)).IsOf(Name, peer))
        {
            throw new BootstrapException(
                $"the files of {Name} put its member of etcd at {peer.ReplaceLineEndings(" ")}, and by the spec {Name} is at "
                + $"{plan.Machine.Address}. etcd was not changed. If that address is its own, add it to the machine's 'names' in the spec, "
                + "and repeat the command with --spec. Otherwise start another empty machine, and name an earlier copy with --copy");
        }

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

    private async Task<PeerOwners> Owners(HostSession witness, CancellationToken ct)
    {
        var (ofOthers, areAllHeard) = (new List<string>(), true);
        foreach (var other in ExternalEtcd.ControlPlane(spec).Where(other => other.Name != Name))
        {
            try
            {
                await using var session = await open(other, ct);
                if (ExternalEtcd.IsListed(spec, other.Name) || await ExternalEtcd.HasMember(session, profile: null, ct))
                {
                    ofOthers.AddRange((await session.Ask(Verbs.DescribeMember, Nothing.Value, ct)).Peers.Split(','));
                }
            }
            catch (HostException)
            {
                areAllHeard = false;
            }
        }

        var members = await witness.Ask(RebuildVerbs.PeersByMember, Nothing.Value, ct);
        return new PeerOwners(spec, [.. members.Select(peers => peers.Split(',')[0])], ofOthers, areAllHeard);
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
