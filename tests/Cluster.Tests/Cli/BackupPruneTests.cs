using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Cli;

public sealed class BackupPruneTests(ControlPlane plane)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Prune_reports_first_asks_and_deletes_then_but_never_the_newest_verified()
    {
        using var scene = await BackupScene.OnS3(plane, Ct);
        var oldest = scene.Aged(await scene.Taken());
        var verified = scene.Aged(await scene.Taken());
        var newest = scene.Aged(await scene.Taken("--verify", "none"));

        Assert.Equal([oldest], await WouldGo(scene));
        var unanswered = await scene.Backup("prune", "--keep-last", "1");
        Assert.Equal(1, unanswered.Code);
        Assert.Contains(oldest, unanswered.Error, StringComparison.Ordinal);
        Assert.Equal(3, (await scene.Listed()).Length);

        (await scene.Backup("prune", "--keep-last", "1", "--yes")).Good();
        Assert.Equal([newest, verified], await scene.Listed());
        Assert.Empty(Directory.GetDirectories(Path.Combine(scene.StoreFolder, "snapshots"), oldest).SelectMany(Directory.GetFiles));
    }

    [Fact]
    public async Task Prune_spares_fresh_and_pinned_snapshots_and_those_of_another_key_or_etcd()
    {
        using var scene = await BackupScene.OnFiles(plane, Ct);
        var pinned = scene.Aged(await scene.Taken());
        var ofOtherEtcd = scene.Aged(await scene.Taken());
        await scene.Taken();
        await scene.Taken();
        await scene.Taken("--encryption-key", scene.NewKey("key"));
        (await scene.Backup("pin", pinned)).Good();
        Assert.Equal([ofOtherEtcd], await WouldGo(scene));

        var owner = scene.Edit(ofOtherEtcd, manifest => manifest["origin"]!["clusterId"] = "abc")["origin"]!["clusterId"];
        Assert.Equal(2, (await scene.Backup("prune", "--keep-last", "1", "--yes")).Code);
        Assert.Empty(await WouldGo(scene, "--owner", $"etcd:{owner}"));

        (await scene.Backup("unpin", pinned)).Good();
        Assert.Equal([pinned], await WouldGo(scene, "--owner", $"etcd:{scene.Edit(pinned, _ => { })["origin"]!["clusterId"]}"));
    }

    /// <summary>etcd has come up empty, or the clock of an operator was ahead.</summary>
    [Theory]
    [InlineData(null), InlineData("""{"kind": "EtcdBackup", "name": "prod", "uid": "1", "cluster": "1a2b3c4d"}""")]
    public async Task Newest_snapshot_with_a_fallen_revision_neither_displaces_the_one_before_nor_is_read_unasked(string? owner)
    {
        using var scene = await BackupScene.OnFiles(plane, Ct);
        var full = scene.Aged(await scene.Taken());
        var fallen = scene.Aged(await scene.Taken());
        scene.Edit(full, manifest => (manifest["revision"], manifest["content"]!["revision"]) = (900_000, 900_000));
        Array.ForEach([full, fallen], id => scene.Edit(id, manifest => manifest["owner"] = JsonNode.Parse(owner ?? "null")));

        var got = await scene.Backup("get", "--out", Path.Combine(scene.StoreFolder, "newest.db"));

        Assert.Equal(2, got.Code);
        Assert.Contains($"{full}    the last before the fall", got.Error, StringComparison.Ordinal);
        Assert.Empty(await WouldGo(scene, owner is null ? [] : ["--owner", "prod@0a05d7b2"]));
    }

    [Fact]
    public async Task Delete_takes_what_is_named_unless_it_is_pinned_or_of_an_unknown_key()
    {
        using var scene = await BackupScene.OnS3(plane, Ct);
        var (key, plain, other) = (scene.NewKey("key"), await scene.Taken("--note", "before the new CNI"), await scene.Taken());
        var encrypted = await scene.Taken("--encryption-key", key);
        (await scene.Backup("pin", plain)).Good();
        var row = (await scene.Backup("list")).Good().Split('\n').Single(line => line.StartsWith(plain, StringComparison.Ordinal));
        Assert.EndsWith("(pinned) before the new CNI", row, StringComparison.Ordinal);

        Assert.Equal(1, (await scene.Backup("delete", other)).Code);
        Assert.Equal(1, (await scene.Backup("delete", plain, other, "--yes")).Code);
        Assert.Equal(2, (await scene.Backup("delete", encrypted, "--yes")).Code);
        Assert.Equal(3, (await scene.Backup("delete", "missing", "--yes")).Code);
        Assert.Equal([encrypted, other, plain], await scene.Listed());

        (await scene.Backup("unpin", plain)).Good();
        (await scene.Backup("delete", plain, encrypted, "--encryption-key", key, "--yes")).Good();
        Assert.Equal([other], await scene.Listed());
    }

    [Fact]
    public async Task Plain_snapshot_needs_consent_in_S3_and_beside_encrypted_ones()
    {
        using var bucket = await BackupScene.OnS3(plane, Ct);
        using var folder = await BackupScene.OnFiles(plane, Ct);
        var first = await folder.Taken("--encryption-key", folder.NewKey("key"));

        Assert.Equal(2, (await DaytwoProgram.Run(bucket.Environment, ["backup", "now", .. bucket.Store, .. bucket.Source])).Code);
        Assert.Equal(2, (await DaytwoProgram.Run(folder.Environment, ["backup", "now", .. folder.Store, .. folder.Source])).Code);

        Assert.Empty(await bucket.Listed());
        Assert.Equal([first], await folder.Listed());
        Assert.Equal([await folder.Taken(), first], await folder.Listed());
    }

    private static async Task<string[]> WouldGo(BackupScene scene, params string[] words)
    {
        var plan = JsonNode.Parse((await scene.Backup("prune", ["--keep-last", "1", "--dry-run", "-o", "json", .. words])).Good())!;
        return [.. plan["snapshots"]!.AsArray().Where(s => !(bool)s!["keep"]!).Select(s => (string)s!["id"]!)];
    }
}
