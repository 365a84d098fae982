using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Manifests;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>What can be known of a restore while some of its machines are still being rebuilt. It changes nothing.</summary>
public sealed class RebuildForRestore(
    ClusterSpec spec, IReadOnlyList<RebuildPlan> plans, Func<MachineSpec, CancellationToken, Task<HostSession>> open)
{
    private RebuildPlan[] Members => [.. plans.Where(plan => plan.Copy.Saved.DataFolder is not null)];

    /// <summary>Whether an earlier run has restored etcd, and only services are missing. A second restore would lose writes.</summary>
    public async Task<bool> IsRestored(CancellationToken ct)
    {
        if (Members.Length == 0 || !plans.All(plan => plan.Continues))
        {
            return false;
        }

        foreach (var plan in Members)
        {
            await using var session = await open(plan.Machine, ct);
            if ((await session.Ask(RebuildVerbs.DescribeRebuild, Nothing.Value, ct)).Begun is not { IsPlaced: true }
                || (await session.Ask(Verbs.DescribeMember, Nothing.Value, ct)).Restore is not { Phase: RestorePhase.Finished })
            {
                return false;
            }
        }

        return true;
    }

    /// <returns>Null unless the machines that are left have a quorum, so that nothing need be lost.</returns>
    public async Task<string?> BetterWay(CancellationToken ct)
    {
        await using var witness = (await QuorumWitness.Find(spec, plans.Select(plan => plan.Machine.Name), open, ct)).Session;
        var command = new MachineAdvice(IsAdopted: true).Replace(plans[0].Machine.Name);
        return witness is null ? null : $"etcd still has a quorum. If its data is good, '{command}' loses nothing, and a restore does";
    }

    /// <param name="snapshot">Null when a machine's own data is restored.</param>
    /// <param name="survivors">The names of the machines that are not empty.</param>
    /// <exception cref="BootstrapException">The restore would be refused after the rebuild.</exception>
    public async Task Check(SnapshotManifest? snapshot, IEnumerable<string> survivors, CancellationToken ct)
    {
        var problems = new List<string>();
        foreach (var plan in Members.Where(plan => snapshot is not null && !plan.Continues))
        {
            problems.AddRange(await OfNewMember(plan, snapshot!, ct));
        }

        foreach (var machine in ExternalEtcd.ControlPlane(spec).IntersectBy(survivors, machine => machine.Name))
        {
            await using var session = await open(machine, ct);
            // A restore that has stopped the machine passed this check before.
            var isStopped = await ExternalEtcd.HasMember(session, profile: null, ct)
                && (await session.Ask(Verbs.DescribeMember, Nothing.Value, ct)).Restore is { Phase: RestorePhase.Exchanging };
            var obstacles = isStopped ? [] : (await session.Ask(RestoreVerbs.CheckMachine, Nothing.Value, ct)).Obstacles;
            problems.AddRange(obstacles.Select(obstacle => $"{machine.Name}: {obstacle}"));
        }

        if (problems.Count > 0)
        {
            throw new BootstrapException(string.Join('\n', [.. problems, "Nothing was changed"]));
        }
    }

    private async Task<List<string>> OfNewMember(RebuildPlan plan, SnapshotManifest snapshot, CancellationToken ct)
    {
        var (problems, saved) = (new List<string>(), plan.Copy.Saved);
        await using var session = await open(plan.Machine, ct);
        var disk = await session.Ask(Verbs.DescribeDisk, saved.DataFolder!, ct);
        if (MemberSpace.ObjectionToRestore(snapshot.Plain.Size, saved.DataFolder!, disk.FreeBytes) is { } objection)
        {
            problems.Add($"{plan.Machine.Name} {objection}");
        }

        if (saved.Programs.FirstOrDefault(program => program.Name == ComponentPrograms.Etcd)?.Version is { } release
            && RestoreReleases.IsTooOld(release.TrimStart('v'), snapshot))
        {
            problems.Add(
                $"{plan.Copy.Name} has etcd {release}, which is too old for {snapshot.Id}: name a later copy with --copy, or an older snapshot");
        }

        return problems;
    }
}
