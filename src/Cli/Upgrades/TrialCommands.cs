using System.CommandLine;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Bootstrap.Upgrading;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade undo</c> and <c>daytwo upgrade commit</c>.</summary>
internal static class TrialCommands
{
    public static Command Undo(Surroundings around)
    {
        var (cluster, spec) = (new ClusterOptions(), SpecOption.Optional("The cluster's spec: undoes it over ssh, also when the API is down"));
        var command = new Command("undo", "End a trial, and give the control plane its old release back; no data is lost") { spec };
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade undo", "daytwo upgrade undo --spec cluster.yaml").Runs(async (parsed, ct) =>
        {
            if (parsed.GetValue(spec) is { } file)
            {
                await Interruption.Advise(UndoBySsh(SpecOption.Read(file), around, ct), "repeat the command to continue", ct);
                return ExitCode.Success;
            }

            try
            {
                using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
                await new TrialEnding(new KubernetesClient(transport), around).Undo(ct);
                return ExitCode.Success;
            }
            catch (Exception e) when (ApiOutage.Is(e))
            {
                around.Error.WriteLine(TrialEnding.BySsh);
                throw;
            }
        });
    }

    public static Command Commit(Surroundings around)
    {
        var cluster = new ClusterOptions();
        var command = new Command("commit", "End a trial early, and keep the new release; the workers follow, and it cannot be undone");
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade commit").Runs(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            await new TrialEnding(new KubernetesClient(transport), around).Commit(ct);
            return ExitCode.Success;
        });
    }

    private static async Task UndoBySsh(ClusterSpec spec, Surroundings around, CancellationToken ct)
    {
        var undo = new TrialUndo(spec, around.Machines(spec.Ssh).Open, around.Time, ClusterCommand.Progress(around));
        var (trial, faults) = await undo.Run(ct);
        if (faults.Count > 0)
        {
            throw new CliException(string.Join('\n', [$"the machines that answer have {trial.From} again, but:", .. faults]));
        }

        around.Output.WriteLine($"the control plane runs {trial.From} again");
    }
}
