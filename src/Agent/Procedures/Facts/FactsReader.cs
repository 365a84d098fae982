using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Facts;

/// <summary>Reads the facts of the machine.</summary>
internal sealed partial class FactsReader(Machine machine)
{
    /// <summary>Programs that come from the distribution, and where they may be.</summary>
    private static readonly Dictionary<string, string[]> Tools = new(StringComparer.Ordinal)
    {
        ["haproxy"] = ["/usr/sbin/haproxy", "/usr/local/sbin/haproxy"],
        ["runc"] = ["/usr/sbin/runc", "/usr/bin/runc", "/usr/local/sbin/runc", "/usr/local/bin/runc"],
        ["cni-plugins"] = ["/opt/cni/bin/bridge", "/usr/lib/cni/bridge"],
        ["nft"] = ["/usr/sbin/nft", "/sbin/nft"],
        ["iptables"] = ["/usr/sbin/iptables", "/sbin/iptables"],
        ["ip"] = ["/usr/sbin/ip", "/sbin/ip", "/usr/bin/ip", "/bin/ip"],
    };

    private static readonly string[] Services =
    [
        "etcd.service", "kube-apiserver.service", "kube-controller-manager.service", "kube-scheduler.service",
        "containerd.service", "kubelet.service", "kube-proxy.service", "haproxy.service",
    ];

    internal const string BootId = "/proc/sys/kernel/random/boot_id";

    /// <summary>What systemd-resolved listens on is the machine's loopback, which pods do not reach.</summary>
    private const string ResolvedServers = "/run/systemd/resolve/resolv.conf";

    public async Task<HostFacts> Read(CancellationToken ct)
    {
        var resolver = machine.Files.Exists(ResolvedServers) ? ResolvedServers : "/etc/resolv.conf";
        var profile = ProfileFile.Read(machine.Files);
        var services = await machine.Components.Read(
            [.. Services.Union((profile?.Components ?? []).Select(component => component.Unit))], ct);
        var kernel = Line("/proc/sys/kernel/osrelease");
        var troubles = PackageTroubles.Read(machine);
        return new HostFacts
        {
            HostName = Line("/proc/sys/kernel/hostname"),
            MachineId = Line("/etc/machine-id"),
            BootId = Line(BootId),
            RebootRequired = await new RebootNeed(machine).Read(kernel, ct),
            UnfinishedPackages = troubles.Unfinished,
            MissingFixes = troubles.MissingFixes,
            OperatingSystem = Release("PRETTY_NAME"),
            Kernel = kernel,
            // Below a heading. What zram holds stays in memory.
            Swaps = (machine.Files.Read("/proc/swaps") ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)
                .Any(line => !line.StartsWith("/dev/zram", StringComparison.Ordinal)),
            Architecture = RuntimeInformation.OSArchitecture.ToString().ToLowerInvariant(),
            Time = machine.Time.GetUtcNow(),
            Cgroups = machine.Files.Exists("/sys/fs/cgroup/cgroup.controllers") ? 2 : 1,
            FreeBytes = machine.Files.SpaceAt("/").FreeBytes,
            FreeBytesByFolder = FreeSpace.Read(machine.Files, isSetUp: profile is not null),
            CniVersions = await CniVersions.Read(machine.Files, ct),
            AgentProgram = ProgramPlace.OfAgent(machine.Files),
            ForbiddenProgramLabel = ProgramLabels.Forbidden(machine.Files),
            Tools = [.. Tools.Where(tool => tool.Value.Any(machine.Files.Exists)).Select(tool => tool.Key)],
            Ports = [.. ListeningSocket.All(machine.Files).Select(socket => socket.Port).Distinct().Order()],
            Services = [.. services.Where(service => service.Value.Active).Select(service => service.Key)],
            Profile = profile,
            IsBeingRebuilt = machine.Files.Exists(RebuildJournal.Path),
            Resolver = resolver,
            NameServers = [.. NameServer().Matches(machine.Files.Read(resolver) ?? "").Select(line => line.Groups["address"].Value)],
            Addresses =
            [
                .. OwnAddress().Matches(machine.Files.Read("/proc/net/fib_trie") ?? "").Select(line => line.Groups["address"].Value).Distinct(),
            ],
        };
    }

    private string Line(string path) => (machine.Files.Read(path) ?? "").Trim();

    /// <summary>A field of os-release(5).</summary>
    public string Release(string name) => (machine.Files.Read("/etc/os-release") ?? "").Split('\n')
        .Where(line => line.StartsWith(name + "=", StringComparison.Ordinal))
        .Select(line => line[(name.Length + 1)..].Trim('"'))
        .FirstOrDefault("unknown");

    [GeneratedRegex(@"^nameserver\s+(?<address>\S+)", RegexOptions.Multiline)]
    private static partial Regex NameServer();

    /// <summary>As the kernel's routing table has them.</summary>
    [GeneratedRegex(@"\|-- (?<address>[0-9.]+)\n\s*/32 host LOCAL")]
    private static partial Regex OwnAddress();
}
