using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Version;
using Daytwo.Install;
using Daytwo.Kubernetes.Transport;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cli.Install;

/// <summary>Removes Daytwo's agents from the machines of an adopted cluster, which stays as it is.</summary>
internal sealed class AgentRemoval
{
    private readonly Surroundings _around;
    private readonly ClusterSpec _spec;

    private AgentRemoval(Surroundings around, ClusterSpec spec) => (_around, _spec) = (around, spec);

    /// <exception cref="CliException">Daytwo built the cluster, so that its agents belong to it.</exception>
    public static AgentRemoval Of(string file, Surroundings around)
    {
        var spec = SpecOption.Read(file);
        return spec.Adopted
            ? new AgentRemoval(around, spec)
            : throw new CliException($"--spec: Daytwo built '{spec.Name}'; 'daytwo cluster destroy' also removes its agents", ExitCode.Usage);
    }

    public Task RequireSameCluster(ClusterConnection connection, IApiTransport api, CancellationToken ct) =>
        SameCluster.Require(_spec, _around.Machines(_spec.Ssh), connection, api, ct);

    /// <summary>Says what <see cref="Run"/> would do.</summary>
    public void Announce() =>
        _around.Error.WriteLine($"would remove the agents and Daytwo's image from {string.Join(", ", _spec.Machines.Select(machine => machine.Name))}");

    public async Task Run(CancellationToken ct)
    {
        var machines = _around.Machines(_spec.Ssh);
        var progress = ClusterCommand.Progress(_around);
        var off = await OffWorker.Find(_spec, machines.Open, _around.Time, ct);
        await new OwnImage(OffWorker.Without(_spec, off), machines.Open, progress).Remove(DaytwoImage.Reference, ct);
        var removal = new ClusterRemoval(_spec, machines.Open, _around.Time, progress);
        var removed = await removal.Run(ct);
        foreach (var worker in removal.Off)
        {
            ClusterCommand.Warn(_around, worker.Warning(_spec, "daytwo uninstall --spec"));
        }

        _around.Error.WriteLine($"removed the agents from {removed.Count} machines{PlanText.Skipped(removal.Off)}");
    }
}
