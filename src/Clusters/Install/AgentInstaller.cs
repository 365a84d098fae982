using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Install;

/// <summary>Puts this version's agent on the machines of a cluster, and removes it from those of an adopted one.</summary>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class AgentInstaller(
    ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, Action<string, string> progress)
{
    /// <summary>Changes nothing. A machine that does not answer is left to <see cref="Install"/>.</summary>
    /// <exception cref="InstallException">No agent would start on a machine.</exception>
    public async Task Check(CancellationToken ct)
    {
        await using var machines = await ClusterMachines.Connect(spec.Machines, _ => true, open, time, ct);
        var problems = machines.Facts.Select(machine => Preflight.WrongLabel(machine.Key, machine.Value)).OfType<Blocker>().ToList();
        if (problems.Count > 0)
        {
            throw new InstallException(string.Join('\n', problems));
        }
    }

    /// <exception cref="InstallException">A machine keeps its old agent, because the new one does not start there.</exception>
    public async Task Install(IProgramSource programs, Action<string> warn, CancellationToken ct)
    {
        if (spec.Adopted)
        {
            // Machines that Daytwo set up have an agent since then.
            var builder = new ClusterBuilder(spec, open, programs, time, progress) { Warn = warn };
            await builder.Apply(new ApplyOptions(), ct);
        }

        var old = await AgentUpgrade.Run(
            spec, open, architecture => programs.ForArchitecture(architecture).Find("daytwo", null, ct), time, progress, ct);
        if (old.Count > 0)
        {
            throw new InstallException(string.Join('\n', old));
        }
    }

    /// <summary>Only for an adopted cluster, which stays as it is. Daytwo's image goes, too.</summary>
    /// <returns>How many machines lost their agent, and the workers that were skipped.</returns>
    public async Task<(int Machines, IReadOnlyList<OffWorker> Off)> Remove(string image, CancellationToken ct)
    {
        if (!spec.Adopted)
        {
            throw new InvalidOperationException($"removing the agents would destroy '{spec.Name}', which Daytwo built");
        }

        var off = await OffWorker.Find(spec, open, time, ct);
        await new OwnImage(OffWorker.Without(spec, off), open, progress).Remove(image, ct);
        var removal = new ClusterRemoval(spec, open, time, progress);
        var removed = await removal.Run(ct);
        return (removed.Count, removal.Off);
    }
}
