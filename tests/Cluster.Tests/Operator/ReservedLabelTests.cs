using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>A worker with the label of the operator's own nodes could get the operator's pod, and with it the token.</summary>
public sealed class ReservedLabelTests
{
    private const string Label = "node-restriction.kubernetes.io/daytwo";
    private const string Ec2 = "ec2: {region: a, subnets: [b], image: c}";
    private const string Offering = "{type: m7i.large, zone: a, subnet: b, capacity: Spot, pricePerHour: '1', cpu: 1, memory: 1}";

    private static readonly Dictionary<string, string> Specs = new()
    {
        ["NodePool"] = "max: 1, instances: {types: [m7i.large]}, " + Ec2,
        ["NodeClaim"] = $"pool: a, joinTimeout: 5m, offerings: [{Offering}], " + Ec2,
    };

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Label_is_refused_and_objects_that_were_stored_with_it_can_still_be_ended()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var api = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, folder.Path, TimeProvider.System, Ct);
        var kubectl = new Kubectl(api);
        foreach (var (kind, spec) in Specs)
        {
            var definition = Repository.Path("config", "crd", $"daytwo.dev_{kind.ToLowerInvariant()}s.yaml");
            var today = await File.ReadAllTextAsync(definition, Ct);
            await kubectl.Succeeds("apply", "--server-side", "-f", await Write(today.Replace(Label, "another", StringComparison.Ordinal)));
            await kubectl.Succeeds("wait", "--for=condition=Established", "--timeout=60s", "crd", "--all");
            await kubectl.Succeeds("create", "-f", await Write(Object(kind, "stored", spec)));
            await kubectl.Succeeds("apply", "--server-side", "-f", definition);

            var added = await Write(Object(kind, "new", spec));
            await Eventually.True(async () =>
                (await kubectl.Run("create", "--dry-run=server", "-f", added)).Error.Contains($"{Label} marks", StringComparison.Ordinal));

            var labels = JsonNode.Parse(await kubectl.Succeeds("get", kind, "stored", "-o", "jsonpath={.spec.labels}"))!;
            Assert.Equal("operator", (string?)labels[Label]);
            await kubectl.Succeeds("delete", kind, "stored", "--wait=false");
            await kubectl.Succeeds(
                "patch", kind, "stored", "--subresource=status", "--type=merge", "-p", """{"status": {"conditions": []}}""");
            await kubectl.Succeeds("patch", kind, "stored", "--type=merge", "-p", """{"metadata": {"finalizers": null}}""");
            Assert.Empty(await kubectl.Succeeds("get", kind, "-o", "name"));
        }

        async Task<string> Write(string text)
        {
            var file = Path.Combine(folder.Path, $"{Guid.NewGuid():n}.yaml");
            await File.WriteAllTextAsync(file, text, Ct);
            return file;
        }
    }

    private static string Object(string kind, string name, string spec) => $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: {{kind}}
        metadata: {name: {{name}}, finalizers: [daytwo.dev/cleanup]}
        spec: { {{spec}}, labels: { {{Label}}: operator } }
        """;
}
