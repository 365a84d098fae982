using System.CommandLine;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Tasks;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Agent;

/// <summary>The two stages of a process in the agent's sandbox. Users do not call these commands.</summary>
internal static class SandboxCommands
{
    /// <summary><c>agent sandbox FOLDER</c>: as root.</summary>
    public static Command Enter()
    {
        var folder = new Argument<string>("FOLDER") { Description = "What the agent has prepared" };
        return new Command("sandbox", "Give up root and start a job of the agent") { Hidden = true, Arguments = { folder } }
            .WithExamples("daytwo agent sandbox /var/lib/daytwo/sandbox/daytwo-jobs/drill")
            .Runs((parsed, _) =>
            {
                Confinement.Enter(new JobFolder(parsed.GetValue(folder)!));
                return Task.FromResult(ExitCode.Failed);
            });
    }

    /// <summary><c>agent sandboxed JOB</c>: confined.</summary>
    public static Command Do(Surroundings around)
    {
        var job = new Argument<string>("JOB") { Description = "Its name" };
        return new Command("sandboxed", "Do a job of the agent in its sandbox") { Hidden = true, Arguments = { job } }
            .WithExamples("daytwo agent sandboxed drill")
            .Runs(async (parsed, _) =>
            {
                await using var answer = Console.OpenStandardOutput();
                await SandboxJobs.Do(parsed.GetValue(job)!, around.Input, answer, around.Error, around.Time);
                return ExitCode.Success;
            });
    }
}
