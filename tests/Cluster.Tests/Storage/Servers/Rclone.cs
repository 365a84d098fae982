namespace Daytwo.Cluster.Tests.Storage.Servers;

public sealed class Rclone() : OtherServer("rclone")
{
    public override bool HasLocks => false;

    public override bool HasVersions => false;

    protected override (string[] Arguments, Dictionary<string, string> Environment) Command() =>
        (["serve", "s3", NewFolder("data"), "--addr", $"127.0.0.1:{Port}", "--auth-key", $"{Key},{Secret}"], new() { ["HOME"] = Folder });
}
