using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.AgentApi.KeyRotation;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Finds out who has service account tokens, and which key signed them. No token leaves this class.</summary>
internal static partial class TokenHolders
{
    private const int LongestToken = 16 << 10;
    private const int LongestFile = 1 << 20;
    private const int LongestText = 320;

    /// <summary>Links are skipped: kubelet keeps the files themselves in a hidden folder beside them.</summary>
    private static readonly EnumerationOptions PlainFiles =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>The pods of this machine.</summary>
    /// <param name="root">Kubelet's <c>--root-dir</c>.</param>
    public static IEnumerable<TokenHolder> Mounted(MachineFiles files, string root) =>
        from pod in files.HasFolder(root + "/pods") ? Directory.GetDirectories(files.Locate(root + "/pods")) : []
        let volumes = new DirectoryInfo(pod + "/volumes/kubernetes.io~projected")
        where volumes.Exists
        from file in volumes.EnumerateFiles("*", PlainFiles)
        where file.Length is > 0 and < LongestToken
        let token = File.ReadAllText(file.FullName)
        let name = Claim(token, 1, "kubernetes.io", "pod", "name")
        where name.Length > 0
        select new TokenHolder(Claim(token, 0, "kid"), $"pod {Claim(token, 1, "kubernetes.io", "namespace")}/{name}");

    /// <summary>Calico, Multus and others write a token for their CNI plugin into a file, and renew it only after many hours.</summary>
    public static IEnumerable<TokenHolder> OfPodNetwork(MachineFiles files, DateTimeOffset now)
    {
        var folder = new DirectoryInfo(files.Locate(PodNetworks.Folder));
        return
            from file in folder.Exists ? folder.EnumerateFiles("*", PlainFiles) : []
            where file.Length is > 0 and < LongestFile
            from found in Token().Matches(File.ReadAllText(file.FullName))
            where IsInForce(found.Value, now)
            select new TokenHolder(Claim(found.Value, 0, "kid"), "file " + file.FullName[files.Locate("").Length..]);
    }

    /// <summary>Tokens in Secrets that Kubernetes has not invalidated. Even one without a recorded use may have been copied.</summary>
    public static async Task<IEnumerable<TokenHolder>> Legacy(LocalApi api, CancellationToken ct) => Legacy(await Secrets(api, ct));

    internal static IEnumerable<TokenHolder> Legacy(IEnumerable<JsonNode> secrets) =>
        from secret in secrets
        let labels = secret["metadata"]!["labels"]
        let used = labels?["kubernetes.io/legacy-token-last-used"]
        where labels?["kubernetes.io/legacy-token-invalid-since"] is null && secret["data"]?["token"] is not null
        let use = used is null ? "no use recorded" : $"last used {used}"
        select new TokenHolder(KeyOf(secret), $"legacy token {NameOf(secret)} ({use})");

    /// <summary>Lets kube-controller-manager sign tokens again, unless the active key signed them. The old tokens stop working.</summary>
    /// <param name="names">Of Secrets, as NAMESPACE/NAME. Those of other types are never touched.</param>
    public static async Task Renew(Machine machine, IReadOnlyList<string> names, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        await setup.AwaitServer(machine, ct);
        var active = setup.FilesOf(SharedKey.ServiceAccounts).Active.Id;
        using var api = new LocalApi(machine, setup);
        foreach (var secret in (await Secrets(api, ct)).Where(secret => names.Contains(NameOf(secret)) && KeyOf(secret) != active))
        {
            var meta = secret["metadata"]!;
            var patch = $$"""{"metadata": {"uid": "{{meta["uid"]}}"}, "data": {"token": null} }""";
            await api.Patch($"/api/v1/namespaces/{meta["namespace"]}/secrets/{meta["name"]}", patch, ct);
        }
    }

    private static async Task<IEnumerable<JsonNode>> Secrets(LocalApi api, CancellationToken ct) =>
        (JsonNode.Parse(await api.Get("/api/v1/secrets?fieldSelector=type%3Dkubernetes.io/service-account-token", ct))?["items"]?.AsArray() ?? [])
        .OfType<JsonNode>();

    /// <summary>Whether it is that of a service account, and has not expired: a network that was removed leaves its files.</summary>
    private static bool IsInForce(string token, DateTimeOffset now)
    {
        var space = Claim(token, 1, "kubernetes.io", "namespace") + Claim(token, 1, "kubernetes.io/serviceaccount/namespace");
        var hasExpired = long.TryParse(Claim(token, 1, "exp"), CultureInfo.InvariantCulture, out var end) && end <= now.ToUnixTimeSeconds();
        return space.Length > 0 && !hasExpired;
    }

    private static string NameOf(JsonNode secret) => $"{secret["metadata"]!["namespace"]}/{secret["metadata"]!["name"]}";

    private static string KeyOf(JsonNode secret) =>
        Claim(Encoding.UTF8.GetString(Convert.FromBase64String($"{secret["data"]?["token"]}")), 0, "kid");

    /// <returns>Empty when the text is no token, or lacks the claim. Pods can put any text there.</returns>
    private static string Claim(string token, int part, params string[] path)
    {
        if (token.Split('.') is not { Length: 3 } parts || !Base64Url.IsValid(parts[part]))
        {
            return "";
        }

        try
        {
            var claim = $"{path.Aggregate(JsonNode.Parse(Base64Url.DecodeFromChars(parts[part])), (node, name) => node?[name])}";
            return claim.Length <= LongestText && claim.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or '.') ? claim : "";
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException or FormatException)
        {
            return "";
        }
    }

    [GeneratedRegex(@"(?<![\w-])eyJ[\w-]+\.[\w-]+\.[\w-]+")]
    private static partial Regex Token();
}
