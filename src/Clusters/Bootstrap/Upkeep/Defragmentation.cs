namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Gives back to the disk what the databases of etcd do not use, and lets a full cluster write again.</summary>
/// <remarks>Guarantee: one member at a time. Interrupted anywhere, the next call does the rest.</remarks>
/// <param name="progress">Gets the member and the step that begins.</param>
public sealed class Defragmentation(IEtcdMembers members, Action<string, string> progress)
{
    /// <param name="forget">Also forget what keys were before now. A full cluster always does: its history may be what fills it.</param>
    /// <exception cref="BootstrapException">The cluster is full of what is in use.</exception>
    public async Task Run(DefragmentationPlan plan, bool forget, CancellationToken ct)
    {
        if (forget || plan.IsFull)
        {
            await Forget(plan, ct);
        }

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
