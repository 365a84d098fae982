using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Compare;

/// <summary>
/// Recovering a namespace into an empty cluster, from the first byte of the snapshot to the end of the check, over creating the same
/// objects with kubectl in another empty one. They were made with server-side apply, which takes a recovery two writes for each.
/// </summary>
internal sealed class RecoverComparison : IComparison
{
    private const int Objects = 10_000;

    public static string Name => "recover";

    public static string Description => "10,000 objects recovered and checked, over kubectl create: time";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        using var folder = new ScratchFolder();
        var (manifest, store) = (Path.Combine(folder.Path, "objects.json"), "file:" + Path.Combine(folder.Path, "store"));
        await File.WriteAllLinesAsync(manifest, Enumerable.Range(0, Objects).Select(Object), ct);
        setting.Say("recover: applying the objects …");
        await using (var source = await BareCluster.Start(setting, ct))
        {
            await source.Kubectl.Run(["apply", "--server-side", "-f", manifest], ct);
            var etcd = source.Etcd;
            string[] tls = ["--cacert", etcd.AuthorityFile, "--cert", etcd.Client.Certificate, "--key", etcd.Client.Key];
            await Output.Of(setting.Daytwo, ["backup", "now", "--to", store, "--endpoints", etcd.Endpoints[0], .. tls], "", ct);
        }

        var kubectl = await Seconds(setting.Require("kubectl").Path, "create", "-f", manifest);
        var ours = await Seconds(setting.Daytwo, "backup", "recover", "namespace/shop", "--to", store, "--yes");
        setting.Say($"{Name}: ours {ours:0.0} s, kubectl {kubectl:0.0} s");
        return [new("recover.time", "s", [ours], [kubectl], 1.5) { Sides = ("ours", "kubectl") }];

        async Task<double> Seconds(string program, params string[] words)
        {
            await using var empty = await BareCluster.Start(setting, ct);
            string[] all = [.. words, "--kubeconfig", empty.Kubeconfig];
            return (await MeasuredProgram.Run(program, all, new Dictionary<string, string>(), folder.Path, ct)).WallSeconds;
        }
    }

    /// <summary>The namespace, and then ConfigMaps, Secrets and Deployments as 2 to 2 to 1.</summary>
    private static string Object(int number)
    {
        if (number == 0)
        {
            return """{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}""";
        }

        var labels = $$"""{"app": "app-{{number}}"}""";
        var metadata = $$""" "metadata": {"name": "app-{{number}}", "namespace": "shop", "labels": {{labels}} }""";
        var pod = $$"""{"metadata": {"labels": {{labels}} }, "spec": {"containers": [{"name": "web", "image": "web:1"}]} }""";
        return (number % 5) switch
        {
            0 => $$"""{"apiVersion": "apps/v1", "kind": "Deployment", {{metadata}}, "spec": {"selector": {"matchLabels": {{labels}} }, "template": {{pod}} } }""",
            1 or 2 => $$"""{"apiVersion": "v1", "kind": "ConfigMap", {{metadata}}, "data": {"settings": "{{new string('x', 500)}}"} }""",
            _ => $$"""{"apiVersion": "v1", "kind": "Secret", {{metadata}}, "data": {"password": "aHVudGVyMg=="} }""",
        };
    }
}
