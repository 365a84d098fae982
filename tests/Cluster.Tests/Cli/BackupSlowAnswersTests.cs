using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Cli;

public sealed class BackupSlowAnswersTests(ControlPlane plane)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_command_waits_for_answers_whose_bodies_come_after_their_headers()
    {
        using var scene = await BackupScene.OnS3(plane, Ct);
        await using var proxy = new HesitantProxy(new Uri(scene.Store[3]));
        scene.Store[3] = proxy.Url;

        var first = scene.Aged(await scene.Taken());
        var second = await scene.Taken();
        Assert.Equal([second, first], await scene.Listed());
        (await scene.Backup("verify")).Good();
        (await scene.Backup("get", "--out", Path.Combine(scene.Folder, "snapshot.db"))).Good();
        (await scene.Backup("prune", "--keep-last", "1", "--yes")).Good();
        Assert.Equal([second], await scene.Listed());
    }
}
