using System.CommandLine;
using Daytwo.Bootstrap.Removing;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster remove</c>.</summary>
internal static class RemoveCommand
{
    public static Command Create(Surroundings around)
    {
        var (file, cluster, removal) = (SpecOption.Required(around), new ClusterOptions(), new RemovalOptions());
        var apiDown = RepairTurn.Option();
        var host = new Argument<string>("HOST") { Description = "A machine of the spec" };
        var gone = new Option<bool>("--gone") { Description = "The machine is gone for good: skip it, but terminate its EC2 instance" };
        var command = new Command("remove", "Drain a machine or remove its etcd member, then wipe it or terminate its instance")
        {
            host, file, gone, apiDown,
        };
        removal.AddTo(command);
        cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo cluster remove w3 -f cluster.yaml --kubeconfig prod.kubeconfig",
                "daytwo cluster remove c1 --gone -f cluster.yaml --kubeconfig prod.kubeconfig    # 'replace' also sets up its successor")
            .Runs(async (parsed, ct) =>
        {
            var (path, name) = (parsed.GetValue(file)!, parsed.GetValue(host)!);
            var spec = SpecOption.Read(path);
            var machines = around.Machines(spec.Ssh);
            var connection = cluster.Connection(parsed, around.Time);
            using var api = machines.Link(spec, connection, around.Time, name);
            var isController = spec.Controllers.Contains(HostRemoval.Removable(spec, name));
            await SameCluster.Require(spec, machines, connection, api, ct);
            using var ec2 = Ec2Machines.Of(around, spec);
            var hasInstance = ec2 is not null && await ec2.CheckEnd(name, ct);
            var repair = new RepairTurn(around, spec, machines, "daytwo cluster remove", parsed.GetValue(apiDown))
            {
                Leaving = new LeavingMachine(name, parsed.GetValue(gone)),
            };
            await using (var turn = isController ? await repair.Take(api, ct) : ControlPlaneTurn.None)
            {
                var run = new HostRemoval(spec, machines.Open, new KubernetesClient(api), around.Time, ClusterCommand.Progress(around))
                {
                    BeforeStep = turn.StopIfLost,
                    ApiMayBeDown = repair.IsWaived,
                    DestroysDisk = hasInstance,
                };
                var advice = $"{name} may be half removed. Repeat the command to continue; to keep the machine, run "
                    + (isController ? $"'daytwo cluster replace {name}'" : $"'daytwo cluster apply' and 'kubectl uncordon {name}'");
                await Interruption.Advise(run.Run(name, removal.Of(parsed, parsed.GetValue(gone)), ct), advice, ct);
            }

            // Every command refuses a spec with an even number of controllers, also 'status' and 'restore'.
            var ifLeft = isController ? $"keep it in {path} until two controllers are removed" : $"delete it from {path}";
            if (ec2 is not null)
            {
                var ended = await ec2.End(name, ct) is { } instance ? $", and {instance} was terminated" : "";
                around.Output.WriteLine($"{name} is out of the cluster{ended}; {ifLeft}, or let 'daytwo cluster apply' make a new one");
                return ExitCode.Success;
            }

            around.Output.WriteLine(
                $"{name} is out of the cluster; {ifLeft}, or replace the machine and let 'daytwo cluster apply' set up the new one");
            return ExitCode.Success;
        });
    }
}
