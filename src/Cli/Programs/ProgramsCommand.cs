using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Downloads;
using Daytwo.Releases;

namespace Daytwo.Cli.Programs;

/// <summary><c>daytwo programs</c>.</summary>
internal static class ProgramsCommand
{
    private static readonly string[] Names = ["etcd", "etcdctl", "etcdutl", "kube-apiserver", "kubectl", "versitygw", "moto_server"];

    private static readonly string[] OfMachines =
        ["kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "containerd", "containerd-shim-runc-v2", "ctr", "coredns"];

    /// <summary>A lab and a cluster do not get these.</summary>
    private static readonly string[] OnlyHere = ["kubectl", "moto_server"];

    public static Command Create(Surroundings around)
    {
        var named = new Argument<string[]>("PROGRAM")
        {
            Description = "Only these, such as etcdutl; exit 3 when one is missing",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var download = new Option<bool>("--download")
        {
            Description = "Fetch official releases of what is missing into the cache, checked against their published checksums",
        };
        var machines = new Option<bool>("--machines")
        {
            Description = "Also those that 'lab' and 'cluster' install on machines, which never come from the PATH",
        };
        var output = CommonOptions.Output();
        return new Command("programs", "Show which real binaries the demo and the tests would use here")
        {
            named, download, machines, output,
        }
            .WithExamples("daytwo programs", "daytwo programs --download etcdutl", "daytwo programs --machines")
            .Runs(async (parsed, ct) =>
            {
                using var finder = new ProgramFinder(
                    ProgramCatalog.FromEnvironment(), parsed.GetValue(download), around.Error.WriteLine, around.Progress());
                var wanted = parsed.GetValue(named) ?? [];
                var rows = new List<ProgramRow>();
                foreach (var name in Choose(wanted, parsed.GetValue(machines)))
                {
                    var isForMachines = OfMachines.Contains(name) || (parsed.GetValue(machines) && !OnlyHere.Contains(name));
                    var (program, reason) = await (isForMachines ? ForMachines(finder, name, ct) : finder.Find(name, ct));
                    rows.Add(new ProgramRow(name, program?.Path, program?.Origin.ToString(), reason));
                }

                around
                    .Printer(parsed.GetValue(output))
                    .Print<IReadOnlyList<ProgramRow>>(rows, ProgramsJson.Default.IReadOnlyListProgramRow, text => Table(text, rows));
                return wanted.Length > 0 && rows.Exists(row => row.Path is null) ? ExitCode.NotFound : ExitCode.Success;
            });
    }

    private static string[] Choose(string[] wanted, bool withMachines)
    {
        string[] all = [.. Names, .. OfMachines];
        if (wanted.Except(all).FirstOrDefault() is { } unknown)
        {
            throw new CliException($"no program is named '{unknown}'; there are {string.Join(", ", all)}", ExitCode.Usage);
        }

        if (wanted.Length > 0)
        {
            return wanted;
        }

        return withMachines ? all : Names;
    }

    /// <summary>What a spec without <c>versions</c> asks for. A lab takes any version of its own servers.</summary>
    private static Task<(FoundProgram? Program, string? Reason)> ForMachines(ProgramFinder finder, string name, CancellationToken ct)
    {
        var version = name is "coredns" or "versitygw" ? null : ProgramFamily.Of(name)!.DefaultVersion;
        return finder.FindForMachines(name, version, Architectures.Own, ct);
    }

    private static void Table(TextWriter text, List<ProgramRow> rows)
    {
        var table = new TextTable("PROGRAM", "ORIGIN", "PATH");
        foreach (var row in rows)
        {
            table.Add(row.Name, row.Origin ?? "-", row.Path ?? row.Reason ?? "");
        }

        table.Write(text);
    }
}
