using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.People;

/// <summary>Gives a cluster kubeadm's shape: its controllers become Nodes with static pods, and kubelet comes from a package.</summary>
/// <remarks>kube-proxy stays a unit, so each worker has programs of both kinds.</remarks>
internal static class KubeadmOwner
{
    private const string Units = "/etc/systemd/system/", Configuration = "/etc/kubernetes/kubelet.yaml";

    private static readonly string[] Services = ["containerd", "kubelet"];

    public static async Task Convert(World world)
    {
        var release = DownloadSite.Kubernetes[0][1..];
        world.Cluster!.Create("configmaps", new JsonObject
        {
            ["metadata"] = Workloads.Named("kube-system", KubeadmJob.ConfigMap),
            ["data"] = KubeadmJob.Configuration(release),
        });
        var workers = world.Computers.Where(one => one.Role == Role.Worker).ToArray();
        foreach (var controller in world.Computers.Where(one => one.Role == Role.Controller))
        {
            CopyNode(workers[0], controller);
            await ReplaceUnitsByManifests(controller);
        }

        foreach (var node in world.Computers.Where(one => one.IsNode))
        {
            node.Kubeadm.SetUp(release);
            Edit(node, Units + "kubelet.service", "/usr/local/bin/kubelet", "/usr/bin/kubelet");
            Edit(node, Units + "kubelet.service", "[Service]\n", "[Service]\nEnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env\n");
            node.Disk.Delete("/usr/local/bin/kubelet");
            await node.Systemd.Control(Process.Current, ["daemon-reload"]);
            await node.Systemd.Control(Process.Current, ["enable", .. Services]);
            await node.Systemd.Control(Process.Current, ["restart", .. Services]);
        }

        await Process.Current.Sleep(60);
    }

    private static void CopyNode(Computer worker, Computer controller)
    {
        var programs = worker.Disk.List("/usr/local/bin").Where(path => !path.Contains("/kube", StringComparison.Ordinal)).ToArray();
        Array.ForEach(programs, path => controller.Disk.Install(path, worker.Disk.Read(path)!));
        string[] files = [Configuration, worker.Systemd["kubelet"].Daemon!.Flag("kubeconfig")!, "/etc/containerd/config.toml"];
        foreach (var path in files.Concat(Services.Select(name => $"{Units}{name}.service")))
        {
            controller.Disk.Write(path, worker.Disk.Read(path)!);
        }

        controller.Disk.Write(Configuration, $"{worker.Disk.Read(Configuration)}staticPodPath: {Manifest.Folder}\n");
        Edit(controller, Units + "kubelet.service", worker.Address, controller.Address);
        Edit(
            controller,
            Units + "kubelet.service",
            $"--hostname-override={worker}",
            $"--hostname-override={controller} --register-with-taints=node-role.kubernetes.io/control-plane:NoSchedule");
        Issue(controller, "kubelet-client.pem", $"CN=system:node:{controller}, O=system:nodes", isServer: false);
        Issue(controller, "kubelet-server.pem", $"CN={controller}", isServer: true);
    }

    private static async Task ReplaceUnitsByManifests(Computer controller)
    {
        foreach (var program in Manifest.Programs)
        {
            var daemon = controller.Systemd[program].Daemon!;
            var settings = daemon.Launch.Variables.Where(one => one.Key.StartsWith("ETCD_", StringComparison.Ordinal))
                .Select(one => $"--{one.Key["ETCD_".Length..].Replace('_', '-').ToLowerInvariant()}={one.Value}");
            var manifest = Manifest.Of(program, daemon.Version, [.. daemon.Launch.Words[1..], .. settings]);
            controller.Disk.Write(Manifest.PathOf(program), manifest.Text);
            await controller.Systemd.Control(Process.Current, ["disable", "--now", program]);
            controller.Disk.Delete($"{Units}{program}.service");
            controller.Disk.Delete(daemon.Launch.Words[0]);
        }

        controller.HasStaticPods = true;
    }

    private static void Edit(Computer machine, string path, string old, string text) =>
        machine.Disk.Write(path, machine.Disk.Read(path)!.Replace(old, text, StringComparison.Ordinal));

    private static void Issue(Computer controller, string file, string subject, bool isServer)
    {
        var signer = controller.Systemd["kube-controller-manager"].Daemon!;
        using var authority = X509Certificate2.CreateFromPem(
            controller.Disk.Read(signer.Flag("cluster-signing-cert-file")), controller.Disk.Read(signer.Flag("cluster-signing-key-file")));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid($"1.3.6.1.5.5.7.3.{(isServer ? 1 : 2)}")], false));
        if (isServer)
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddDnsName(controller.Name);
            names.AddIpAddress(IPAddress.Parse(controller.Address));
            request.CertificateExtensions.Add(names.Build());
        }

        var begin = new DateTimeOffset(authority.NotBefore);
        using var issued = request.Create(authority, begin, begin.AddDays(365), RandomNumberGenerator.GetBytes(8));
        var path = "/etc/kubernetes/pki/" + file;
        controller.Disk.Write(path, $"{issued.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
        File.SetUnixFileMode(controller.Disk.Root + path, Daytwo.Agent.Machines.Files.MachineFiles.Private);
    }
}
