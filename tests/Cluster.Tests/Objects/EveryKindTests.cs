using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Objects;

/// <summary>A real apiserver stores an object of every kind, and each is read from a snapshot as the API shows it.</summary>
public sealed class EveryKindTests
{
    /// <summary>What the API adds when it is asked, and etcd does not have.</summary>
    private static readonly string[] Defaults =
    [
        "Job/one metadata.labels", "PersistentVolumeClaim/one status.phase", "StatefulSet/one spec.volumeClaimTemplates[0].apiVersion",
        "StatefulSet/one spec.volumeClaimTemplates[0].kind",
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Snapshot_shows_every_kind_as_the_api_does()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        var keys = await EncryptionConfiguration(folder.Path);
        await using var api = await ApiServer.Start(
            Programs.Require("kube-apiserver", "v1.36.3"), etcd, folder.Path, TimeProvider.System, Ct, null,
            "--runtime-config=api/all=true", "--feature-gates=AllAlpha=true,AllBeta=true,CBORServingAndStorage=false",
            $"--encryption-provider-config={keys}");
        var kubectl = new Kubectl(api);
        await Create(kubectl, folder.Path);

        var store = "file:" + Path.Combine(folder.Path, "store");
        (await DaytwoProgram.Run(
            "backup", "now", "--to", store, "--endpoints", string.Join(',', etcd.Endpoints), "--cacert", etcd.AuthorityFile,
            "--cert", etcd.Client.Certificate, "--key", etcd.Client.Key)).Good();
        var saved = JsonNode.Parse((await DaytwoProgram.Run(
            "backup", "objects", "all", "--to", store, "--encryption-provider-config", keys, "-o", "json", "--show-managed-fields",
            "--show-secrets")).Good())!;
        var objects = saved["items"]!.AsArray().OfType<JsonObject>().ToArray();

        var served = (await kubectl.Succeeds("api-resources", "--verbs=list,create", "--no-headers")).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[^1]);
        Assert.Empty(served.Except(objects.Select(json => (string)json["kind"]!)));

        var differences = new List<string>();
        foreach (var kind in objects.GroupBy(json => ((string)json["apiVersion"]!, (string)json["kind"]!)))
        {
            var list = await Live(kubectl, kind.Key.Item1, kind.Key.Item2);
            differences.AddRange(kind.SelectMany(json => Differences(json, list)));
        }

        // The schemas are those of the newest release, in which a CSINode always has a status.
        Assert.Equal("{}", objects.Single(json => (string)json["kind"]! == "CSINode")["status"]!.ToJsonString());
        differences.Remove("CSINode/one .status");
        Assert.True(Defaults.SequenceEqual(differences.Order(StringComparer.Ordinal)), string.Join('\n', differences));
    }

    /// <summary>Objects that nothing has written since the backup must be equal.</summary>
    private static IEnumerable<string> Differences(JsonObject saved, JsonArray live)
    {
        var version = (string)saved["metadata"]!["resourceVersion"]!;
        var same = live.FirstOrDefault(json => (string)json!["metadata"]!["resourceVersion"]! == version
            && (string)json["metadata"]!["name"]! == (string)saved["metadata"]!["name"]!) as JsonObject;
        if (same is null)
        {
            return [];
        }

        (same["apiVersion"], same["kind"]) = ((string)saved["apiVersion"]!, (string)saved["kind"]!);
        return Paths(saved, same, "").Select(path => $"{saved["kind"]}/{saved["metadata"]!["name"]} {path}");
    }

    private static IEnumerable<string> Paths(JsonNode? saved, JsonNode? live, string path) => (saved, live) switch
    {
        (JsonObject one, JsonObject other) => one.Select(field => field.Key).Union(other.Select(field => field.Key))
            .SelectMany(name => one.ContainsKey(name) == other.ContainsKey(name)
                ? Paths(one[name], other[name], path.Length == 0 ? name : $"{path}.{name}")
                : [$"{path}.{name}"]),
        (JsonArray one, JsonArray other) when one.Count == other.Count =>
            one.Zip(other).SelectMany((pair, i) => Paths(pair.First, pair.Second, $"{path}[{i}]")),
        _ => JsonNode.DeepEquals(saved, live) ? [] : [path],
    };

    private static async Task<JsonArray> Live(Kubectl kubectl, string apiVersion, string kind)
    {
        var root = apiVersion.Contains('/', StringComparison.Ordinal) ? $"/apis/{apiVersion}" : $"/api/{apiVersion}";
        var resources = JsonNode.Parse(await kubectl.Succeeds("get", "--raw", root))!["resources"]!.AsArray();
        var name = resources.Select(resource => (Name: (string)resource!["name"]!, Kind: (string)resource["kind"]!))
            .First(resource => resource.Kind == kind && !resource.Name.Contains('/', StringComparison.Ordinal)).Name;
        return JsonNode.Parse(await kubectl.Succeeds("get", "--raw", $"{root}/{name}"))!["items"]!.AsArray();
    }

    private static async Task<string> EncryptionConfiguration(string folder)
    {
        var file = Path.Combine(folder, "encryption.yaml");
        await File.WriteAllTextAsync(
            file,
            $$"""
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers:
              - aesgcm: {keys: [{name: key1, secret: {{Convert.ToBase64String(RandomNumberGenerator.GetBytes(32))}}}]}
            """,
            Ct);
        return file;
    }

    /// <summary>Certificates and requests must be real ones.</summary>
    private static async Task Create(Kubectl kubectl, string folder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var authority = new CertificateRequest("CN=ca", key, HashAlgorithmName.SHA256);
        authority.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        using var certificate = authority.CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(9));
        var request = new CertificateRequest("O=a, CN=b", key, HashAlgorithmName.SHA256).CreateSigningRequestPem();
        var text = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Objects", "testdata", "every-kind.yaml"), Ct);
        text = text
            .Replace("$CERTIFICATE", certificate.ExportCertificatePem().Replace("\n", "\\n", StringComparison.Ordinal), StringComparison.Ordinal)
            .Replace("$REQUEST", Convert.ToBase64String(Encoding.ASCII.GetBytes(request)), StringComparison.Ordinal);

        // These need what the others have become.
        var last = text.Split("---\n").ToLookup(document =>
            document.Contains("$POD", StringComparison.Ordinal) || document.Contains("apiVersion: shop.example.com", StringComparison.Ordinal));
        await Apply("first", string.Join("---\n", last[false]));
        await kubectl.Succeeds("wait", "--for=condition=Established", "crd/coupons.shop.example.com", "--timeout=60s");
        var pod = await Uid("pod");
        var proof = key.SignData(Encoding.ASCII.GetBytes(pod), HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        await Apply("last", string.Join("---\n", last[true])
            .Replace("$POD", pod, StringComparison.Ordinal)
            .Replace("$ACCOUNT", await Uid("serviceaccount"), StringComparison.Ordinal)
            .Replace("$NODE", await Uid("node"), StringComparison.Ordinal)
            .Replace("$KEY", Convert.ToBase64String(key.ExportSubjectPublicKeyInfo()), StringComparison.Ordinal)
            .Replace("$PROOF", Convert.ToBase64String(proof), StringComparison.Ordinal));

        async Task Apply(string name, string documents)
        {
            var file = Path.Combine(folder, name + ".yaml");
            await File.WriteAllTextAsync(file, documents, Ct);
            await kubectl.Succeeds("create", "-f", file);
        }

        async Task<string> Uid(string kind) => await kubectl.Succeeds("get", kind, "one", "-n", "kinds", "-o", "jsonpath={.metadata.uid}");
    }
}
