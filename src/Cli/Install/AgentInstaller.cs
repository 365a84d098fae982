using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Install;

/// <summary>Puts this version's agent on all machines of a cluster.</summary>
internal sealed class AgentInstaller(Surroundings around, ClusterSpec spec)
{
    /// <param name="off">The workers to skip.</param>
    /// <exception cref="CliException">A machine keeps its old agent, because the new one does not start there.</exception>
    public async Task Run(IReadOnlyList<OffWorker> off, CancellationToken ct)
    {
        using var finder = ClusterCommand.Programs(around);
        var progress = ClusterCommand.Progress(around);
        var (machines, answering) = (around.Machines(spec.Ssh), OffWorker.Without(spec, off));
        if (spec.Adopted)
        {
            // Machines that Daytwo set up have an agent since then.
            await ClusterCommand.Builder(around, answering, finder, progress).Apply(
                _ => false, (_, _) => Task.FromResult<IAsyncDisposable?>(null), ct);
        }

        var programs = machines.Programs(finder);
        var old = await AgentUpgrade.Run(
            answering,
            machines.Open,
            architecture => programs.ForArchitecture(architecture).Find("daytwo", null, ct),
            around.Time,
            progress,
            ct);
        if (old.Count > 0)
        {
            throw new CliException(string.Join('\n', old));
        }

        around.Output.WriteLine($"{answering.Machines.Count()} machines have this version's agent{PlanText.Skipped(off)}");
    }
}
