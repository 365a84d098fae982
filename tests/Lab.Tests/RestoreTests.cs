namespace Daytwo.Lab.Tests;

/// <summary>A cluster that loses all data of its etcd, and one command that brings it back.</summary>
public sealed class RestoreTests(RestoreLab lab) : IClassFixture<RestoreLab>
{
    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    private string[] Source =>
        ["--from", $"file:{lab.File("backups")}", "--encryption-key", lab.File("backup.key"), "--spec", lab.File("cluster.yaml")];

    [Fact, Trait("tier", "long")]
    public async Task Restore_is_undone_and_data_that_is_lost_comes_back_although_the_command_is_killed_again_and_again()
    {
        await Prepare();
        await Apply();
        Assert.Equal("configmap/saved\n", await Names());
        (await Undo()).Good();
        Assert.Equal("configmap/saved\nconfigmap/unsaved\n", await Names());

        await Task.WhenAll(Controllers.Select(controller => lab.Ssh(controller, "systemctl stop etcd && rm -r /var/lib/etcd")));
        await KillAt("c1: receive the snapshot");
        await KillAt("c2: stop kube-apiserver");
        await KillAt("c0: give etcd the restored data");
        var status = await lab.Daytwo("status", "--spec", lab.File("cluster.yaml"));
        Assert.StartsWith("A restore is not finished on c0, c1, c2", status.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("systemctl restart", status.Output, StringComparison.Ordinal);
        await KillAt("c1: start kube-apiserver");
        await Finish();
    }

    /// <summary>A backup, and something that happens after it.</summary>
    private async Task Prepare()
    {
        await lab.RequireUp();
        (await lab.Kubectl("create", "configmap", "saved")).Good();
        // To the snapshot the worker is one that joined later.
        (await lab.Kubectl("delete", "node", "w1")).Good();
        await lab.TakeBackup();
        await lab.Ssh("w1", "systemctl restart kubelet");
        (await lab.Kubectl("create", "configmap", "unsaved")).Good();
        Assert.Matches("lost .*: [0-9,]+ revisions\n", (await Restore("plan", Source)).Good());
    }

    private async Task Finish()
    {
        await Apply();
        Assert.Equal("configmap/saved\n", await Names());
        Assert.Contains("c0, c1, c2 had no data of etcd before the restore", (await Undo()).Error, StringComparison.Ordinal);
        Assert.Contains("read-only: c0, c1, c2, lb, w0, w1\n", (await lab.Daytwo("resume", "--yes")).Good(), StringComparison.Ordinal);
        (await DaytwoProgram.Run("cluster", "apply", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("again"))).Good();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    /// <param name="moment">What the command says of its progress, just before it is killed.</param>
    private async Task KillAt(string moment)
    {
        var ct = TestContext.Current.CancellationToken;
        using var process = DaytwoProgram.Start(
            DaytwoProgram.Executable, new Dictionary<string, string>(), ["restore", "apply", .. Source, "--yes"]);
        string? line;
        do
        {
            line = await process.StandardError.ReadLineAsync(ct);
        }
        while (line?.StartsWith(moment, StringComparison.Ordinal) == false);

        process.Kill();
        await process.WaitForExitAsync(ct);
    }

    /// <summary>Machines finish what was begun, and take no other orders meanwhile.</summary>
    private Task Apply() => TestLab.Until(() => Restore("apply", [.. Source, "--yes"]), _ => true, TimeSpan.FromMinutes(5));

    private Task<ProcessResult> Undo() => Restore("undo", "--spec", lab.File("cluster.yaml"), "--yes");

    private async Task<string> Names() =>
        (await lab.Kubectl("get", "configmap", "saved", "unsaved", "--ignore-not-found", "-o", "name")).Good();

    private static Task<ProcessResult> Restore(string command, params string[] words) => DaytwoProgram.Run(["restore", command, .. words]);
}
