using System.CommandLine;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Programs;

namespace Daytwo.Cli.Restoring;

/// <summary>The options that say which controllers get the data.</summary>
internal sealed class RestoredCluster(Surroundings around)
{
    private readonly Option<string> _spec = SpecOption.Required(around);

    private readonly ValueOption<string?> _without = new(
        "--without", "HOST,…", "Control plane machines that are gone for good, separated by commas: the others become a cluster without them");

    public void AddTo(Command command)
    {
        command.Options.Add(_spec);
        command.Options.Add(_without);
    }

    public ClusterRestore Restore(ParseResult parsed, ProgramFinder programs, WantedRelease? release = null)
    {
        var spec = SpecOption.Read(parsed.GetValue(_spec)!);
        var machines = around.Machines(spec.Ssh);
        return new ClusterRestore(
            spec,
            machines.Open,
            machines.Programs(programs),
            around.Time,
            ClusterCommand.Progress(around),
            (parsed.GetValue(_without) ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            Release = release,
        };
    }
}
