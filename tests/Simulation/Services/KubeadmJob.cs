using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Services;

/// <summary>'kubeadm upgrade' in a shell that creates a file if it succeeds. It leaves etcd's release and the certificates alone.</summary>
internal sealed class KubeadmJob(Launch launch) : Daemon(launch)
{
    public const string ConfigMap = "kubeadm-config";

    public const string Path = "/usr/bin/kubeadm";

    private string Release => DownloadSite.Identify(Computer.Disk.Read(Path)).Version;

    public static JsonObject Configuration(string release) => new()
    {
        ["ClusterConfiguration"] = $"apiVersion: kubeadm.k8s.io/v1beta4\netcd: {{local: {{}}}}\nkubernetesVersion: v{release}\n",
    };

    /// <summary>Answers the commands that change nothing. The manifests are as kubeadm would write them.</summary>
    public static Output Ask(Computer computer, string[] words)
    {
        if (words is [var variable, Path, "init", "phase", ..])
        {
            foreach (var program in Manifest.Programs)
            {
                File.WriteAllText($"{variable.Split('=')[1]}/{program}.yaml", Manifest.Read(computer.Disk, program)?.Text);
            }
        }

        return words is ["config", "images", "list", ..] ? string.Join('\n', Manifest.Programs) : "";
    }

    public override async Task Start()
    {
        await Process.Sleep(World.Chance.Next(2, 10));
        var own = Array.IndexOf(Launch.Words, Path);
        var failure = await Upgrade(Launch.Words[(own + 1)..]);
        if (failure is null)
        {
            Computer.Disk.Write(Launch.Words[own - 1][Computer.Disk.Root.Length..], "");
        }

        Exit(failure ?? "");
    }

    /// <returns>Null after a success.</returns>
    private async Task<string?> Upgrade(string[] words)
    {
        if (Computer.IsCutOff || World.Cluster?.Find("configmaps", "kube-system", ConfigMap) is not { } stored)
        {
            return "unable to fetch the kubeadm-config ConfigMap";
        }

        var isFirst = words[1] == "apply";
        var release = (isFirst ? words[2] : stored.Value.Text("data.ClusterConfiguration")!.Split(' ')[^1]).Trim('v', '\n');
        if (Computer.HasStaticPods && System.Version.Parse(release) > System.Version.Parse(Release))
        {
            return $"v{release} is higher than the kubeadm version";
        }

        foreach (var program in Computer.HasStaticPods ? Manifest.Programs[1..] : [])
        {
            if (!await Replace(program, release))
            {
                return $"{program} did not become healthy, and has its manifest back";
            }
        }

        return !isFirst || TryStore(release) ? null : "unable to update the kubeadm-config ConfigMap";
    }

    private async Task<bool> Replace(string program, string release)
    {
        if (Manifest.Read(Computer.Disk, program) is not { } old)
        {
            return false;
        }

        Computer.Disk.Write(Manifest.PathOf(program), old.With(release).Text);
        for (var waited = 0; waited < 300; waited++)
        {
            await Process.Sleep(1);
            if (Computer.Systemd[program].Daemon is { IsResponsive: true } and not ApiServer { IsReady: false } and var daemon
                && daemon.Version == release)
            {
                return true;
            }
        }

        Computer.Disk.Write(Manifest.PathOf(program), old.Text);
        return false;
    }

    private bool TryStore(string release)
    {
        if (Computer.IsCutOff || World.Cluster is not { } cluster || cluster.Find("configmaps", "kube-system", ConfigMap) is not { } stored)
        {
            return false;
        }

        cluster.Change(stored, changed => changed["data"] = Configuration(release));
        return true;
    }
}
