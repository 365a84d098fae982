using System.CommandLine;
using Daytwo.Agent;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Operation;
using Daytwo.Cli.Version;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime.Hosting;

namespace Daytwo.Cli.Agent;

/// <summary><c>daytwo agent</c>: the part of Daytwo that works on the machines of a cluster.</summary>
internal static class AgentCommand
{
    public static Command Create(Surroundings around)
    {
        var (cluster, logging) = (new ClusterOptions(), new LoggingOptions());
        var command = new Command("agent", "Run the agent of this machine: report to the API, and do what HostTasks ask for, until stopped")
        {
            new Command("exec", "Carry out orders from standard input until it is closed; other commands start it over ssh")
                .WithExamples("ssh root@c0 daytwo agent exec")
                .Runs(async (_, ct) =>
                {
                    using var agent = new HostAgent(Machine.This(around.Time));
                    await using var replies = Console.OpenStandardOutput();
                    await agent.Serve(around.Input, replies, ct);
                    return ExitCode.Success;
                }),
            JoinCommand.Create(around),
            SandboxCommands.Enter(),
            SandboxCommands.Do(around),
        };
        cluster.AddTo(command);
        logging.AddTo(command);
        return command.WithExamples("daytwo agent --kubeconfig /var/lib/daytwo/agent.kubeconfig").Runs(async (parsed, _) =>
        {
            using var loggers = logging.Create(parsed);
            var (machine, connection) = (Machine.This(around.Time), cluster.Connection(parsed, around.Time));
            var others = (ProfileFile.Read(machine.Files)?.OtherApiServers ?? []).Select(server => new Uri(server));
            connection = connection with { Servers = [.. connection.Servers, .. others] };
            using var transport = new HttpApiTransport(connection, around.Time, ApiHealthChecks.OfAgent);
            var services = ProcessServices.Create(around, loggers);
            using var signals = new StopSignals();
            var options = new AgentOptions { Version = VersionInfo.Current.Version, ChecksJobs = true, FindGaps = Gaps.OfOwnMachine };
            await AgentProgram.Run(transport, machine, options, services, signals.Token);
            return ExitCode.Success;
        });
    }
}
