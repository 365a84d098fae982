using System.Formats.Tar;
using System.Security.Cryptography;

namespace Daytwo.Lab.Tests;

/// <summary>The lab in which <c>testdata/by-hand.sh</c> builds a cluster.</summary>
internal static class HandBuiltLab
{
    private const string Cache = "/var/cache/daytwo/lab";

    public static readonly string Name = TestLab.SelfBuilt;
    public static readonly string Folder = $"/var/lib/daytwo-lab/{Name}/";
    public static readonly Dictionary<string, string> Login = new() { ["KUBECONFIG"] = Folder + "kubeconfig" };

    /// <inheritdoc cref="Build"/>
    public static async Task<ProcessResult> Adopt(string etcd, string[] controllers, OldCluster? old = null)
    {
        await Build(etcd, controllers, old);

        var machines = string.Join(',', ["10.240.0.5", .. controllers.Select(name => "10.240.0.1" + name[1]), "10.240.0.20"]);
        var adopted = await DaytwoProgram.Run("cluster", "adopt", "--ssh-config", Folder + "ssh_config", "--ssh", "root@" + machines);
        await File.WriteAllTextAsync(Folder + "adopted.yaml", adopted.Good() + "mirror: /srv/releases\n");
        return adopted;
    }

    public static async Task TakeBackup(string etcd)
    {
        const string pki = "/var/lib/kubernetes/";
        var client = etcd == "https" ? $"--cacert {pki}ca.pem --cert {pki}kubernetes.pem --key {pki}kubernetes-key.pem" : "";
        await Ssh("c0", $"daytwo backup now --endpoints {etcd}://127.0.0.1:2379 {client} --to file:/tmp/backups");
        var archive = await Ssh("c0", "tar -C /tmp -c backups | base64 -w 0; rm -r /tmp/backups");
        using var content = new MemoryStream(Convert.FromBase64String(archive));
        await TarFile.ExtractToDirectoryAsync(content, Folder, overwriteFiles: true);
    }

    /// <param name="old">Null for the current releases.</param>
    public static async Task Build(string etcd, string[] controllers, OldCluster? old = null)
    {
        TestLab.Require();
        await TestLab.Down(Name);
        if (PauseImages().Length == 0)
        {
            // A bare lab makes no images.
            (await DaytwoProgram.Run("lab", "up", "--name", Name, "--controllers", "1", "--workers", "1")).Good();
            await TestLab.Down(Name);
        }

        (await DaytwoProgram.Run("lab", "up", "--name", Name, "--controllers", $"{controllers.Length}", "--workers", "1", "--bare")).Good();
        var script = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "testdata", "by-hand.sh"));
        script = old?.Edit(script) ?? script;
        foreach (var machine in (string[])["lb", .. controllers, "w0"])
        {
            string[] programs = machine[0] switch
            {
                'l' => [],
                'c' => ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"],
                _ => ["containerd", "containerd-shim-runc-v2", "ctr", "kubelet", "kube-proxy"],
            };

            // The machines of a lab have the programs already, by their digests. Those of distributions are in /usr/bin.
            var copies = programs.Select(program =>
                $"cp /var/lib/daytwo/programs/{Digest(program, old)} {(program[0] == 'c' ? "/usr/bin" : "/usr/local/bin")}/{program}\n");
            await Ssh(machine, "sh -e", string.Concat(copies));
            if (old is not null && programs.Contains("etcd"))
            {
                await Ssh(machine, $"tar -xzf {old.EtcdArchive} -C /usr/local/bin --strip-components=1 --no-same-permissions");
            }

            await Ssh(machine, "cat > by-hand.sh", script);
            if (machine is not ("lb" or "c0"))
            {
                var files = machine == "w0" ? "ca.pem w0.pem w0-key.pem kubelet.kubeconfig proxy.kubeconfig" : "--exclude=./w0* .";
                await Ssh(machine, "mkdir -p pki && base64 -d | tar -C pki -x", await Ssh("c0", $"tar -C pki -c {files} | base64"));
            }

            await Ssh(machine, $"bash by-hand.sh {machine} {etcd} daytwo.dev/lab/pause:1");
        }

        await UseKubeconfig(await Ssh("c0", "cat pki/admin.kubeconfig"));
        foreach (var archive in PauseImages())
        {
            (await DaytwoProgram.Run("lab", "import-image", "--name", Name, archive)).Good();
        }

        await TestLab.Until(() => Kubectl("get", "nodes"), nodes => nodes.Contains(" Ready ", StringComparison.Ordinal), TimeSpan.FromMinutes(2));
    }

    /// <summary>The balancer is reached through a port of this host.</summary>
    public static async Task UseKubeconfig(string kubeconfig)
    {
        var port = await File.ReadAllTextAsync(Folder + "api-port");
        await File.WriteAllTextAsync(Folder + "kubeconfig", kubeconfig.Replace("https://10.240.0.5:6443", $"https://127.0.0.1:{port}", StringComparison.Ordinal));
    }

    private static string[] PauseImages() => Directory.Exists(Cache) ? Directory.GetFiles(Cache, "pause-*.tar") : [];

    private static string Digest(string program, OldCluster? old)
    {
        using var file = File.OpenRead(Programs.Require(program, program.StartsWith("kube", StringComparison.Ordinal) ? old?.Release : null).Path);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    public static async Task<string> Ssh(string machine, string command, string? input = null) => (await DaytwoProgram.Run(
        "ssh", new Dictionary<string, string>(), input, "-F", Folder + "ssh_config", machine, command)).Good();

    public static Task<ProcessResult> Kubectl(params string[] words) =>
        DaytwoProgram.Run(Programs.Require("kubectl").Path, Login, null, words);
}

/// <summary>How a cluster of some years ago differs.</summary>
/// <param name="Release">Of Kubernetes.</param>
/// <param name="Etcd">Its release.</param>
/// <param name="Edit">Changes the script that builds it.</param>
internal sealed record OldCluster(string Release, string Etcd, Func<string, string> Edit)
{
    public string EtcdArchive => $"/srv/releases/github.com/etcd-io/etcd/releases/download/{Etcd}/*.tar.gz";
}
