using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Cli;
using Daytwo.Cluster.Tests.Objects.RoundTrips;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Objects;

/// <summary>Commands find the store of an EtcdBackup by themselves, and tell of holes and damage in it.</summary>
public sealed class StoreOfClusterTests(PlainTripCluster cluster) : IClassFixture<PlainTripCluster>, IDisposable
{
    private readonly ScratchFolder _copy = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _copy.Dispose();

    [Fact]
    public async Task Of_several_backups_one_must_be_named()
    {
        await cluster.Start();

        var (none, wrong) = (await cluster.Backup("list"), await cluster.Backup("list", "--backup", "prod"));

        Assert.Equal((2, 3), (none.Code, wrong.Code));
        Assert.Contains("choose with --backup: continuous, snapshots", none.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Runbook_has_no_secret_and_its_commands_work_as_printed()
    {
        await cluster.Start();
        var runbook = (await cluster.Backup("runbook", "--backup", "continuous")).Good();
        string[] wanted = ["kubectl get secret", "daytwo backup verify", "daytwo backup list", "daytwo backup get"];
        var commands = runbook.Split('\n').Where(line => wanted.Any(start => line.StartsWith(start, StringComparison.Ordinal))).ToArray();
        var script =
            $"cd {_copy.Path}\ndaytwo() {{ {DaytwoProgram.Executable} \"$@\"; }}\n{cluster.KubectlFunction}\n{string.Join('\n', commands)}";

        (await DaytwoProgram.Run("bash", new Dictionary<string, string>(), null, "-e", "-c", script)).Good();

        Assert.Equal(wanted.Length, commands.Length);
        Assert.True(File.Exists(Path.Combine(_copy.Path, "snapshot.db")));
        Assert.DoesNotContain(await File.ReadAllTextAsync(Path.Combine(_copy.Path, "backup.key"), Ct), runbook, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_file_of_changes_is_told_by_every_command()
    {
        File.Delete(await FileBetweenTwoChanges("hole"));

        var verify = await OnCopy("verify");
        Assert.Equal(4, verify.Code);
        Assert.Contains("are missing", verify.Output, StringComparison.Ordinal);
        Assert.Single(JsonNode.Parse((await OnCopy("list", "-o", "json")).Good())!["gaps"]!.AsArray());
        string[][] others =
            [["get", "--at", "latest", "--out", Path.Combine(_copy.Path, "out.db")], ["objects"], ["history", "cm/hole-before"]];
        foreach (var words in others)
        {
            Assert.Matches("warning: a gap from .* are missing", (await OnCopy(words)).Error);
        }
    }

    [Fact]
    public async Task Damaged_file_of_changes_is_found_and_does_not_stop_history()
    {
        var file = await FileBetweenTwoChanges("rot");
        var bytes = await File.ReadAllBytesAsync(file, Ct);
        bytes[^20] ^= 1;
        await File.WriteAllBytesAsync(file, bytes, Ct);

        var (verify, history) = (await OnCopy("verify"), await OnCopy("history", "cm/rot-before"));

        Assert.Equal((4, 0), (verify.Code, history.Code));
        Assert.Contains(Path.GetFileName(file), verify.Output, StringComparison.Ordinal);
        Assert.Contains(Path.GetFileName(file), history.Error, StringComparison.Ordinal);
        Assert.Contains("created", history.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Times_and_revisions_that_commands_print_are_taken_by_others()
    {
        await FileBetweenTwoChanges("printed");
        var window = (await OnCopy("list")).Good().Split('\n').Single(line => line.Contains("every moment", StringComparison.Ordinal));
        var revision = JsonNode.Parse((await OnCopy("history", "cm/printed-before", "-o", "json")).Good())!["changes"]![0]!["revision"]!;

        (await OnCopy("objects", "cm/printed-before", "--at", revision.ToJsonString())).Good();
        Assert.Equal(3, (await OnCopy("objects", "cm/printed-after", "--at", revision.ToJsonString())).Code);
        foreach (var time in window.Split("   ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)[..2])
        {
            (await OnCopy("get", "--at", time, "--out", Path.Combine(_copy.Path, $"{Guid.NewGuid()}.db"))).Good();
        }

        Assert.Contains(
            "'--at latest' gets them", (await OnCopy("get", "--out", Path.Combine(_copy.Path, "out.db"))).Good(), StringComparison.Ordinal);
    }

    /// <summary>Creates the ConfigMaps NAME-before, NAME and NAME-after, each in a file of its own, and copies the store.</summary>
    /// <returns>The file of the copy that has the one in the middle.</returns>
    private async Task<string> FileBetweenTwoChanges(string name)
    {
        await cluster.Start();
        var revisions = new List<long>();
        foreach (var suffix in (string[])["-before", "", "-after"])
        {
            var version =
                await cluster.Kubectl.Succeeds("create", "configmap", name + suffix, "-o", "jsonpath={.metadata.resourceVersion}");
            revisions.Add(long.Parse(version, CultureInfo.InvariantCulture));
            await cluster.Store("continuous");
        }

        var store = Path.Combine(cluster.Folder, "continuous");
        string[] endings = [".enc", ".json"];
        foreach (var file in Directory.GetFiles(store, "*", SearchOption.AllDirectories).Where(file => endings.Contains(Path.GetExtension(file))))
        {
            var target = Path.Combine(_copy.Path, Path.GetRelativePath(store, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        var key = await cluster.Kubectl.Succeeds("get", "secret", "key", "-n", "daytwo-system", "-o", @"jsonpath={.data.encryption\.key}");
        await File.WriteAllBytesAsync(Path.Combine(_copy.Path, "key"), Convert.FromBase64String(key), Ct);
        return Directory.GetFiles(Path.Combine(_copy.Path, "changes"), "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .First(file => long.Parse(Path.GetFileName(file).Split('-')[1], CultureInfo.InvariantCulture) >= revisions[1]);
    }

    private Task<ProcessResult> OnCopy(params string[] words) =>
        DaytwoProgram.Run(["backup", .. words, "--to", "file:" + _copy.Path, "--encryption-key", Path.Combine(_copy.Path, "key")]);
}
