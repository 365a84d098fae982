using System.Globalization;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Compare;

/// <summary>A rehearsal beside the work that it cannot do without, on one machine of a lab.</summary>
internal sealed class RehearsalComparison : IComparison
{
    private const int Objects = 4000;
    private const int ObjectBytes = 250_000;
    private const int PerFile = 200;

    public static string Name => "rehearsal";

    public static string Description => "an upgrade rehearsed on 1 GB, beside a restore test and two starts of the apiserver with a list";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        if (!BenchLab.IsPossible(setting, Name))
        {
            return [];
        }

        using var folder = new ScratchFolder();
        await using var lab = new BenchLab(setting);
        await lab.Up(["--controllers", "1", "--workers", "1"], ct);
        var kubectl = new KubectlTool(setting, BenchLab.Kubeconfig, folder.Path);
        await Fill(kubectl, ct);

        var drill = await Drill(kubectl, ct);
        var rehearsal = await Seconds.Of(() => Output.Of(setting.Daytwo, ["upgrade", "rehearse", "v1.37.1", "--kubeconfig", BenchLab.Kubeconfig], "", ct));
        var starts = await StartAndList(setting, ct) + await StartAndList(setting, ct);
        setting.Say($"{Name}: the restore test took {drill:0} s, and the two starts {starts:0} s");
        return [new($"{Name}.time", "s", [rehearsal], [drill + starts], 1.5) { Sides = ("ours", "parts") }];
    }

    private static async Task Fill(KubectlTool kubectl, CancellationToken ct)
    {
        var text = new string('x', ObjectBytes);
        foreach (var numbers in Enumerable.Range(0, Objects).Chunk(PerFile))
        {
            var objects = numbers.Select(n => $$"""{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c{{n}}"}, "data": {"a": "{{text}}"} }""");
            await kubectl.Apply(string.Join('\n', objects), ct);
        }
    }

    private static async Task<double> Drill(KubectlTool kubectl, CancellationToken ct)
    {
        await kubectl.Run(["apply", "-f", BenchLab.Place + "/backup.yaml"], ct);
        await kubectl.Run(["wait", "etcdbackup/lab", "--for=jsonpath={.status.lastSuccess.id}", "--timeout=10m"], ct);
        await kubectl.Run(["patch", "etcdbackup/lab", "--type=merge", "-p", "spec: {schedule: '0 4 1 1 *', drill: {schedule: '0 5 1 1 *'}}"], ct);
        await kubectl.Run(["wait", "etcdbackup/lab", "--for=jsonpath={.status.lastDrill.result}=Succeeded", "--timeout=10m"], ct);
        var times = await kubectl.Run(["get", "etcdbackup/lab", "-o", "jsonpath={.status.lastDrill['startedAt', 'completedAt']}"], ct);
        DateTimeOffset[] moments = [.. times.Split(' ').Select(time => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture))];
        return (moments[1] - moments[0]).TotalSeconds;
    }

    /// <summary>The list is a table from the machine itself, so neither its transfer nor the load balancer's checks count.</summary>
    private static async Task<double> StartAndList(Setting setting, CancellationToken ct)
    {
        await BenchLab.Ssh("c0", "systemctl stop kube-apiserver", ct);
        return await Seconds.Of(async () =>
        {
            await BenchLab.Ssh("c0", "systemctl start kube-apiserver", ct);
            await BenchLab.Inside(
                [setting.Require("kubectl").Path, "--kubeconfig", BenchLab.Kubeconfig, "--server=https://10.240.0.10:6443", "get", "configmaps", "-A"], ct);
        });
    }
}
