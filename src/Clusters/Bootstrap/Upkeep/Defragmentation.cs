using Daytwo.Agent.Machines.Members;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Gives back to the disk what the databases of etcd do not use, and lets a full cluster write again.</summary>
/// <remarks>Guarantee: one member at a time. Interrupted anywhere, the next call does the rest.</remarks>
/// <param name="progress">Gets the member and the step that begins.</param>
public sealed class Defragmentation(IEtcdMembers members, Action<string, string> progress)
{
    /// <param name="forget">Also forget what keys were before now. A full cluster always does: its history may be what fills it.</param>
    /// <exception cref="BootstrapException">A disk has no room for it, or the cluster is full of what is in use.</exception>
    public async Task Run(DefragmentationPlan plan, bool forget, CancellationToken ct)
    {
        var found = plan.Members;
        if (forget || plan.IsFull)
        {
            await Forget(plan, ct);
            // Less is in use now, so the copies need less room.
            found = await members.Read(ct);
        }

        CheckDisks(found);
        foreach (var member in plan.Members)
        {
            await (plan.IsFull ? members.MakeRoom(member, ct) : members.Defragment(member, ct));
        }

        if (plan.IsFull)
        {
            Check(await members.Read(ct));
            progress(plan.Members[0].Name, "end the alarm NOSPACE: the cluster takes writes again");
            await members.AllowWrites(plan.Members[0], ct);
        }
    }

    /// <summary>A member that fills its disk crashes, so all are checked before the first one begins.</summary>
    private void CheckDisks(IReadOnlyList<SeenMember> found)
    {
        var objections = new List<string>();
        foreach (var (name, facts) in found.Where(member => member.Facts is not null).Select(member => (member.Name, member.Facts!)))
        {
            if (facts.FreeDiskBytes is null)
            {
                progress(name, $"its free disk is unknown; it needs {MemberSpace.NeededToDefragment(facts.InUseBytes) >> 20} MiB");
            }
            else if (MemberSpace.ObjectionToDefragment(facts.InUseBytes, facts.FreeDiskBytes) is { } objection)
            {
                objections.Add($"{name}: {objection}");
            }
        }

        if (objections.Count > 0)
        {
            throw new BootstrapException(string.Join('\n', objections) + "\nNo member was defragmented");
        }
    }

    /// <summary>Else the next write would raise the alarm again.</summary>
    private static void Check(IReadOnlyList<SeenMember> found)
    {
        if (found.FirstOrDefault(member => member.Facts?.Space.QuotaShare >= 1) is { Facts.Space: var space } full)
        {
            throw new BootstrapException(
                $"{full.Name} is still full: its database has {space.Bytes >> 20} MiB, and its quota is {space.Quota >> 20}. "
                + "Raise --quota-backend-bytes on every member, then repeat the command");
        }
    }

    /// <summary>A member only waits for its own database when it is the first to hear of a revision.</summary>
    private async Task Forget(DefragmentationPlan plan, CancellationToken ct)
    {
        foreach (var (place, member) in plan.Members.Index())
        {
            var revision = plan.Revision - plan.Members.Count + 1 + place;
            if (revision > 0)
            {
                progress(member.Name, $"forget what keys were before revision {revision}");
                await members.Forget(member, revision, ct);
            }
        }
    }
}
