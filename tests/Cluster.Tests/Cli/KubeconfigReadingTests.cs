using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Display;
using Daytwo.Kubernetes.Configuration;
using Daytwo.LocalCluster;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Generated kubeconfigs, as the command line, the agent and the real kubectl read them.</summary>
public sealed class KubeconfigReadingTests : IDisposable
{
    private static readonly string[] Names = ["default", "system:node:w0", "007", "a b"];

    private readonly ScratchFolder _folder = new();
    private int _made;

    [Fact]
    public Task Generated_files_mean_what_they_mean_to_kubectl() => Compare(0, 10);

    [Fact, Trait("tier", "long")]
    public Task Many_generated_files_mean_what_they_mean_to_kubectl() => Compare(10, 90);

    public void Dispose() => _folder.Dispose();

    private async Task Compare(int firstSeed, int count)
    {
        foreach (var seed in Enumerable.Range(firstSeed, count))
        {
            var random = new Random(seed);
            var whole = Generate(random, isWhole: true);
            var login = ProgramLogin.Read(whole, await File.ReadAllTextAsync(whole, TestContext.Current.CancellationToken));
            Assert.Equal(await View(whole), (login.Server, Text(login.Authority), Text(login.Certificate), Text(login.Key)));

            string[] files = [whole, Generate(random, isWhole: false), Generate(random, isWhole: false), _folder.Path + "/missing"];
            random.Shuffle(files);
            await CompareCommandLine(string.Join(':', files));
        }

        static string? Text(PemPlace? place) => place?.Text(File.ReadAllText);
    }

    private async Task CompareCommandLine(string files)
    {
        var (server, authority, certificate, _) = await View(files);
        var around = new Surroundings(name => name == "KUBECONFIG" ? files : null, _folder.Path);

        var connection = ConnectionLoader.Load(new ConnectionRequest(), around, TimeProvider.System);

        using var expected = certificate is null ? null : PemDocument.FirstCertificate(certificate);
        Assert.Equal(new Uri(server), connection.Servers[0]);
        Assert.Equal(authority, Encoding.UTF8.GetString(connection.CertificateAuthority!.Read()));
        Assert.Equal(expected?.Subject, (await connection.Credentials.Get(TestContext.Current.CancellationToken)).Certificate?.Subject);
    }

    /// <param name="isWhole">Whether it works alone. Others have some of the entries, and refer to those of other files.</param>
    private string Generate(Random random, bool isWhole)
    {
        var folder = Directory.CreateDirectory($"{_folder.Path}/{++_made}/pki").Parent!;
        var config = new JsonObject
        {
            ["clusters"] = List("cluster", Cluster),
            ["users"] = List("user", User),
            ["contexts"] = List("context", () => new JsonObject { ["cluster"] = Name(), ["user"] = random.Next(6) == 0 ? "" : Name() }),
            ["current-context"] = isWhole || random.Next(2) == 0 ? Name() : "",
        };
        using var yaml = new StringWriter();
        YamlText.Write(yaml, config);
        string[] spellings =
            [config.ToJsonString(), $"{yaml}", $"# mine\n---\n{yaml}".ReplaceLineEndings("\r\n"), $"{yaml}\n---\ncurrent-context: other\n"];
        File.WriteAllText($"{folder.FullName}/config", spellings[random.Next(spellings.Length)]);
        return $"{folder.FullName}/config";

        string Name() => Names[random.Next(Names.Length)];

        JsonArray List(string kind, Func<JsonObject> make) =>
        [
            .. Names.Where(_ => isWhole || random.Next(2) == 0).OrderBy(_ => random.Next())
                .Select(name => (JsonNode)new JsonObject { ["name"] = name, [kind] = make() }),
        ];

        JsonObject Cluster() => With(new JsonObject { ["server"] = $"https://127.0.0.1:{++_made}" }, "certificate-authority", $"CA {_made}");

        JsonObject User()
        {
            using var pair = CertificateAuthority.Create($"user {++_made}", DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
            return random.Next(5) == 0
                ? new JsonObject { ["token"] = "t" }
                : With(With([], "client-certificate", pair.CertificatePem), "client-key", pair.ExportKeyPem());
        }

        JsonObject With(JsonObject entry, string field, string pem)
        {
            var (file, data) = ($"pki/{++_made}.pem", Convert.ToBase64String(Encoding.UTF8.GetBytes(pem)));
            File.WriteAllText($"{folder.FullName}/{file}", pem);
            (string? Path, string? Data)[] ways =
            [
                (file, null), ("./" + file, ""), ($"../{folder.Name}/{file}", null), ($"{folder.FullName}/{file}", null),
                (null, data), ("", data), (null, data.Insert(4, "\n")),
            ];
            (entry[field], entry[field + "-data"]) = ways[random.Next(ways.Length)];
            return entry;
        }
    }

    private async Task<(string Server, string? Authority, string? Certificate, string? Key)> View(string files)
    {
        var variables = new Dictionary<string, string> { ["HOME"] = _folder.Path, ["KUBECONFIG"] = files };
        string[] words = ["config", "view", "--minify", "--flatten", "--output=json"];
        var view = JsonNode.Parse((await DaytwoProgram.Run(Programs.Require("kubectl").Path, variables, null, words)).Good())!;
        var (cluster, user) = (view["clusters"]![0]!["cluster"]!, view["users"]?[0]?["user"]);
        return ((string)cluster["server"]!, Data(cluster, "certificate-authority"), Data(user, "client-certificate"), Data(user, "client-key"));

        static string? Data(JsonNode? entry, string field) =>
            (string?)entry?[field + "-data"] is { } data ? Encoding.UTF8.GetString(Convert.FromBase64String(data)) : null;
    }
}
