using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Procedures.Kubeadm;
using Daytwo.AgentApi.Kubeadm;
using Daytwo.Downloads;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Kubeadm;

/// <summary>Does what the remedy for a moved folder of etcd says, and lets the real kubeadm write the next manifest.</summary>
public sealed partial class MovedEtcdDataTests : IDisposable
{
    private const string Format = "kubeadm.k8s.io/v1beta4", Usual = "/var/lib/etcd", Moved = "/srv/etcd-from-backup";

    private readonly ScratchFolder _folder = new();
    private readonly JsonObject _local = [];

    private string Patches => Directory.CreateDirectory(Path.Join(_folder.Path, "patches")).FullName;

    public void Dispose() => _folder.Dispose();

    /// <param name="inPod">Where the owner has mounted the folder.</param>
    /// <param name="isInExtraArgs">As an earlier release has advised.</param>
    [Theory]
    [InlineData(Usual, false, false), InlineData(Usual, true, false), InlineData(Moved, false, false)]
    [InlineData(Usual, false, true), InlineData(Moved, false, true)]
    public async Task After_the_remedy_etcd_has_its_data_and_nothing_blocks(string inPod, bool isInExtraArgs, bool differsBetweenMachines)
    {
        var edited = (await Written()).Replace($"path: {Usual}\n", $"path: {Moved}\n", StringComparison.Ordinal)
            .Replace(Usual + "\n", inPod + "\n", StringComparison.Ordinal);
        if (isInExtraArgs)
        {
            _local["dataDir"] = Moved;
            _local["extraArgs"] = new JsonArray(new JsonObject { ["name"] = "data-dir", ["value"] = Usual });
        }

        var blocker = Assert.Single(await Findings(edited));
        if (differsBetweenMachines)
        {
            await WritePatch(blocker.Message);
        }
        else
        {
            var told = Setting().Match(blocker.Message);
            _local[told.Groups["field"].Value] = told.Groups["value"].Value;
            _local["extraArgs"]?.AsArray().RemoveAll(entry => (string?)entry!["name"] == told.Groups["flag"].Value);
        }

        Assert.Equal("Moved/etcd/data-dir", blocker.Name);
        Assert.Equal(Moved, FolderOnMachine(await Written(), "data-dir"));
        Assert.Empty(await Findings(edited));
    }

    [Fact]
    public async Task Log_in_a_folder_of_its_own_stays_there()
    {
        var edited = (await Written())
            .Replace($"- --data-dir={Usual}\n", $"- --data-dir={Usual}/db\n    - --wal-dir={Usual}/log\n", StringComparison.Ordinal)
            .Replace($"path: {Usual}\n", $"path: {Moved}\n", StringComparison.Ordinal);

        var blockers = await Findings(edited);
        _local["dataDir"] = Setting().Match(blockers[0].Message).Groups["value"].Value;
        await WritePatch(blockers[1].Message);

        Assert.Equal(["Moved/etcd/data-dir", "Moved/etcd/wal-dir"], blockers.Select(blocker => blocker.Name));
        var next = await Written();
        Assert.Equal((Moved + "/db", Moved + "/log"), (FolderOnMachine(next, "data-dir"), FolderOnMachine(next, "wal-dir")));
        Assert.Empty(await Findings(edited));
    }

    /// <summary>As kubelet finds it, without the code under test.</summary>
    private static string? FolderOnMachine(string manifest, string flag)
    {
        var pod = YamlReader.ReadAll(manifest, "etcd.yaml")[0]["spec"]!;
        var container = pod["containers"]![0]!;
        var path = container["command"]!.AsArray().Select(word => ((string)word!).Split('=')).Last(word => word[0] == "--" + flag)[1];
        var mount = container["volumeMounts"]!.AsArray().Single(one => (string?)one!["mountPath"] == path)!;
        return (string?)pod["volumes"]!.AsArray().Single(one => (string?)one!["name"] == (string?)mount["name"])!["hostPath"]!["path"];
    }

    [GeneratedRegex(@"set etcd\.local\.(?<field>\w+) to (?<value>\S+), and take (?<flag>\S+) out of etcd\.local\.extraArgs")]
    private static partial Regex Setting();

    [GeneratedRegex("'(?<text>[^']+)' into /etc/kubernetes/patches/(?<file>[^ :]+)")]
    private static partial Regex Patch();

    private Task WritePatch(string remedy)
    {
        var told = Patch().Match(remedy).Groups;
        return File.WriteAllTextAsync(Path.Join(Patches, told["file"].Value), told["text"].Value, TestContext.Current.CancellationToken);
    }

    private async Task<KubeadmFinding[]> Findings(string present) =>
        [.. new DroppedSettings(Format).Of(PodManifest.Parse("etcd.yaml", present)!, PodManifest.Parse("next", await Written()))];

    private async Task<string> Written()
    {
        var (kubeadm, ct) = (Programs.Require("kubeadm", ProgramCatalog.Kubernetes), TestContext.Current.CancellationToken);
        var file = Path.Join(_folder.Path, "configuration");
        var output = Directory.CreateDirectory(Path.Join(_folder.Path, Path.GetRandomFileName())).FullName;
        var configuration = $$"""
            apiVersion: {{Format}}
            kind: ClusterConfiguration
            kubernetesVersion: {{ProgramCatalog.Kubernetes}}
            etcd: {local: {{_local.ToJsonString()}} }
            ---
            apiVersion: {{Format}}
            kind: InitConfiguration
            localAPIEndpoint: {advertiseAddress: 192.0.2.1}
            nodeRegistration: {name: c0, criSocket: "unix://{{_folder.Path}}/none.sock"}
            patches: {directory: {{Patches}} }
            """;
        await File.WriteAllTextAsync(file, configuration, ct);
        string[] phase = ["init", "phase", "etcd", "local", "--config", file, "--dry-run"];
        await Command.Run("env", [$"KUBEADM_INIT_DRYRUN_DIR={output}", kubeadm.Path, .. phase], ct);
        return await File.ReadAllTextAsync(Directory.GetFiles(output, "etcd.yaml", SearchOption.AllDirectories).Single(), ct);
    }
}
