using System.Security.Cryptography;
using System.Text;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Spec;
using Daytwo.Lab.Base;

namespace Daytwo.Lab.Setup;

/// <summary>The cluster of a lab, as an ordinary spec.</summary>
public static class LabSpec
{
    /// <summary>Holds the loopback port of the API, in the lab's folder.</summary>
    public const string PortFile = "api-port";

    /// <summary>The spec, in the folder of a lab.</summary>
    public const string SpecFile = "cluster.yaml";

    /// <summary>The administrator's kubeconfig, in the folder of a lab.</summary>
    public const string Kubeconfig = "kubeconfig";

    public const string Balancer = "lb";
    public const string BalancerAddress = "10.240.0.5";

    /// <exception cref="BootstrapException">No cluster has so many controllers, or the network no room for so many workers.</exception>
    public static ClusterSpec Create(LabPlace place, int controllers, int workers, VersionsSpec versions) => SpecReader.Check(new()
    {
        Name = place.Name,
        Versions = versions,
        Mirror = LabPrograms.Mirror,
        Ssh = new SshSpec { User = "root", Config = place.File(LabKeys.SshConfiguration) },
        Balancer = new MachineSpec { Name = Balancer, Address = BalancerAddress },
        Controllers = [.. Enumerable.Range(0, controllers).Select(i => new MachineSpec { Name = $"c{i}", Address = $"10.240.0.{10 + i}" })],
        Workers = [.. Enumerable.Range(0, workers).Select(Worker)],
        Images = new ImagesSpec { Pause = LabImages.Pause, CoreDns = LabImages.CoreDns },
        Flags = new Dictionary<string, IReadOnlyDictionary<string, string>>
        {
            // All machines write to one file system, where a sync waits for the writes of the others. They also share the processors, so a
            // member may be late without having failed.
            ["etcd"] = new Dictionary<string, string>
            {
                ["unsafe-no-fsync"] = "true",
                ["heartbeat-interval"] = "300",
                ["election-timeout"] = "3000",
            },
            // Connection tracking is set for the whole kernel, which belongs to the host.
            ["kube-proxy"] = new Dictionary<string, string>
            {
                ["conntrack-max-per-core"] = "0",
                ["conntrack-tcp-timeout-established"] = "0s",
                ["conntrack-tcp-timeout-close-wait"] = "0s",
            },
        },
    }, "the lab");

    /// <summary>A lab with more workers than it had.</summary>
    public static ClusterSpec WithWorkers(ClusterSpec spec, int workers)
    {
        var added = Enumerable.Range(spec.Workers.Count, workers - spec.Workers.Count).Select(Worker);
        return SpecReader.Check(spec with { Workers = [.. spec.Workers, .. added] }, "the lab");
    }

    private static MachineSpec Worker(int number) => new() { Name = $"w{number}", Address = $"10.240.0.{20 + number}" };

    /// <summary>The same whenever the machine boots, and another in every lab.</summary>
    public static string MachineId(string machine, LabKeys keys) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(keys.Host + machine)))[..32];

    /// <summary>The spec of a lab that exists.</summary>
    public static ClusterSpec Read(LabPlace place) => SpecReader.Read(File.ReadAllText(place.File(SpecFile)), place.File(SpecFile));

    /// <summary>The machines that the spec names, with what their disks have from the start.</summary>
    /// <param name="store">The secret key of the S3 server; null for none.</param>
    public static IReadOnlyList<LabMachine> Machines(ClusterSpec spec, LabKeys keys, string? store)
    {
        var services = new Dictionary<string, string>(MachineSetup.Names.Concat(store is null ? [] : MachineSetup.Store(store)));
        var hosts = "127.0.0.1 localhost\n" + string.Concat(spec.Machines.Select(machine => $"{machine.Address} {machine.Name} {machine.Name}.lab.internal\n"));
        return
        [
            .. spec.Machines.Select(machine => new LabMachine(
                machine.Name,
                machine.Address,
                new Dictionary<string, string>(
                    spec.Workers.Contains(machine) ? MachineSetup.Worker : machine == spec.Balancer ? services : [])
                {
                    ["/etc/hostname"] = machine.Name + "\n",
                    ["/etc/machine-id"] = MachineId(machine.Name, keys) + "\n",
                    ["/etc/hosts"] = hosts,
                    ["/etc/resolv.conf"] = $"search lab.internal\nnameserver {spec.Balancer.Address}\n",
                    ["/etc/ssh/ssh_host_ed25519_key"] = keys.Host,
                    ["/root/.ssh/authorized_keys"] = keys.UserPublic,
                })),
        ];
    }
}
