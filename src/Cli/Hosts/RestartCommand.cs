using System.CommandLine;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Naming;
using Daytwo.Operator.Hosts;
using Daytwo.Releases;

namespace Daytwo.Cli.Hosts;

/// <summary><c>daytwo restart</c>.</summary>
internal static class RestartCommand
{
    /// <summary>Longer than an agent waits for etcd and then for its apiserver.</summary>
    private static readonly TimeSpan TaskLimit = TimeSpan.FromMinutes(10);

    public static Command Create(Surroundings around)
    {
        var cluster = new ClusterOptions();
        var host = new Argument<string>("HOST") { Description = "A machine, as 'kubectl get hosts' names it" };
        var service = new Argument<string>("SERVICE") { Description = "A service, such as kubelet or kube-apiserver, or its unit" };
        var command = new Command("restart", "Restart a service on a machine, and wait until it is healthy; control plane services restart one at a time") { host, service };
        cluster.AddTo(command);
        return command.WithExamples("daytwo restart w1 kubelet", "daytwo restart c0 kube-apiserver").Runs(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var reported = await NamedMachine.FindHost(client, parsed.GetValue(host)!, ct);
            // A restart may be the cure for a Host that cannot be read, so such a Host does not stop it.
            var hosts = (await ReportedHosts.ReadToShow(client, ct)).RequireAnswer();
            if (hosts.Described.Unchecked is { } warning)
            {
                ClusterCommand.Warn(around, warning);
            }

            var machine = hosts.Filter(reported);
            var (program, unit) = Resolve(parsed.GetValue(service)!, machine.Status);
            var holder = ControlPlaneTurn.Identity(TaskFollower.RestartCommand);
            await using var turn = ComponentPrograms.OfWorkers.Contains(program)
                ? ControlPlaneTurn.None
                : await ControlPlaneTurn.Take(transport, holder, around, ct);
            var spec = new HostTaskSpec { Restart = new RestartOrder { Unit = unit }, Holder = holder };
            var ended = await NamedMachine.Run(client, machine, spec, TaskLimit, around, ct);
            around.Output.WriteLine(ended.Message);
            if (ended.Kind != TaskEnding.Succeeded && Unreported(program, machine) is { } hint)
            {
                around.Error.WriteLine(hint);
            }

            return ended.Kind == TaskEnding.Succeeded ? ExitCode.Success : ExitCode.Failed;
        });
    }

    /// <summary>On an adopted machine, a unit need not have the name of its program.</summary>
    /// <remarks>The program decides whether the command takes the Lease, which a worker must not be able to ask for.</remarks>
    internal static (string Program, string Unit) Resolve(string service, HostStatus machine)
    {
        const string suffix = ".service";
        var name = service.EndsWith(suffix, StringComparison.Ordinal) ? service[..^suffix.Length] : service;
        var stopped = (machine.Health?.Faults ?? []).Select(fault => new HostProgram { Name = fault.Program, Unit = fault.Unit });
        var programs = (machine.Programs ?? []).Concat(stopped)
            .Where(program => !string.IsNullOrEmpty(program.Unit))
            .Where(program => machine.Role != HostRole.Worker || ComponentPrograms.OfWorkers.Contains(program.Name))
            .ToList();
        var found = programs.Find(program => program.Unit == service || program.Unit == name + suffix)
            ?? programs.Find(program => program.Name == name);
        return found is null ? (name, name + suffix) : (found.Name, found.Unit!);
    }

    /// <summary>It only explains a failure: a service that has just stopped is missing from the report, too.</summary>
    /// <returns>Null when the machine reports the program.</returns>
    internal static string? Unreported(string program, Host machine)
    {
        string[] running = [.. (machine.Status.Programs ?? []).Select(one => one.Name)];
        if (running.Length == 0 || running.Contains(program) || machine.Status.Health?.Faults?.Any(one => one.Program == program) == true)
        {
            return null;
        }

        var guess = NearestWord.To(program, running) is { } near ? $". Did you mean {near}?" : "";
        return $"{machine.Metadata.Name} runs no {program}; it runs {string.Join(", ", running)}{guess}";
    }
}
