using Daytwo.Backup.Reading;

namespace Daytwo.Simulation.Services;

/// <summary>
/// The download and the restore test in a sandbox. The real jobs need their own root folder and a real etcd, so only their outcome is
/// simulated: a download succeeds if the store has the snapshot, and what was downloaded can be restored.
/// </summary>
internal sealed class SandboxJob(Launch launch) : Daemon(launch)
{
    public override async Task Start()
    {
        var folder = Launch.Words[^1][Computer.Disk.Root.Length..];
        var order = JsonNode.Parse(Computer.Disk.Read(folder + "/order.json")!)!;
        await Process.Sleep(World.Chance.Next(3, 20));
        var answer = Path.GetFileName(folder) switch
        {
            "download" => Download(SnapshotAccess.FromSecret(Convert.FromBase64String((string)order["access"]!)).Id.Value),
            "drill" => Result("""{"revision": 1, "keys": 1, "secrets": "no Secret is encrypted"}"""),
            _ => Failure("the copy of kube-apiserver is not simulated"),
        };
        Computer.Disk.Write(folder + "/answer.json", answer.ToJsonString());
        Exit("");
    }

    private static JsonObject Result(string json) => new() { ["result"] = json };

    private static JsonObject Failure(string why) => new() { ["failure"] = why };

    private JsonObject Download(string snapshot)
    {
        if (!World.Store.Works || Computer.IsCutOff)
        {
            return Failure("the store does not answer");
        }

        return World.Store.HasSnapshot(snapshot) ? Result("""{"size": 1000000}""") : Failure(
            $"the store has no snapshot {snapshot} any more");
    }
}
