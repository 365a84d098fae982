using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Programs;
using Daytwo.Downloads;

namespace Daytwo.Cli.Demo;

/// <summary><c>daytwo demo</c>.</summary>
internal static class DemoCommand
{
    public static Command Create(Surroundings around)
    {
        var once = new Option<bool>("--once")
        {
            Description =
                "Stop when a scheduled and a one-off backup were taken and verified, and rules refused what they forbid; exit 0 only then",
        };
        var offline = new Option<bool>("--offline") { Description = "Use only binaries that are on this machine; download nothing" };
        var embedded = new Option<bool>("--embedded")
        {
            Description = "Use the embedded Kubernetes API even where a kube-apiserver is at hand",
        };
        var local = new Option<bool>("--directory") { Description = "Store in a directory even where an S3 server is at hand" };
        return new Command(
            "demo",
            "Run etcd, a Kubernetes API, an S3 server and Daytwo on this machine, to see backups and admission rules at work")
        {
            once,
            offline,
            embedded,
            local,
        }
            .WithExamples("daytwo demo", "daytwo demo --once", "daytwo demo --embedded --directory")
            .Runs(async (parsed, ct) =>
            {
                using var finder = new ProgramFinder(
                    ProgramCatalog.FromEnvironment(), !parsed.GetValue(offline), around.Output.WriteLine, around.Progress());
                var programs = await DemoPrograms.Find(
                    finder, parsed.GetValue(embedded), parsed.GetValue(local), around.Output.WriteLine, ct);
                return await new DemoRun(around, programs, parsed.GetValue(once)).Run(ct);
            });
    }
}
