using System.Net;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Facts;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Building;

/// <summary>Finds what would stop a cluster from working, before anything is written.</summary>
internal static class Preflight
{
    /// <summary>Kubernetes' own certificates and etcd's leases do not bear more.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(30);

    /// <summary>kube-proxy refuses to use nftables on older ones.</summary>
    private static readonly Version ProxyKernel = new(5, 13);

    /// <summary>The first that keeps Secrets, which pods see in a tmpfs, out of the swap.</summary>
    private static readonly Version SecretKernel = new(6, 3);

    private static readonly int[] ControllerPorts = [2379, 2380, 6443, 10257, 10259];
    private static readonly int[] WorkerPorts = [10249, 10250, 10256];

    /// <param name="facts">Of each machine but the workers that are off.</param>
    /// <param name="skews">How far each machine's clock is ahead of the administrator's.</param>
    public static IReadOnlyList<Blocker> Of(
        ClusterSpec spec, IReadOnlyDictionary<string, HostFacts> facts, IReadOnlyDictionary<string, TimeSpan> skews) =>
    [
        .. spec.Adopted ? [] : Flags(spec),
        .. spec.Machines.Where(machine => facts.ContainsKey(machine.Name))
            .SelectMany(machine => Of(spec, machine, Role(spec, machine), facts[machine.Name], skews[machine.Name])),
        .. facts.GroupBy(host => host.Value.MachineId).Where(group => group.Count() > 1)
            .Select(group => new Blocker(
                $"{string.Join(", ", group.Select(host => host.Key))} have the same /etc/machine-id: they are one machine, or copies of one; "
                    + "on copies, delete the file and run systemd-machine-id-setup")),
    ];

    /// <summary>Of a machine that joins a cluster by itself.</summary>
    public static IReadOnlyList<Blocker> Of(ClusterSpec spec, MachineSpec machine, HostFacts facts) =>
        [.. Of(spec, machine, Role(spec, machine), facts, TimeSpan.Zero)];

    /// <returns>A sentence for each thing that a cluster works with, but its owner may not want.</returns>
    public static IEnumerable<string> Warnings(ClusterSpec spec, IReadOnlyDictionary<string, HostFacts> facts) => spec.Workers
        .Where(worker => !spec.Adopted
            && facts.GetValueOrDefault(worker.Name) is { Swaps: true, KernelRelease: { } release } && release < SecretKernel)
        .Select(worker => $"{worker.Name} swaps, and Linux {facts[worker.Name].Kernel} may so write Secrets of pods to its disk: turn swap off "
            + $"('swapoff -a', and delete it from /etc/fstab), or install Linux {SecretKernel} or later")
        .Concat(StoppedControllers(spec));

    /// <summary>The program is healthy with any list, so no rollback would follow.</summary>
    private static IEnumerable<string> StoppedControllers(ClusterSpec spec)
    {
        if (spec.Flags.GetValueOrDefault("kube-controller-manager")?.GetValueOrDefault("controllers") is { } names
            && !names.Split(',').Contains("*"))
        {
            yield return $"flags.kube-controller-manager.controllers: '{names}' switches off every controller that it does not name, "
                + $"such as those of Deployments and Nodes. To keep the usual ones, write '*,{names}'";
        }
    }

    /// <summary>Flags of kube-apiserver with which nobody would reach it.</summary>
    private static IEnumerable<Blocker> Flags(ClusterSpec spec)
    {
        var flags = spec.Flags.GetValueOrDefault("kube-apiserver");
        if (flags?.GetValueOrDefault("anonymous-auth")?.ToLowerInvariant() is "false" or "f" or "0")
        {
            yield return new Blocker(
                "flags.kube-apiserver.anonymous-auth: 'false' would make the API unreachable. HAProxy asks each kube-apiserver for "
                    + "/readyz without credentials, and takes out those that refuse",
                "Delete the flag: without credentials, only /livez, /readyz and /healthz are answered");
        }

        if (flags?.GetValueOrDefault("secure-port") is { } port and not "6443")
        {
            yield return new Blocker(
                $"flags.kube-apiserver.secure-port: '{port}' would make the API unreachable, as HAProxy and the control plane use 6443",
                "Delete the flag");
        }
    }

