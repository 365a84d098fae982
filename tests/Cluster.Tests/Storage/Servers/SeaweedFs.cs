using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Storage.Servers;

public sealed class SeaweedFs() : OtherServer("weed")
{
    private static readonly string[] InnerPorts =
        ["master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc", "s3.port.grpc"];

    public override bool HasLocks => true;

    public override bool HasVersions => true;

    public override bool CreatesBuckets => true;

    protected override (string[] Arguments, Dictionary<string, string> Environment) Command()
    {
        string[] arguments =
        [
            "server", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", $"-dir={NewFolder("data")}", "-master.telemetry=false",
            "-master.volumeSizeLimitMB=256", "-volume.max=64", "-volume.minFreeSpace=0", "-s3", $"-s3.port={Port}", "-s3.port.iceberg=0",
            $"-filer.localSocket={Folder}/filer.sock", $"-s3.localSocket={Folder}/s3.sock",
            .. InnerPorts.Select(name => $"-{name}={FreePort.Take()}"),
        ];
        return (arguments, new() { ["AWS_ACCESS_KEY_ID"] = Key, ["AWS_SECRET_ACCESS_KEY"] = Secret, ["HOME"] = Folder });
    }
}
