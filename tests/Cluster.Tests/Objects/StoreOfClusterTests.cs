using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Objects.RoundTrips;
using Daytwo.Cluster.Tests.Restoring;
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

        await InBash([.. wanted.Select(start => Line(runbook, start))]);

        Assert.True(File.Exists(Path.Combine(_copy.Path, "snapshot.db")));
        Assert.Contains("--compact", Line(runbook, "daytwo etcd defragment"), StringComparison.Ordinal);
        var key = await File.ReadAllTextAsync(Path.Combine(_copy.Path, "backup.key"), Ct);
        Assert.DoesNotContain(key, runbook, StringComparison.Ordinal);

        await InBash("kubectl() { return 1; }", Line(runbook, "kubectl get secret") + " || true");

        Assert.Equal(key, await File.ReadAllTextAsync(Path.Combine(_copy.Path, "backup.key"), Ct));
    }

    [Theory]
    [InlineData("snapshot", "")]
    [InlineData("snapshot-with-log", "/srv/wal")]
    public async Task Restore_commands_of_the_runbook_bring_back_the_last_change_with_ssh_and_without(string name, string logFolder)
    {
        var saved = "/registry/configmaps/default/after-the-" + name;
        await cluster.Start();
        await cluster.Kubectl.Succeeds("create", "configmap", "after-the-" + name);
        await cluster.Store("continuous");
        var runbook = (await cluster.Backup("runbook", "--backup", "continuous")).Good();
        await using var machine = new RestoreMachine(null, logFolder.Length > 0 ? ["--wal-dir=" + logFolder] : []);
        var versions = JsonNode.Parse(await cluster.Kubectl.Succeeds("get", "--raw", "/version"))!;
        machine.InstallKubernetes((string)versions["gitVersion"]!);
        var shell = new AdminShell(_copy.Path, controllers: 1) { ProgramSource = machine, Answering = { ["c0"] = machine.Connect } };
        await InBash(Line(runbook, "kubectl get secret"));

        (await shell.Run(Line(runbook, "daytwo restore plan"))).Good();
        (await shell.Run(Line(runbook, "daytwo restore apply --at latest --store"))).Good();

        Assert.Contains(saved, (await machine.Values()).Keys);

        await machine.Put("/after-the-backup");
        var data = machine.Host.Files.Locate("/var/lib/etcd");
        var byHand = Line(runbook, "etcdutl snapshot restore")
            .Replace("NAME", "c0", StringComparison.Ordinal)
            .Replace("ADDRESS", "127.0.0.1", StringComparison.Ordinal)
            .Replace("/var/lib/etcd", data, StringComparison.Ordinal);
        string[] exchange = [Line(runbook, "cd /var/lib/etcd "), .. logFolder.Length > 0 ? [Line(runbook, "cd WAL-DIR ")] : (string[])[]];
        var page = await File.ReadAllTextAsync(Repository.Path("docs", "guides/restore-by-hand.md"), Ct);
        Assert.Contains($"--data-dir {data}/", byHand, StringComparison.Ordinal);
        Assert.All(exchange, line => Assert.Contains(line, page, StringComparison.Ordinal));

        await InBash($"etcdutl() {{ '{Programs.Require("etcdutl").Path}' \"$@\"; }}", Line(runbook, "daytwo backup get"), byHand);
        await machine.Services.Halt(EtcdServices.Etcd, Ct);
        await InBash(string.Join(" && ", exchange)
            .Replace("/var/lib/etcd", data, StringComparison.Ordinal)
            .Replace("WAL-DIR", machine.Host.Files.Locate(logFolder), StringComparison.Ordinal));

        // With the flags and the directory that it had, as a static pod does.
        await machine.StartEtcd();
        Assert.Contains(saved, (await machine.Values()).Keys);
        Assert.DoesNotContain("/after-the-backup", (await machine.Values()).Keys);
        Assert.Single(Directory.GetDirectories(data, "member-before-*"));
        Assert.True(await machine.Put("/next") > 1_000_000_000);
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

        var unchosen = Path.Combine(_copy.Path, "unchosen.db");
        Assert.Contains("'--at latest'", (await OnCopy("get", "--out", unchosen)).Refused(2), StringComparison.Ordinal);
        Assert.False(File.Exists(unchosen));
    }

    private static string Line(string runbook, string start) =>
        Assert.Single(runbook.Split('\n').Distinct(), line => line.StartsWith(start, StringComparison.Ordinal));

    private async Task InBash(params string[] commands)
    {
        string[] script = [$"cd {_copy.Path}", $"daytwo() {{ '{DaytwoProgram.Executable}' \"$@\"; }}", cluster.KubectlFunction, .. commands];
        (await DaytwoProgram.Run("bash", new Dictionary<string, string>(), null, "-e", "-c", string.Join('\n', script))).Good();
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