    private static IEnumerable<Blocker> Of(ClusterSpec spec, MachineSpec machine, MachineRole role, HostFacts facts, TimeSpan skew)
    {
        if (Architectures.Parse(facts.Architecture) is null)
        {
            yield return Blocker.That(machine.Name, $"is {facts.Architecture}; only x64 and arm64 are supported");
        }

        foreach (var problem in Identity(spec, machine, facts, skew))
        {
            yield return problem;
        }

        if (spec.Adopted != (facts.Profile?.Adopted ?? spec.Adopted))
        {
            yield return Blocker.That(
                machine.Name,
                $"was {(spec.Adopted ? "set up by Daytwo: remove 'adopted' from" : "adopted: add 'adopted: true' to")} the spec");
        }

        if (WrongLabel(machine.Name, facts) is { } wrongLabel)
        {
            yield return wrongLabel;
        }

        // The machine's owner knows what it needs.
        if (spec.Adopted)
        {
            yield break;
        }

        foreach (var problem in facts.Profile is null ? DiskNeeds.Unmet(spec, machine, facts) : [])
        {
            yield return problem;
        }

        if (spec.Workers.Contains(machine) && spec.Network.Plugin == PodNetwork.Bridge
            && facts.CniVersions is { } versions && !versions.Contains(Worker.CniVersion(facts)))
        {
            yield return Blocker.On(
                machine.Name,
                $"its CNI plugins take only the CNI versions [{string.Join(", ", versions)}], and the bridge needs one of "
                    + string.Join(", ", Worker.CniVersions),
                "unpack a current release of the plugins into /opt/cni/bin");
        }

        var missing = role.Tools.Except(facts.Tools).ToArray();
        if (missing.Length > 0)
        {
            yield return Blocker.That(
                machine.Name, $"lacks {string.Join(", ", missing)}", $"run apt-get install {string.Join(' ', missing.Select(PackageOf))}");
        }

        if (facts.Addresses.Count > 0 && !facts.Addresses.Contains(machine.Address))
        {
            yield return Blocker.That(
                machine.Name,
                $"has no address {machine.Address}, so its services cannot listen there; it has "
                    + string.Join(", ", facts.Addresses.Except(["127.0.0.1"])),
                "Write one of these as its address, and the other one as 'ssh'");
        }

        if (spec.Workers.Contains(machine) && facts.NameServers is [_, ..] servers && servers.All(IsLoopback)
            && spec.Flags.GetValueOrDefault("kubelet")?.ContainsKey("resolv-conf") != true)
        {
            yield return Blocker.On(
                machine.Name,
                $"{facts.Resolver} names only the machine itself ({string.Join(", ", servers)}), where CoreDNS would ask itself",
                "Write a file with your DNS servers, and name it in the spec: flags: {kubelet: {resolv-conf: /etc/dns-servers.conf}}");
        }

        if (spec.Workers.Contains(machine) && facts.KernelRelease is { } release && release < ProxyKernel
            && spec.Flags.GetValueOrDefault("kube-proxy")?.GetValueOrDefault("proxy-mode", "nftables") is null or "nftables")
        {
            yield return Blocker.That(
                machine.Name,
                $"runs Linux {facts.Kernel}, and kube-proxy needs {ProxyKernel} or later for nftables",
                "install a newer kernel, or write into the spec: flags: {kube-proxy: {proxy-mode: iptables}}");
        }

        // These two may have been started by the packages they come from.
        var services = facts.Services.Except(["haproxy.service", "containerd.service"]).ToArray();
        if (facts.Profile is null && services.Length > 0)
        {
            yield return Blocker.That(
                machine.Name,
                $"runs {string.Join(", ", services)}, which Daytwo did not set up",
                "for a cluster that exists, see 'daytwo cluster adopt'");
        }

        var taken = facts.Profile is not null || services.Length > 0 ? [] : role.Ports.Intersect(facts.Ports).ToArray();
        if (taken.Length > 0)
        {
            yield return Blocker.On(
                machine.Name, $"port {string.Join(", ", taken)} is in use; stop the program that listens there ('ss -ltnp' shows it)");
        }
    }

    /// <returns>Why SELinux would start none of Daytwo's programs there, with the remedy; null when it would.</returns>
    public static Blocker? WrongLabel(string machine, HostFacts facts)
    {
        var folder = ProgramStore.Folder.TrimEnd('/');
        return facts.ForbiddenProgramLabel is not { } label
            ? null
            : Blocker.On(
                machine,
                $"SELinux is enforcing, and systemd may not start the binaries in {folder}, which have the type {label}",
                $"Run there: semanage fcontext -a -t bin_t '{folder}(/.*)?' && mkdir -p {folder} && restorecon -R {folder} (semanage is "
                    + "in the package policycoreutils-python-utils)");
    }

    /// <summary>Whether it is the machine that the spec means, with the right time.</summary>
    public static IEnumerable<Blocker> Identity(ClusterSpec spec, MachineSpec machine, HostFacts facts, TimeSpan skew)
    {
        if (skew.Duration() > ClockTolerance)
        {
            yield return Blocker.On(
                machine.Name,
                $"its clock is {Math.Abs(skew.TotalSeconds):0} s {(skew > TimeSpan.Zero ? "ahead" : "behind")}; let chrony or "
                    + "systemd-timesyncd keep the time on all machines");
        }

        if (facts.Profile is { } profile && (profile.Cluster != spec.Name || profile.Name != machine.Name))
        {
            yield return Blocker.That(
                machine.Name,
                $"({machine.Address}) is {profile.Name} of the cluster '{profile.Cluster}'; check names and addresses in the spec");
        }
        else if (facts.Profile?.MachineId is { } known && known != facts.MachineId)
        {
            yield return Blocker.That(
                machine.Name, "is a copy of the machine that was set up under this name", "set up a new machine instead");
        }
    }

    /// <summary>What a machine needs from its distribution, by the names of Debian and Ubuntu.</summary>
    public static IEnumerable<string> Packages(ClusterSpec spec, MachineSpec machine) => Role(spec, machine).Tools.Select(PackageOf);

    /// <summary>Whether the machine has what it needs from its distribution.</summary>
    public static bool HasPackages(ClusterSpec spec, MachineSpec machine, HostFacts facts) =>
        !Role(spec, machine).Tools.Except(facts.Tools).Any();

    private static MachineRole Role(ClusterSpec spec, MachineSpec machine) =>
        machine == spec.Balancer ? new MachineRole(["haproxy"], [6443])
        : spec.Controllers.Contains(machine) ? new MachineRole(["ip"], ControllerPorts)
        : new MachineRole(["runc", "cni-plugins", "nft", "iptables", "ip"], WorkerPorts);

    private static bool IsLoopback(string server) => IPAddress.TryParse(server, out var address) && IPAddress.IsLoopback(address);

    /// <summary>Debian's and Ubuntu's names.</summary>
    private static string PackageOf(string tool) => tool switch
    {
        "cni-plugins" => "containernetworking-plugins",
        "nft" => "nftables",
        "ip" => "iproute2",
        _ => tool,
    };

    private sealed record MachineRole(string[] Tools, int[] Ports);
}
