using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Soak.Sequences;

namespace Daytwo.Soak;

/// <summary>A lab, and the three programs with which its administrator works on it.</summary>
/// <param name="program">The published <c>daytwo</c>.</param>
internal sealed class Lab(string name, string program, string kubectl)
{
    private static readonly TimeSpan LongCommand = TimeSpan.FromMinutes(15);

    public string Name => name;

    public string Network => $"daytwo-{name}";

    public string Folder => $"/var/lib/daytwo-lab/{name}";

    public string Spec => $"{Folder}/cluster.yaml";

    /// <summary>Leads to the balancer's own address, so it is of use only inside the lab's network.</summary>
    public string Kubeconfig => $"{Folder}/soak.kubeconfig";

    public string BackupKey => $"{Folder}/backup.key";

    public static string StoreUrl => $"http://{Machines.Address(Machines.Balancer)}:7070";

    public Task<Ran> Daytwo(string[] words, CancellationToken ct) => Shell.Run(program, words, LongCommand, ct);

    public Task<Ran> Status(CancellationToken ct) =>
        Shell.Run(program, ["status", "-o", "json", "--kubeconfig", Kubeconfig], TimeSpan.FromSeconds(40), ct);

    /// <summary>Runs <c>daytwo lab</c> for this lab.</summary>
    public async Task Command(string command, string[] words, CancellationToken ct) =>
        (await Daytwo(["lab", command, "--name", name, .. words], ct)).Required();

    public async Task<string> Kubectl(string[] words, CancellationToken ct, string input = "")
    {
        string[] all = [.. words, "--kubeconfig", Kubeconfig, "--request-timeout=20s", "--cache-dir", $"{Folder}/kubectl-cache"];
        return (await Shell.Run(kubectl, all, TimeSpan.FromMinutes(1), ct, input)).Required();
    }

    public Task<string> Apply(string yaml, CancellationToken ct) => Kubectl(["apply", "--validate=false", "-f", "-"], ct, yaml);

    /// <returns>Null when the API says that there is no such object.</returns>
    public async Task<JsonNode?> Get(string what, CancellationToken ct)
    {
        var json = await Kubectl(["get", what, "--ignore-not-found", "-o", "json"], ct);
        return json == "" ? null : JsonNode.Parse(json);
    }

    public async Task<string> Secret(string secret, string key, CancellationToken ct)
    {
        var found = JsonNode.Parse(await Kubectl(["get", "secret", secret, "-n", "daytwo-system", "-o", "json"], ct))!;
        return Encoding.UTF8.GetString(Convert.FromBase64String((string)found["data"]![key]!));
    }

    /// <summary>Runs a script on a machine, up to the first command that fails.</summary>
    public async Task<string> Ssh(string machine, string script, CancellationToken ct, int seconds = 120)
    {
        var ran = await Shell.Run("ssh", [machine, "-F", $"{Folder}/ssh_config", "bash -e"], TimeSpan.FromSeconds(seconds), ct, script);
        return ran.Required();
    }
}
