using System.CommandLine;
using Daytwo.AgentApi;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Removing;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Kubernetes;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster replace</c>: <c>remove</c> and <c>apply</c> in one, after the checks of both.</summary>
internal static class ReplaceCommand
{
    public static Command Create(Surroundings around)
    {
        var (kit, cluster, removal) = (new KitOptions(around), new ClusterOptions(), new RemovalOptions());
        var confirmation = new Confirmation();
        var host = new Argument<string>("HOST") { Description = "The machine of the spec that is lost; a new one answers ssh in its place" };
        var anew = new Option<bool>("--start-anew") { Description = "Reuse the same machine: remove it from the cluster, wipe it, and set it up again" };
        var apiDown = RepairTurn.Option();
        var command = new Command("replace", "Set up a new machine in the place of one that is lost for good")
        {
            host, anew, apiDown,
        };
        kit.AddTo(command);
        confirmation.AddTo(command);
        removal.AddTo(command);
        cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo cluster replace c1 -f cluster.yaml --kubeconfig prod.kubeconfig",
                "daytwo cluster replace c1 --kit prod-kit    # in a cluster that you built yourself")
            .Runs(async (parsed, ct) =>
        {
            var (spec, name) = (kit.Spec(parsed), parsed.GetValue(host)!);
            if (kit.Read(parsed) is not null)
            {
                await new KitReplacement(around, kit, cluster, confirmation).Run(parsed, name, parsed.GetValue(apiDown), ct);
                return ExitCode.Success;
            }

            // A balancer that its owner has set up again only needs an agent.
            if (name != spec.Balancer.Name)
            {
                HostRemoval.RefuseAdopted(spec, name);
            }

            var machines = around.Machines(spec.Ssh);
            var connection = cluster.Connection(parsed, around.Time);
            using var api = machines.Link(spec, connection, around.Time, name);
            await SameCluster.Require(spec, machines, connection, api, ct);
            using var ec2 = Ec2Machines.Of(around, spec);
            if (ec2 is not null)
            {
                await ec2.Create(machines, ct);
            }

            var isGone = await HostReplacement.IsGone(spec, machines.Open, name, parsed.GetValue(anew), ct);
            // The cluster knows nothing of a lost balancer but its address.
            var leaving = name == spec.Balancer.Name && isGone ? null : HostRemoval.Removable(spec, name);
            var progress = ClusterCommand.Progress(around);
            using var programs = ClusterCommand.Programs(around);
            var builder = ClusterCommand.Builder(around, spec, programs, progress);
            var repair = new RepairTurn(around, spec, machines, "daytwo cluster replace", parsed.GetValue(apiDown))
            {
                Leaving = spec.Controllers.Contains(leaving) ? new LeavingMachine(name, isGone) : null,
            };

            // Held until the successor has joined: a rotation or an upgrade must not continue in between.
            await using var turn = repair.Leaving is not null ? await repair.Take(api, ct) : ControlPlaneTurn.None;
            if (leaving is not null)
            {
                await CheckSetUp(builder, name, isGone, ct);
                var removing = new HostRemoval(spec, machines.Open, new KubernetesClient(api), around.Time, progress)
                {
                    BeforeStep = turn.StopIfLost,
                    ApiMayBeDown = repair.IsWaived,
                    LaterRights = ApiRight.ToApply,
                    HasSuccessor = true,
                };
                var advice = $"{name} may be half removed. Repeat the command to continue";
                await Interruption.Advise(removing.Run(name, removal.Of(parsed, isGone), ct), advice, ct);
            }

            using var run = new ApplyRun(around, spec, machines, builder, repair, ec2);
            await run.Replace(name, api, turn, ct);
            return ExitCode.Success;
        });
    }

    private static async Task CheckSetUp(ClusterBuilder builder, string name, bool isGone, CancellationToken ct)
    {
        try
        {
            await builder.CheckSetUp(name, ct);
        }
        catch (Exception e) when (e is BootstrapException or HostException)
        {
            throw new CliException(
                $"{e.Message}\nNothing was changed, because {name} could not be set up afterwards. To remove it now and set it up later, "
                + $"run 'daytwo cluster remove {name}{(isGone ? " --gone" : "")}', then 'daytwo cluster apply'",
                ExitCode.Failed,
                e);
        }
    }
}
