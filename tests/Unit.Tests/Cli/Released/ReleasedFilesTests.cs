using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Released;

/// <summary>
/// What earlier versions wrote stays usable. The files in testdata are as the programs of these commits wrote them, but for addresses.
/// </summary>
public sealed class ReleasedFilesTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    public static TheoryData<string> Versions => ["89c8f23", "c23a5b1e"];

    public static TheoryData<string> Clusters => ["cluster.yaml", "cluster-ec2.yaml"];

    [Theory, MemberData(nameof(Versions))]
    public async Task Backups_can_be_fetched(string version)
    {
        var manifests = Directory.GetFiles(File(version, "backups"), "manifest.json", SearchOption.AllDirectories)
            .Select(path => JsonNode.Parse(System.IO.File.ReadAllText(path))!["manifest"]!)
            .ToList();
        Assert.Equal(2, manifests.Count);
        foreach (var manifest in manifests)
        {
            var database = Path.Combine(_folder.Path, "snapshot.db");
            string[] key = manifest["keyId"] is null ? [] : ["--encryption-key", File(version, "encryption.key")];
            var ran = await DaytwoProgram.Run(
                ["backup", "get", (string)manifest["id"]!, "--to", "file:" + File(version, "backups"), "--out", database, .. key]);
            Assert.True(ran.Code == ExitCode.Success, ran.Error);
            Assert.Equal((string?)manifest["plain"]!["sha256"], Digest(database));
            System.IO.File.Delete(database);
        }
    }

    /// <summary>With their status, as the API stored them.</summary>
    [Theory, MemberData(nameof(Versions))]
    public void Objects_fit_the_definitions_of_today(string version)
    {
        var api = new OfflineApi(YamlReader.ReadAll(CrdManifests.Yaml, "definitions").Cast<JsonObject>());
        var objects = JsonNode.Parse(System.IO.File.ReadAllText(File(version, "objects.json")))!["items"]!.AsArray();
        Assert.NotEmpty(objects);
        Assert.All(objects, item =>
        {
            var read = api.Read(item!.AsObject());
            Assert.NotNull(read.Type);
            Assert.Empty(read.Refusals.Concat(read.Unknown).Concat(api.Check(read)));
        });
    }

    [Theory, MemberData(nameof(Clusters))]
    public void Cluster_can_still_be_built_from_its_spec(string name) =>
        Assert.NotEmpty(SpecReader.Read(System.IO.File.ReadAllText(File("c23a5b1e", name)), name).Controllers);

    public void Dispose() => _folder.Dispose();

    private static string File(string version, string name) =>
        Path.Combine(AppContext.BaseDirectory, "Cli", "Released", "testdata", version, name);

    private static string Digest(string file)
    {
        using var content = System.IO.File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(content));
    }
}
