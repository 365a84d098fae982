using System.CommandLine;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary><c>daytwo cluster replace --kit</c>: rebuilds one machine of an adopted cluster, while the others keep it running.</summary>
internal sealed class KitReplacement(Surroundings around, KitOptions options, ClusterOptions cluster, Confirmation confirmation)
{
    /// <param name="apiDown">The value of <see cref="RepairTurn.Option"/>.</param>
    public async Task Run(ParseResult parsed, string name, bool apiDown, CancellationToken ct)
    {
        var (kit, spec) = (options.Read(parsed)!, options.Spec(parsed));
        var all = ClusterRebuild.Sealed(spec);
        var machine = all.FirstOrDefault(one => one.Name == name) ?? throw new CliException(
            $"HOST: a kit rebuilds {string.Join(", ", all.Select(one => one.Name))}, and not '{name}'. "
            + (spec.Machines.Any(one => one.Name == name) ? "Set up a worker as you did the others" : "The spec has no such machine"),
            ExitCode.Usage);
        using var programs = ClusterCommand.Programs(around);
        await using var store = ObjectStores.Open(kit.Store, around.Time);
        var rebuild = new KitRebuild(around, options, parsed, programs);
        await rebuild.Plan([machine], mayBeOff: _ => false, store, ct);
        if (rebuild.Plans is not [var plan])
        {
            throw new CliException($"only an empty machine is rebuilt, and {name} is not: {rebuild.Occupied[name]}. Nothing was changed");
        }

        var machines = around.Machines(spec.Ssh);
        var member = new MemberReplacement(spec, plan, machines.Open, ClusterCommand.Progress(around));
        var inEtcd = await member.Check(ct);
        rebuild.Write(around.Output);
        if (inEtcd is not null)
        {
            around.Output.WriteLine(VisibleText.Of($"then      {inEtcd}"));
        }

        await confirmation.Ask(parsed, "Rebuild it?", around, ct);
        if (ExternalEtcd.ControlPlane(spec).All(one => one.Name != name))
        {
            // The API may be down for the lack of this balancer.
            await Rebuild();
        }
        else
        {
            await InTurn(parsed, spec, name, apiDown, Rebuild, ct);
        }

        around.Output.WriteLine($"{name} works again; 'daytwo status' shows the cluster");

        async Task Rebuild()
        {
            await rebuild.Prepare(ct);
            await Interruption.Advise(member.Run(ct), $"{name} has not joined etcd yet. Repeat the command to continue", ct);
            await rebuild.Finish(ct);
        }
    }

    /// <summary>A rotation or an upgrade must not go on while the machine comes back.</summary>
    private async Task InTurn(ParseResult parsed, ClusterSpec spec, string name, bool apiDown, Func<Task> work, CancellationToken ct)
    {
        var (machines, connection) = (around.Machines(spec.Ssh), cluster.Connection(parsed, around.Time));
        using var api = machines.Link(spec, connection, around.Time, name);
        await SameCluster.Require(spec, machines, connection, api, ct);
        var repair = new RepairTurn(around, spec, machines, "daytwo cluster replace", apiDown) { Leaving = new(name, IsGone: true) };
        await using var turn = await repair.Take(api, ct);
        await work();
    }
}
