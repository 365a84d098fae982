using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>The cluster's ClusterConfiguration, and what the machine's kubeadm makes of it. Nothing here changes what runs.</summary>
internal sealed class KubeadmConfiguration(Machine machine, JsonObject cluster)
{
    private const string Address = "the ConfigMap kubeadm-config in kube-system";

    /// <summary>Such as <c>v1.36.3</c>. <c>kubeadm upgrade apply</c> changes it.</summary>
    public string Release => cluster["kubernetesVersion"]?.ToString() ?? "";

    public string ApiVersion => cluster["apiVersion"]?.ToString() ?? "";

    /// <summary>Whether kubeadm leaves etcd alone.</summary>
    public bool HasExternalEtcd => cluster["etcd"]?["external"] is not null;

    /// <summary>With kubelet's login: kubeadm lets all Nodes read it.</summary>
    /// <exception cref="HostException">It cannot be read.</exception>
    public static async Task<KubeadmConfiguration> Read(Machine machine, CancellationToken ct)
    {
        var stored = await KubeletLogin.ReadConfigMap(machine, "kube-system", "kubeadm-config", ct);
        try
        {
            return YamlReader.ReadAll(stored.GetValueOrDefault("ClusterConfiguration", ""), Address) is [JsonObject cluster, ..]
                ? new KubeadmConfiguration(machine, cluster)
                : throw new HostException($"{Address} has no ClusterConfiguration, and kubeadm needs it");
        }
        catch (YamlSyntaxException e)
        {
            throw new HostException($"kubeadm cannot read its configuration: {e.Message}", e);
        }
    }

    /// <summary>The images that kubeadm would use for a release.</summary>
    public Task<string[]> Images(Version release, CancellationToken ct) => With($"v{release}", async (file, _) =>
        (await Command.Run(KubeadmInstall.Program, ["config", "images", "list", "--config", file], ct))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries));

    /// <summary>kubeadm asks the runtime, which has the machine's mirrors and logins.</summary>
    public Task PullImages(Version release, CancellationToken ct) =>
        With($"v{release}", (file, _) => Command.Run(KubeadmInstall.Program, ["config", "images", "pull", "--config", file], ct));

    /// <summary>The manifests that kubeadm would write for this machine.</summary>
    public Task<PodManifest[]> Manifests(CancellationToken ct) => With(Release, async (file, folder) =>
    {
        string[][] phases = HasExternalEtcd ? [["control-plane", "all"]] : [["control-plane", "all"], ["etcd", "local"]];
        foreach (var phase in phases)
        {
            await Command.Run(
                "env", [$"KUBEADM_INIT_DRYRUN_DIR={folder}", KubeadmInstall.Program, "init", "phase", .. phase, "--config", file, "--dry-run"], ct);
        }

        // Older releases write into a folder below the one that they get.
        var written = Directory.GetFiles(folder, "*.yaml", SearchOption.AllDirectories);
        return written.Select(path => PodManifest.Parse(path, File.ReadAllText(path))).OfType<PodManifest>().ToArray();
    });

    /// <summary>kubeadm reads the same from the Node and its pods when it upgrades.</summary>
    private JsonObject OwnSettings()
    {
        var api = ClusterProcesses.FlagsOf("kube-apiserver", machine.Files) ?? new Dictionary<string, string>();
        var kubelet = ClusterProcesses.ServiceOf("kubelet", machine.Files);
        var runtime = kubelet?.Flags.GetValueOrDefault("container-runtime-endpoint")
            ?? (kubelet is null ? null : KubeletManifests.Setting("containerRuntimeEndpoint", kubelet, machine.Files));
        return new JsonObject
        {
            ["apiVersion"] = ApiVersion,
            ["kind"] = "InitConfiguration",
            ["localAPIEndpoint"] = new JsonObject
            {
                // A worker has none, and without a default route kubeadm finds none either.
                ["advertiseAddress"] = api.GetValueOrDefault("advertise-address", "192.0.2.1"),
                ["bindPort"] = int.Parse(api.GetValueOrDefault("secure-port", "6443"), CultureInfo.InvariantCulture),
            },
            ["nodeRegistration"] = new JsonObject
            {
                ["name"] = ClusterProcesses.FlagsOf("etcd", machine.Files)?.GetValueOrDefault("name") ?? "",
                ["criSocket"] = runtime ?? "",
            },
            ["patches"] = new JsonObject { ["directory"] = new KubeadmPatches(machine.Files).Exist ? KubeadmPatches.Folder : "" },
        };
    }

    /// <param name="work">Gets the file of the configuration, and an empty folder.</param>
    private async Task<T> With<T>(string release, Func<string, string, Task<T>> work)
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-kubeadm-");
        try
        {
            var wanted = cluster.DeepClone();
            wanted["kubernetesVersion"] = release;
            var file = Path.Join(folder.FullName, "configuration");
            File.WriteAllText(file, $"---\n{wanted.ToJsonString()}\n---\n{OwnSettings().ToJsonString()}\n");
            return await work(file, folder.CreateSubdirectory("manifests").FullName);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
