using Daytwo.Cli.Programs;
using Daytwo.Downloads;

namespace Daytwo.Cli.Demo;

/// <summary>The programs a demo runs with; what is missing is replaced, and the demo says so.</summary>
/// <param name="Etcd">Always real: a backup of a pretended etcd would show nothing.</param>
/// <param name="ApiServer">Null: the embedded API serves instead.</param>
/// <param name="Kubectl">Null: nothing of the demo needs it.</param>
/// <param name="S3">Null: backups go to a directory.</param>
internal sealed record DemoPrograms(FoundProgram Etcd, FoundProgram? ApiServer, FoundProgram? Kubectl, FoundProgram? S3)
{
    /// <summary>Null: no namespace can be deleted, so none is recovered.</summary>
    public FoundProgram? ControllerManager { get; init; }

    /// <summary>Looks for each program, downloads official releases where they can be had, and says what it uses.</summary>
    /// <param name="embedded">The user wants the embedded API.</param>
    /// <param name="directory">The user wants a directory for backups.</param>
    /// <exception cref="CliException">There is no etcd.</exception>
    public static async Task<DemoPrograms> Find(
        ProgramFinder finder, bool embedded, bool directory, Action<string> say, CancellationToken ct)
    {
        var (etcd, reason) = await finder.Find("etcd", ct);
        if (etcd is null)
        {
            throw new CliException(
                $"the demo needs etcd: {reason}. Install etcd 3.4 or later, or put it into a folder and name that in DAYTWO_ASSETS");
        }

        var api = embedded ? null : (await finder.Find("kube-apiserver", ct)).Program;
        var manager = api is null ? null : (await finder.Find("kube-controller-manager", ct)).Program;
        var (kubectl, _) = await finder.Find("kubectl", ct);
        var s3 = directory ? null : (await finder.Find("versitygw", ct)).Program ?? (await finder.Find("moto_server", ct)).Program;
        await Report("etcd", etcd, "", say, ct);
        await Report(
            "Kubernetes API",
            api,
            embedded ? "embedded in this binary" : "embedded in this binary (no kube-apiserver was found)",
            say,
            ct);
        await Report("S3 server", s3, directory ? "none; backups go to a directory" : "none found; backups go to a directory", say, ct);
        return new DemoPrograms(etcd, api, kubectl, s3) { ControllerManager = manager };
    }

    private static async Task Report(string what, FoundProgram? program, string otherwise, Action<string> say, CancellationToken ct) =>
        say($"{what + ":",-16}{(program is null ? otherwise : $"{program}{await Version(program, ct)}")}");

    private static async Task<string> Version(FoundProgram program, CancellationToken ct) =>
        program.Name is "etcd" or "kube-apiserver" && await ProgramVersion.Of(program, ct) is { } version ? $" {version}" : "";
}
