using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>The upkeep of etcd in a whole cluster, as its clients see it.</summary>
[Trait("tier", "long")]
public sealed partial class EtcdUpkeepTests
{
    [Fact]
    public async Task Nearly_full_database_gets_its_space_back_and_a_damaged_member_is_replaced()
    {
        await using var lab = new TestLab("u");
        await lab.RequireUp();
        await MakeGarbage(lab);
        var quota = (await Sizes(lab)).Max() * 100 / 95;
        await SetQuota(lab, quota);

        await using (var load = new ClientLoad(lab.File("kubeconfig")))
        {
            await lab.Until(
                "hosts",
                "{.items[*].status.defragmentation.completedAt}",
                times => times.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length == 3,
                minutes: 10);
            (await load.End()).AssertNothingFailed();
        }

        Assert.All(await Sizes(lab), size => Assert.InRange(size, 1, quota / 2));

        await RaiseCorrupt(lab, "c1");
        var status = await lab.Daytwo("etcd", "status", "--spec", lab.File("cluster.yaml"));
        var printed = Replacement().Match(status.Output + status.Error).Value.Split(' ');
        Assert.Equal(["cluster", "replace", "c1"], printed.Take(3));
        (await lab.Daytwo([.. printed.Select(word => word switch
        {
            "cluster.yaml" => lab.File(word),
            "FILE" => lab.File("kubeconfig"),
            _ => word,
        })])).Good();
        await TestLab.Until(() => lab.Daytwo("etcd", "status", "--spec", lab.File("cluster.yaml")), _ => true, TimeSpan.FromMinutes(1));
        (await lab.Kubectl("delete", "configmap", "last")).Good();
    }

    /// <summary>Leaves a database of which about 60 % is free.</summary>
    private static async Task MakeGarbage(TestLab lab)
    {
        string[] names = [.. Enumerable.Range(0, 100).Select(number => $"large-{number}")];
        await File.WriteAllBytesAsync(lab.File("content"), RandomNumberGenerator.GetBytes(500_000));
        foreach (var name in names)
        {
            (await lab.Kubectl("create", "configmap", name, "--from-file=" + lab.File("content"))).Good();
        }

        (await lab.Kubectl(["delete", "configmap", "--wait=false", .. names[..60]])).Good();
        var revision = (await lab.Kubectl("create", "configmap", "last", "-o", "jsonpath={.metadata.resourceVersion}")).Good();
        await Post(lab, "kv/compaction", $$"""{"revision": "{{revision}}", "physical": true}""");
    }

    private static async Task SetQuota(TestLab lab, long bytes)
    {
        const string etcd = "\n  etcd:\n";
        var (spec, flag) = (lab.File("cluster.yaml"), $"    quota-backend-bytes: '{bytes}'\n");
        await File.WriteAllTextAsync(spec, (await File.ReadAllTextAsync(spec)).Replace(etcd, etcd + flag, StringComparison.Ordinal));
        (await lab.Daytwo("cluster", "apply", "-f", spec, "--kubeconfig", lab.File("again"))).Good();
    }

    private static async Task<IEnumerable<long>> Sizes(TestLab lab)
    {
        var status = await lab.Daytwo("etcd", "status", "--spec", lab.File("cluster.yaml"), "-o", "json");
        return JsonNode.Parse(status.Output)!["members"]!.AsArray().Select(member => (long)member!["databaseBytes"]!);
    }

    /// <summary>Lets etcd believe that it has found a difference.</summary>
    private static async Task RaiseCorrupt(TestLab lab, string machine)
    {
        var id = ulong.Parse(await lab.Until("host/" + machine, "{.status.etcd.memberID}", found => found.Length > 0), NumberStyles.HexNumber, null);
        await Post(lab, "maintenance/alarm", $$"""{"action": "ACTIVATE", "alarm": "CORRUPT", "memberID": "{{id}}"}""");
    }

    /// <summary>Calls etcd's JSON gateway on a control plane machine.</summary>
    private static async Task Post(TestLab lab, string path, string json)
    {
        const string client = "/etc/kubernetes/pki/apiserver-etcd-client.pem";
        var answer = await lab.Ssh(
            "c0",
            $"openssl s_client -quiet -connect 127.0.0.1:2379 -cert {client} -key {client}; true",
            $"POST /v3/{path} HTTP/1.0\r\nContent-Length: {json.Length}\r\n\r\n{json}");
        Assert.StartsWith("HTTP/1.0 200 ", answer, StringComparison.Ordinal);
    }

    [GeneratedRegex("(?<='daytwo )cluster replace [^']*")]
    private static partial Regex Replacement();
}
