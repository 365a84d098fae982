using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Kubeadm;

/// <summary>What kubeadm owns on this machine. Only kubeadm and apt give those programs another release.</summary>
internal static class KubeadmInstall
{
    public const string Name = FoundProgram.Kubeadm;
    public const string Program = "/usr/bin/kubeadm";

    /// <summary>Without the endings of certificate and key.</summary>
    public const string EtcdClient = "/etc/kubernetes/pki/etcd/healthcheck-client";

    /// <summary>Every upgrade writes it from the ConfigMap <c>kubelet-config</c>.</summary>
    public const string KubeletConfiguration = "/var/lib/kubelet/config.yaml";

    /// <summary><c>kubeadm init</c> and <c>join</c> write it.</summary>
    public const string KubeletFlags = "/var/lib/kubelet/kubeadm-flags.env";

    public static IReadOnlyList<string> Logins { get; } = ["/etc/kubernetes/admin.conf", "/etc/kubernetes/super-admin.conf"];

    public static IReadOnlyList<string> Packages { get; } = [Name, "kubelet", "kubectl"];

    public static bool HasSetUpKubelet(MachineFiles files) => files.Exists(KubeletFlags);

    /// <summary>Static pods count as kubeadm's.</summary>
    public static bool HasSetUpControlPlane(IEnumerable<FoundProgram> programs) => programs.Any(one => ComponentNames.IsPod(one.Unit));

    public static bool Owns(ServiceProcess service, MachineFiles files) =>
        service.Image is not null || (service.Name == "kubelet" && HasSetUpKubelet(files));

    /// <inheritdoc cref="Owns(ServiceProcess, MachineFiles)"/>
    public static bool Owns(string program, MachineFiles files) =>
        ClusterProcesses.ServiceOf(program, files) is { } service && Owns(service, files);

    /// <param name="program">One that kubeadm owns.</param>
    /// <returns>Why Daytwo cannot upgrade it, and what to do; null when it can.</returns>
    public static string? Objection(string program, MachineFiles files)
    {
        if (program == ComponentPrograms.Etcd)
        {
            return "it runs in a static pod, and kubeadm chooses its release: leave out spec.etcd";
        }

        var installed = Installed(files);
        return HasSetUpKubelet(files) && installed.ContainsKey(Name) && installed.ContainsKey("kubelet")
            ? null
            : "Daytwo upgrades it only where kubeadm has set up the machine, and apt has installed kubeadm and kubelet: upgrade it yourself";
    }

    /// <summary>Those of <see cref="Packages"/> that dpkg has, by name.</summary>
    public static Dictionary<string, InstalledPackage> Installed(MachineFiles files) =>
        files.Exists(DpkgDatabase.Status) ? DpkgDatabase.Read(files).Where(one => Packages.Contains(one.Key)).ToDictionary() : [];

    /// <returns>Null where kubeadm has not set up the machine, or is no package.</returns>
    public static FoundProgram? Describe(MachineFiles files)
    {
        if (!HasSetUpKubelet(files) || Installed(files) is not { } installed || !installed.TryGetValue(Name, out var own))
        {
            return null;
        }

        var unheld = string.Join(' ', Packages.Where(name => installed.GetValueOrDefault(name) is { IsHeld: false }));
        var flags = unheld.Length == 0 ? [] : new Dictionary<string, string> { [FoundProgram.UnheldFlag] = unheld };
        return new FoundProgram(Name, "", ProgramVersion.Parse(own.Version), flags);
    }
}
