using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class UnreadableObjectTests
{
    private const string OneTask = """
        ---
        {kind: HostTask, metadata: {name: w1}, spec: {restart: {unit: kubelet.service}}, status: {state: Running}}
        """;

    private static readonly string[] KindsOfStatus =
        ["Host", "HostTask", "NodeClaim", "NodePool", "NodeUpgrade", "CertRotation", "EtcdBackup", "AdmissionRule"];

    [Theory]
    [InlineData("spec"), InlineData("status")]
    public async Task Status_names_any_one_object_that_cannot_be_read_and_shows_all_machines(string part)
    {
        var count = Objects().Length;
        Assert.InRange(count, KindsOfStatus.Length, 1000);
        foreach (var index in Enumerable.Range(0, count))
        {
            var objects = Objects();
            objects[index][part] = 2147483648;
            var client = new KubernetesClient(new CannedApi(request => Answer(request.Path, objects)));

            var report = StatusReport.Of(await StatusReader.Read(client, TimeProvider.System, default), SampleCluster.Now);

            var named = Assert.Single(report.Concerns, concern => concern.Reason == "Unreadable");
            Assert.Equal(($"{objects[index]["kind"]}", $"{objects[index]["metadata"]!["name"]}"), (named.Kind, named.Name));
            Assert.Equal(objects.Count(one => $"{one["kind"]}" == nameof(Host)), report.Hosts.Count);
            Assert.All(
                report.EtcdBackups.Where(backup => named.Kind == nameof(EtcdBackup) && backup.Name == named.Name),
                backup => Assert.Equal(("Unknown", "Unknown"), (backup.Ready, backup.RpoMet)));
        }
    }

    private static JsonNode[] Objects() =>
        [.. YamlReader.ReadAll($"{SampleCluster.Yaml}\n{OneTask}", "sample").Where(one => KindsOfStatus.Contains($"{one["kind"]}"))];

    private static (int Status, string Json) Answer(string path, JsonNode[] objects)
    {
        var resource = path.Split('?')[0];
        if (resource.Contains("/deployments/", StringComparison.Ordinal) || resource.Contains("/configmaps/", StringComparison.Ordinal))
        {
            return CannedApi.Refusal(404, "NotFound");
        }

        var items = objects.Where(one => resource.EndsWith($"/{one["kind"]}s", StringComparison.OrdinalIgnoreCase));
        return (200, $$"""{"items": [{{string.Join(',', items.Select(one => one.ToJsonString()))}}]}""");
    }
}
