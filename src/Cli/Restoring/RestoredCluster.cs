using System.CommandLine;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Cli.Programs;

namespace Daytwo.Cli.Restoring;

/// <summary>The options that say which controllers get the data.</summary>
internal sealed class RestoredCluster(Surroundings around)
{
    private readonly KitOptions _kit = new(around);

    private readonly ValueOption<string?> _without = new(
        "--without", "HOST,…", "Control plane machines that are gone for good, separated by commas: the others become a cluster without them");

    /// <param name="rebuilds">Whether the command rebuilds machines that are empty.</param>
    public void AddTo(Command command, bool rebuilds = true)
    {
        _kit.AddTo(command, rebuilds);
        command.Options.Add(_without);
    }

    /// <returns>Null when none is named.</returns>
    public Kit? Kit(ParseResult parsed) => _kit.Read(parsed);

    /// <summary>Plans the rebuild of the machines that are empty.</summary>
    /// <returns>Null without a kit that has machines, or when no machine is empty.</returns>
    public async Task<KitRebuild?> Rebuild(ParseResult parsed, ProgramFinder programs, RestoreOptions source, CancellationToken ct)
    {
        if (Kit(parsed) is not { Subject: not null } kit)
        {
            return null;
        }

        await using var store = source.Store(parsed, kit, around.Time);
        var rebuild = new KitRebuild(around, _kit, parsed, programs);
        var spec = _kit.Spec(parsed);
        // A restore needs no load balancer.
        await rebuild.Plan(
            [.. ClusterRebuild.Sealed(spec).ExceptBy(Without(parsed), machine => machine.Name)],
            mayBeOff: machine => ExternalEtcd.ControlPlane(spec).All(needed => needed.Name != machine.Name),
            store,
            ct);
        return rebuild.Plans.Count > 0 ? rebuild : null;
    }

    public ClusterRestore Restore(ParseResult parsed, ProgramFinder programs, WantedRelease? release = null)
    {
        var spec = _kit.Spec(parsed);
        var machines = around.Machines(spec.Ssh);
        return new ClusterRestore(
            spec,
            machines.Open,
            machines.Programs(programs),
            around.Time,
            ClusterCommand.Progress(around),
            Without(parsed))
        {
            Release = release,
        };
    }

    private string[] Without(ParseResult parsed) => CommaList.Of(parsed.GetValue(_without));
}
