using System.CommandLine;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Cli.Hosts;

/// <summary><c>daytwo reboot</c>.</summary>
internal static class RebootCommand
{
    private const int UsualMinutes = 15;

    public static Command Create(Surroundings around)
    {
        var (cluster, ignore) = (new ClusterOptions(), CommandGate.Option());
        var host = new Argument<string>("HOST") { Description = "A machine, as 'kubectl get hosts' names it" };
        var downtime = new Option<bool>("--allow-downtime") { Description = "Also reboot the only apiserver or load balancer" };
        var (force, data) = (DrainCommand.ForceOption(), DrainCommand.DataOption());
        var timeout = new DurationOption(
            "--timeout", $"How long the drain may take, and the reboot (default: {UsualMinutes}m)", "--minutes", TimeSpan.FromMinutes(1));
        var command = new Command("reboot", "Drain a machine or wait until the others can do without it, reboot it, and test it")
        {
            host, downtime, force, data, ignore,
        };
        timeout.AddTo(command);
        cluster.AddTo(command);
        return command.WithExamples("daytwo reboot c0", "daytwo reboot w1 --delete-emptydir-data").Runs(async (parsed, ct) =>
        {
            var limit = timeout.Read(parsed) ?? TimeSpan.FromMinutes(UsualMinutes);
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var machine = await NamedMachine.FindHost(client, parsed.GetValue(host)!, ct);
            await new CommandGate(around, OperationKind.Reboot, parsed.GetValue(ignore)).Pass(transport, ct);
            var policy = new DrainPolicy { Force = parsed.GetValue(force), DeleteLocalData = parsed.GetValue(data) };
            var hosts = await ReportedHosts.Read(client, ct);
            await using var run = new RebootRun(transport, hosts, hosts.Filter(machine), policy, limit, around);
            await run.Run(parsed.GetValue(downtime), ct);
            return ExitCode.Success;
        });
    }
}
