using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Storage.Servers;

public sealed class Garage() : OtherServer("garage")
{
    public override bool HasLocks => false;

    public override bool HasVersions => false;

    private string SettingsFile => Path.Combine(Folder, "garage.toml");

    /// <returns>What the command printed.</returns>
    public async Task<string> Administer(params string[] words)
    {
        var result = await Patience.Until(
            () => DaytwoProgram.Run(Program, new Dictionary<string, string>(), null, ["-c", SettingsFile, .. words]),
            result => result.Code == 0,
            Ct);
        Assert.True(result.Code == 0, result.Error);
        return result.Output;
    }

    protected override (string[] Arguments, Dictionary<string, string> Environment) Command()
    {
        var calls = $"127.0.0.1:{FreePort.Take()}";
        var settings = $"""
            metadata_dir = "{NewFolder("metadata")}"
            data_dir = "{NewFolder("data")}"
            db_engine = "sqlite"
            replication_factor = 1
            rpc_bind_addr = "{calls}"
            rpc_public_addr = "{calls}"
            rpc_secret = "{Secret}"

            [s3_api]
            s3_region = "{Region}"
            api_bind_addr = "127.0.0.1:{Port}"
            """;
        File.WriteAllText(SettingsFile, settings);
        return (["-c", SettingsFile, "server"], []);
    }

    protected override async Task Prepare()
    {
        var node = (await Administer("node", "id", "--quiet")).Split('@')[0];
        await Administer("layout", "assign", "--zone", "here", "--capacity", "1G", node);
        await Administer("layout", "apply", "--version", "1");
        await Administer("key", "import", "--yes", Key, Secret);
        await Administer("key", "allow", "--create-bucket", Key);
    }
}
